package dev.pileus.model.status;

import dev.pileus.api.Instance;
import dev.pileus.model.plan.InstancePrediction;
import dev.pileus.model.plan.Reason;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// Builds the text that says whether an instance can be migrated.
public final class MobilityTexts {
    private MobilityTexts() {}

    /// Returns the text for the instance table.
    ///
    /// @param hindrance what prevents the migration; empty if the instance can move
    public static Phrase of(Optional<Reason> hindrance) {
        return hindrance.map(MobilityTexts::of).orElse(Phrase.of("views.movable.yes"));
    }

    /// Returns the text that says whether an instance can be migrated or, if its member is
    /// unreachable, whether it can be recovered on another member.
    public static Phrase of(ClusterImage image, Instance instance) {
        var member =
                image.member(instance.location()).filter(one -> one.reachability().hasFailed());
        var prediction = new InstancePrediction(image);
        if (member.isEmpty()) {
            return of(prediction.hindrance(instance));
        }
        return Phrase.of(
                prediction.canBeRescued(instance)
                        ? "status.movable.rescue"
                        : "status.movable.silent",
                instance.location());
    }

    private static Phrase of(Reason reason) {
        return switch (reason) {
            case Reason.DeviceCannotMove(var device, var type, var tie) ->
                    switch (tie) {
                        case HARDWARE -> Phrase.of("plan.why.tie.hardware", device, type);
                        case HOST_PATH -> Phrase.of("plan.why.tie.hostPath", device, type);
                        case VOLUME_IN_USE -> Phrase.of("plan.why.tie.volumeInUse", device, type);
                        case LOCAL_VOLUME -> Phrase.of("plan.why.tie.localVolume", device, type);
                        case UNMANAGED_NETWORK ->
                                Phrase.of("plan.why.tie.unmanagedNetwork", device, type);
                    };
            case Reason.DiskMayMove(var device, var pool) ->
                    Phrase.of("plan.why.diskMayMove", device, pool);
            case Reason.OwnSetting(var value) -> Phrase.of("plan.why.own", value);
            default -> Phrase.of("views.movable.no");
        };
    }
}
