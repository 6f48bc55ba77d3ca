package dev.pileus.model.connections;

import dev.pileus.client.remotes.Remote;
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
    record UnknownName(String name, List<String> known) implements Resolution {
        public UnknownName {
            known = List.copyOf(known);
        }
    }

    /// The remote uses single sign-on, which the console does not support.
    record SingleSignOn(Remote remote) implements Resolution {}

    /// The source of a connection's settings.
    enum Origin {
        SAVED,
        STOCK_REMOTE,
        NEW_ADDRESS
    }
}
