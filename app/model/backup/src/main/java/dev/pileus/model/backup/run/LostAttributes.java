package dev.pileus.model.backup.run;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// The extended attributes that a snapshot lacks. On `dir`, Incus 7.0.2 leaves most of them out,
/// such as Samba's `security.NTACL`. One export collects them from the live files, which come last;
/// if it finds any, a second one adds them to the snapshot's files. Not thread-safe.
final class LostAttributes {
    /// What every snapshot keeps, and the labels of the host.
    private static final Pattern KEPT =
            Pattern.compile("(?s)user\\..*|system\\.posix_acl_.*|security\\.(capability|selinux)");

    private final Map<String, Map<String, String>> byPath = new HashMap<>();

    /// Lets the many files of a share hold one copy of equal attributes.
    private final Map<Map<String, String>, Map<String, String>> distinct = new HashMap<>();

    private boolean searching;
    private boolean abandoned;

    /// Prepares the exports of one archive.
    ///
    /// @param possible whether the snapshot may lack any
    LostAttributes(boolean possible) {
        this.searching = possible;
    }

    /// Returns whether the live files must be read.
    boolean isSearching() {
        return searching;
    }

    /// Returns whether the live files could not be read to their end.
    boolean isAbandoned() {
        return abandoned;
    }

    /// Returns the attributes to add to a file of the snapshot.
    Map<String, String> ofSnapshot(String path, Map<String, String> own) {
        if (searching && !losable(own).isEmpty()) {
            // This server keeps them.
            searching = false;
        }
        return byPath.getOrDefault(path, Map.of());
    }

    void noteLive(String path, Map<String, String> own) {
        var lost = searching ? losable(own) : Map.<String, String>of();
        if (!lost.isEmpty()) {
            byPath.put(path, distinct.computeIfAbsent(lost, Map::copyOf));
        }
    }

    /// Ends the search after a whole export, and returns whether that lacks attributes.
    boolean finish() {
        boolean lacking = searching && !byPath.isEmpty();
        searching = false;
        return lacking;
    }

    /// Ends the search with what it has found; returns false if it had ended before.
    boolean abandon() {
        boolean open = searching;
        abandoned |= open;
        searching = false;
        return open;
    }

    private static Map<String, String> losable(Map<String, String> attributes) {
        var some = new HashMap<>(attributes);
        some.keySet().removeIf(KEPT.asMatchPredicate());
        return some;
    }
}
