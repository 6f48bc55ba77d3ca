package dev.pileus.server.http.routes;

import dev.pileus.base.PackagedText;
import java.util.List;

/// The API extensions that this server implements and advertises, listed in `api-extensions.txt`.
public final class ApiExtensions {
    private static final List<String> NAMES =
            PackagedText.read(ApiExtensions.class, "api-extensions.txt")
                    .lines()
                    .map(line -> line.replaceFirst("#.*", "").strip())
                    .filter(name -> !name.isEmpty())
                    .toList();

    private ApiExtensions() {}

    public static List<String> all() {
        return NAMES;
    }

    /// Returns the least number of extensions that a member announces if it has this one.
    static int countWith(String name) {
        return NAMES.indexOf(name) + 1;
    }
}
