package dev.pileus.domain.recovery;

import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.profiles.Devices.KnownNetworks;
import dev.pileus.domain.storage.PoolVolume;
import java.util.Comparator;
import java.util.List;

/// An instance or custom volume that a pool holds and the database lacks.
sealed interface Recoverable permits RecoverableInstance, RecoverableVolume {
    PoolVolume files();

    RecoveryFindings.Entry entry();

    /// Returns the profiles and networks that must be created first, in Incus' words. The project
    /// exists.
    List<String> missing(Reader reader, KnownNetworks networks);

    /// Returns the batch that stores it as complete, so that no clean-up ever sees it unfinished.
    ///
    /// @throws dev.pileus.api.ApiException if it cannot be stored
    Batch insert(Reader reader, ThisMember here);

    /// Returns the snapshots that users have named, with `snap2` before `snap10`.
    static List<String> named(List<String> snapshots) {
        return snapshots.stream()
                .filter(name -> !name.startsWith("."))
                .sorted(
                        Comparator.comparingInt(String::length)
                                .thenComparing(Comparator.naturalOrder()))
                .toList();
    }
}
