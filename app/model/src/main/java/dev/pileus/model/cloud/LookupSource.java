package dev.pileus.model.cloud;

import dev.pileus.cloud.Lookup;
import dev.pileus.cloud.session.LanLookup;
import dev.pileus.cloud.session.Passphrase;
import java.security.SecureRandom;

/// Starts searches for servers, each with a new passphrase.
@FunctionalInterface
public interface LookupSource {
    /// Starts a search. Blocks.
    ///
    /// @param changed is called on any thread when the search has news
    Lookup start(Runnable changed);

    /// Returns the source that listens on this computer's networks.
    static LookupSource onLan() {
        return changed ->
                LanLookup.start(
                        LanLookup.Settings.of(Passphrase.random(new SecureRandom())), changed);
    }
}
