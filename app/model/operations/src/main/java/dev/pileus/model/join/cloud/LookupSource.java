package dev.pileus.model.join.cloud;

import dev.pileus.cloud.Lookup;
import dev.pileus.cloud.session.LanLookup;
import dev.pileus.cloud.session.Passphrase;
import java.security.SecureRandom;

/// Starts searches for new servers to build a cluster from, each with a new passphrase.
@FunctionalInterface
public interface LookupSource {
    /// Starts a search for new servers. Blocks.
    ///
    /// @param changed is called on any thread when the search's state may have changed
    Lookup start(Runnable changed);

    /// Returns the source whose searches listen for new servers on this computer's local networks.
    static LookupSource onLan() {
        return changed ->
                LanLookup.start(
                        LanLookup.Settings.of(Passphrase.random(new SecureRandom())), changed);
    }
}
