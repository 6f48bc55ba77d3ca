package dev.pileus.model.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// What the console has found out about a cluster beyond the server's lists, as one immutable value
/// per type, so that higher packages can add their own. A missing value was not observed, and
/// proves nothing.
public record Observations(Map<Class<?>, Record> values) {
    public static final Observations NONE = new Observations(Map.of());

    public Observations {
        values = Map.copyOf(values);
    }

    public <T extends Record> Optional<T> get(Class<T> type) {
        return Optional.ofNullable(values.get(type)).map(type::cast);
    }

    /// Returns a copy in which the value replaces that of its type.
    Observations with(Record value) {
        var all = new HashMap<>(values);
        all.put(value.getClass(), value);
        return new Observations(all);
    }
}
