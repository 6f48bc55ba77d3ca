package dev.pileus.cloud.plan;

import java.util.List;

/// Lists names in a message.
final class NameList {
    private static final int MOST = 5;

    private NameList() {}

    /// Joins the first few names, and gives the number of the others as `(+N)`.
    static String some(List<String> names) {
        var first = String.join(", ", names.subList(0, Math.min(MOST, names.size())));
        return names.size() > MOST ? first + " (+" + (names.size() - MOST) + ")" : first;
    }
}
