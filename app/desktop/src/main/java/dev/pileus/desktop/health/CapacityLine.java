package dev.pileus.desktop.health;

import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.HeartbeatStall;
import dev.pileus.model.cluster.ties.RootDisks;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.health.capacity.CapacityRow;
import dev.pileus.model.health.capacity.Headroom;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;

/// A row of the capacity table, which tells an evacuation from a failure.
///
/// @param stranded the number of instances with a root disk or a device that exists only there
/// @param idle whether no instance may be running there
/// @param down whether none of the members answers
record CapacityLine(CapacityRow row, int stranded, boolean idle, boolean down) {
    private static final Remark IDLE =
            new Remark(
                    Tone.NEUTRAL,
                    Phrase.of("health.room.idle"),
                    Phrase.of("health.room.idle.detail"));
    private static final Remark DOWN =
            new Remark(
                    Tone.NEUTRAL,
                    Phrase.of("health.room.down"),
                    Phrase.of("health.room.down.detail"));

    static List<CapacityLine> of(List<CapacityRow> rows, ClusterImage image) {
        var shared = RootDisks.shared(image);
        var prediction = new InstancePrediction(image);
        var local = new HashMap<String, Integer>();
        var busy = new HashSet<String>();
        for (var instance : image.instances()) {
            if (!shared.test(instance) || prediction.hasLocalDevices(instance)) {
                local.merge(instance.location(), 1, Integer::sum);
            }
            if (instance.statusCode() != StatusCode.STOPPED) {
                busy.add(instance.location());
            }
        }
        var silent =
                image.members().stream()
                        .filter(member -> member.isSilent() && !HeartbeatStall.covers(member))
                        .map(MemberImage::name)
                        .collect(Collectors.toSet());
        var lines = new ArrayList<CapacityLine>();
        for (var row : rows) {
            var members = row.capacity().members();
            lines.add(
                    new CapacityLine(
                            row,
                            members.stream().mapToInt(name -> local.getOrDefault(name, 0)).sum(),
                            members.stream().noneMatch(busy::contains),
                            silent.containsAll(members)));
        }
        return lines;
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
        return unlessMoot(new Remark(tone, room.brief(), room.detail()));
    }

    /// Returns the effect of a failure, after which local disks cannot be copied.
    public Remark ifItFails() {
        return unlessMoot(
                stranded == 0
                                || row.capacity().quorum() == Quorum.State.LOST
                                || row.capacity().quorum() == Quorum.State.UNKNOWN
                        ? row.capacity().ifItFails()
                        : new Remark(
                                Tone.CAUTION,
                                Phrase.of("health.room.stranded", stranded),
                                Phrase.of("health.room.stranded.detail")));
    }

    /// Replaces a forecast for members that are down already, and a fit of no instances.
    private Remark unlessMoot(Remark forecast) {
        if (down) {
            return DOWN;
        }
        return idle && forecast.tone() == Tone.OK ? IDLE : forecast;
    }
}
