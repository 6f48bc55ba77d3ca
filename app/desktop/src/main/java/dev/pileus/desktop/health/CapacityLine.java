package dev.pileus.desktop.health;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ties.RootDisks;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.health.capacity.CapacityRow;
import dev.pileus.model.health.capacity.Headroom;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.HashMap;
import java.util.List;

/// A row of the capacity table, which tells an evacuation from a failure.
///
/// @param stranded the number of instances with a root disk or a device that exists only there
record CapacityLine(CapacityRow row, int stranded) {
    static List<CapacityLine> of(List<CapacityRow> rows, ClusterImage image) {
        var shared = RootDisks.shared(image);
        var prediction = new InstancePrediction(image);
        var local = new HashMap<String, Integer>();
        for (var instance : image.instances()) {
            if (!shared.test(instance) || prediction.hasLocalDevices(instance)) {
                local.merge(instance.location(), 1, Integer::sum);
            }
        }
        return rows.stream()
                .map(row ->
                        new CapacityLine(
                                row,
                                row.capacity().members().stream()
                                        .mapToInt(name -> local.getOrDefault(name, 0))
                                        .sum()))
                .toList();
    }

    /// Returns whether the other members could take the running instances in an evacuation.
    public Remark ifEvacuated() {
        var room = row.capacity().headroom();
        var tone =
                switch (room) {
                    case Headroom.Fits(_, var staying) when staying == 0 -> Tone.OK;
                    case Headroom.Unknown _ -> Tone.NEUTRAL;
                    default -> Tone.CAUTION;
                };
        return new Remark(tone, room.brief(), room.detail());
    }

    /// Returns the effect of a failure, after which local disks cannot be copied.
    public Remark ifItFails() {
        return stranded == 0
                        || row.capacity().quorum() == Quorum.State.LOST
                        || row.capacity().quorum() == Quorum.State.UNKNOWN
                ? row.capacity().ifItFails()
                : new Remark(
                        Tone.CAUTION,
                        Phrase.of("health.room.stranded", stranded),
                        Phrase.of("health.room.stranded.detail"));
    }
}
