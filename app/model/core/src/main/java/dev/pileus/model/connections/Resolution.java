package dev.pileus.model.connections;

import dev.pileus.model.text.Phrase;
import java.util.List;

/// The result of resolving a target to connection settings.
public sealed interface Resolution {
    /// The target was resolved.
    ///
    /// @param origin where the settings come from
    record Found(SavedConnection connection, Origin origin) implements Resolution {}

    /// No saved connection or remote has that name.
    ///
    /// @param known the existing names, sorted
    /// @param problems the stock clients' files that could not be read
    record UnknownName(String name, List<String> known, List<Phrase> problems)
            implements Resolution {
        public UnknownName {
            known = List.copyOf(known);
            problems = List.copyOf(problems);
        }
    }

    /// A saved connection or a remote has that name, but its entry is faulty.
    ///
    /// @param fault names the entry and what is wrong with it
    record Unusable(Phrase fault) implements Resolution {}

    /// The source of a connection's settings.
    enum Origin {
        SAVED,
        STOCK_REMOTE,
        NEW_ADDRESS
    }
}
