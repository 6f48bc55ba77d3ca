package dev.pileus.server.http.routes;

import org.jspecify.annotations.Nullable;

/// The body of a rename request.
public record NewName(@Nullable String name) {
    /// Returns the new name, or an empty string if the body has none.
    public String text() {
        return name == null ? "" : name;
    }
}
