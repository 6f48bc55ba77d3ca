package dev.pileus.runtime.transfer;

import dev.pileus.runtime.posix.PathHandle;
import java.io.IOException;
import java.util.SortedSet;
import java.util.TreeSet;

/// Visits the names in directories in ascending order, within a budget of memory that nested visits
/// share. A directory that exceeds it is listed repeatedly, for one range of names at a time.
final class SortedListing {
    private static final int NAMES = 50_000;
    private static final int SMALLEST_RANGE = 32;

    private final int budget;
    private int held;

    SortedListing() {
        this(NAMES);
    }

    /// Creates a listing with a custom memory budget.
    ///
    /// @param budget the number of file names to hold in memory, shared by a directory and the
    ///   subdirectories that are listed while it is visited
    SortedListing(int budget) {
        this.budget = budget;
    }

    @FunctionalInterface
    interface NameVisitor {
        void visit(String name) throws IOException;
    }

    void each(PathHandle directory, NameVisitor visitor) throws IOException {
        var most = Math.max(SMALLEST_RANGE, (budget - held) / 2);
        for (var after = ""; ; ) {
            var names = range(directory, after, most);
            held += names.size();
            for (var name : names) {
                visitor.visit(name);
            }
            held -= names.size();
            if (names.size() < most) {
                return;
            }
            after = names.last();
        }
    }

    private static SortedSet<String> range(PathHandle directory, String after, int most)
            throws IOException {
        var names = new TreeSet<String>();
        directory.list(name -> {
            if (name.compareTo(after) > 0
                    && (names.size() < most || name.compareTo(names.last()) < 0)
                    && names.add(name)
                    && names.size() > most) {
                names.pollLast();
            }
        });
        return names;
    }
}
