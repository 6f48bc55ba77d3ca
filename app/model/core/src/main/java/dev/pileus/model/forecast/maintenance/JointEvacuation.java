package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.placement.EligibleMembers;
import dev.pileus.model.forecast.start.ArrivalMode;
import dev.pileus.model.forecast.start.StartForecast;
import dev.pileus.model.forecast.start.StartRisk;
import java.util.Collections;
import java.util.List;

/// Checks the starts when several members are evacuated in one turn. The plan of each assumes that
/// it alone leaves; together they have fewer targets, and share their memory and room.
public final class JointEvacuation {
    private JointEvacuation() {}

    public static List<StartRisk> risks(
            ClusterImage image, EvacuationMode mode, List<String> leaving) {
        var starts = new StartForecast(image);
        var eligible = new EligibleMembers(image);
        var staying =
                image.members().stream()
                        .filter(one -> one.condition() == MemberStatus.ONLINE)
                        .map(MemberImage::name)
                        .filter(name -> !leaving.contains(name))
                        .toList();
        for (var member : leaving) {
            for (var one : EvacuationForecast.of(image, member, mode).instances()) {
                var instance = image.instance(one.key()).orElseThrow();
                var predicted = one.destination().targets();
                boolean holds =
                        predicted.isEmpty()
                                ? !(one.destination() instanceof Destination.NotPredictable)
                                : one.scriptlet().isPresent()
                                        && Collections.disjoint(predicted, leaving);
                starts.add(
                        instance,
                        holds
                                ? predicted
                                : staying.stream().filter(eligible.of(instance)::contains).toList(),
                        ArrivalMode.of(one.meanwhile()));
            }
        }
        return starts.risks();
    }
}
