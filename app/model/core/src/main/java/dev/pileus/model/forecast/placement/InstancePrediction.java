package dev.pileus.model.forecast.placement;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.cluster.ties.RootDisks;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Reason;
import java.util.List;
import java.util.Optional;

/// Predicts whether a single instance can migrate, and where a new one is placed.
public final class InstancePrediction {
    private final ClusterImage image;
    private final ActionRule evacuation;
    private final Availability.Lookup availability;

    public InstancePrediction(ClusterImage image) {
        this.image = image;
        this.evacuation = new ActionRule(image);
        this.availability = new Availability.Lookup(image);
    }

    /// Returns the device or setting that keeps an instance from leaving its member, e.g. in an
    /// evacuation; empty if it can migrate.
    public Optional<Reason> hindrance(Instance instance) {
        var decision = evacuation.decideWithVolumes(instance, EvacuationMode.AUTOMATIC);
        return decision.action().moves() ? Optional.empty() : Optional.of(decision.why());
    }

    /// Returns the local pool of the instance's root disk if its member cannot use it, so that the
    /// disk cannot be copied.
    public Optional<String> lostPool(Instance instance) {
        return availability
                .lostRootPool(instance.location(), instance.expandedDevices())
                .filter(_ -> !RootDisks.shared(image).test(instance));
    }

    /// Returns whether an evacuation in this mode moves the instance without stopping it.
    public boolean migratesLive(Instance instance, EvacuationMode mode) {
        return evacuation.decide(instance, mode).action()
                == ActionRule.EvacuationAction.LIVE_MIGRATE;
    }

    /// Returns whether an instance can be moved off its unreachable member: its root disk is on
    /// shared storage, so that only its database record has to change.
    public boolean canBeRescued(Instance instance) {
        return image.member(instance.location()).filter(MemberImage::isSilent).isPresent()
                && RootDisks.shared(image).test(instance);
    }

    /// Returns whether an instance has a device that exists only on its member, whatever its
    /// `cluster.evacuate` says.
    public boolean hasLocalDevices(Instance instance) {
        return evacuation.firstTie(instance).isPresent();
    }

    /// Returns the devices that a move leaves on the instance's member, sorted by name.
    public List<Reason> devicesLeftBehind(Instance instance) {
        return evacuation.ties(instance, evacuation.withoutOwnVolumes(instance)).toList();
    }

    /// Returns the instances on an unreachable member that can be moved off it because their root
    /// disk is on shared storage.
    public List<InstanceKey> rescuable(String member) {
        return image.instancesOn(member).stream()
                .filter(this::canBeRescued)
                .map(InstanceKey::of)
                .toList();
    }
}
