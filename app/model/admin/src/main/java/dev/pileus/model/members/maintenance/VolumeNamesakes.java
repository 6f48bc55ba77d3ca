package dev.pileus.model.members.maintenance;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.ties.VolumeGroup;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;

/// Names the instances that an evacuation leaves behind because every other member has a volume of
/// the name that they would take along.
public final class VolumeNamesakes {
    private static final int NAMED = 3;

    private VolumeNamesakes() {}

    public static List<Effect> effects(ClusterImage image, EvacuationForecast forecast) {
        var others =
                image.members().stream()
                        .filter(member -> member.answers() && !member.condition().inMaintenance())
                        .map(MemberImage::name)
                        .filter(name -> !name.equals(forecast.member()))
                        .toList();
        var effects = new ArrayList<Effect>();
        for (var instance : image.instancesOn(forecast.member())) {
            var key = InstanceKey.of(instance);
            if (others.isEmpty() || !instance.isUp() || forecast.move(key).isPresent()) {
                continue;
            }
            var holders = Phrase.firstOf(others, NAMED, ", ");
            for (var volume : VolumeGroup.of(image, instance).volumes()) {
                if (volume.holders(image.definitions()).containsAll(others)) {
                    effects.add(
                            Effect.of(Effect.Kind.NOTE, Affected.of(key), "move.namesake")
                                    .because(
                                            Phrase.of(
                                                    "move.namesake.why", volume.title(), holders)));
                }
            }
        }
        return effects;
    }
}
