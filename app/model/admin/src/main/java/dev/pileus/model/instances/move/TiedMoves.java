package dev.pileus.model.instances.move;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Reason;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the devices that instance moves leave on the source member.
final class TiedMoves {
    private static final int NAMED = 8;

    private TiedMoves() {}

    record Cautions(Optional<Remark> tied, Optional<Remark> doubtful) {}

    /// Returns a caution for the devices that stay behind, and one for the disks on pools that are
    /// not known to be shared. Disks come first, since a long list is cut off. Omits rescues, whose
    /// steps say what stays behind.
    static Cautions cautions(ClusterImage image, List<InstanceMove.Move> moves) {
        var prediction = new InstancePrediction(image);
        var disks = new ArrayList<String>();
        var others = new ArrayList<String>();
        var doubtful = new ArrayList<String>();
        for (var move : moves) {
            if (move.manner().isRescue()) {
                continue;
            }
            var owner = " (" + move.instance().title() + ")";
            for (var tie :
                    image.instance(move.instance())
                            .map(prediction::devicesLeftBehind)
                            .orElse(List.of())) {
                if (tie instanceof Reason.DeviceCannotMove fixed) {
                    (fixed.type().equals("disk") ? disks : others).add(fixed.device() + owner);
                } else if (tie instanceof Reason.DiskMayMove disk) {
                    doubtful.add(disk.device() + owner);
                }
            }
        }
        var tied = Stream.concat(disks.stream(), others.stream()).toList();
        return new Cautions(
                caution("members.move.tied", tied), caution("members.move.mayBeTied", doubtful));
    }

    private static Optional<Remark> caution(String key, List<String> devices) {
        return devices.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of(
                                        key, Phrase.firstOf(devices, NAMED, ", "), devices.size()),
                                Phrase.of("members.move.tied.detail")));
    }
}
