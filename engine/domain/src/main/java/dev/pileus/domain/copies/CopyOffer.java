package dev.pileus.domain.copies;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.VolumeSnapshot;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The message in which the source of a copy describes its instance or volume and the snapshots.
/// The target does not trust it.
///
/// @param withSnapshots false if the source leaves its snapshots out, so that a refresh keeps the
///   target's
/// @param instance null for a custom volume
/// @param volumeSnapshots those of a custom volume, oldest first
record CopyOffer(
        boolean withSnapshots,
        @Nullable OfferedInstance instance,
        List<VolumeSnapshot> volumeSnapshots) {
    CopyOffer {
        volumeSnapshots = List.copyOf(volumeSnapshots);
    }

    /// The instance that the source of a copy offers, with its snapshots.
    ///
    /// @param own its local configuration
    /// @param running whether its files may change during and after the copy
    /// @param snapshots the oldest first
    record OfferedInstance(InstanceUpdate own, boolean running, List<InstanceSnapshot> snapshots) {
        OfferedInstance {
            Objects.requireNonNull(own);
            snapshots = List.copyOf(snapshots);
        }
    }

    List<String> snapshotNames() {
        return instance == null
                ? volumeSnapshots.stream().map(VolumeSnapshot::name).toList()
                : instance.snapshots().stream().map(InstanceSnapshot::name).toList();
    }

    /// Receives and validates the source server's offer.
    ///
    /// @throws ApiException 400 if it offers a volume where an instance is expected or the reverse,
    ///   or lists a snapshot twice
    static CopyOffer receive(CopyLink link, boolean ofInstance) throws InterruptedException {
        var offer = link.receive(CopyOffer.class);
        if (ofInstance != (offer.instance() != null)) {
            throw new ApiException(400, "An instance and a volume cannot be copied to each other");
        }
        var names = offer.snapshotNames();
        if (Set.copyOf(names).size() < names.size()) {
            throw new ApiException(400, "The source lists a snapshot twice");
        }
        return offer;
    }
}
