package dev.pileus.base;

import java.util.List;
import java.util.stream.Stream;

/// Reads comma-separated lists, as configuration values hold them.
public final class CommaList {
    private CommaList() {}

    /// Returns the items in their order, stripped, and without empty ones.
    public static List<String> items(String list) {
        return Stream.of(list.split(",")).map(String::strip).filter(one -> !one.isEmpty()).toList();
    }
}
