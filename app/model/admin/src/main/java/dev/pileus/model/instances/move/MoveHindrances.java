package dev.pileus.model.instances.move;

import dev.pileus.api.Instance;
import dev.pileus.api.UpgradeWait;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.instances.move.InstanceMove.Hindrance;
import dev.pileus.model.instances.move.InstanceMove.Manner;
import dev.pileus.model.instances.move.InstanceMove.Move;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/// Finds the reasons why instance moves cannot run.
final class MoveHindrances {
    private MoveHindrances() {}

    /// Returns the distinct reasons why the moves cannot run, whether they lie in an instance, a
    /// source member or a target member.
    static List<Hindrance> of(ClusterImage image, List<Move> moves, List<String> targets) {
        var hindrances = new LinkedHashSet<Hindrance>();
        for (var move : moves) {
            if (move.manner() == Manner.RESTARTS
                    && image.instance(move.instance()).filter(Instance::ephemeral).isPresent()) {
                hindrances.add(new Hindrance(Hindrance.EPHEMERAL, move.instance().title()));
            }
            for (var volume : move.planned().map(PlannedMove::attached).orElse(List.of())) {
                if (volume.holders(image.definitions()).contains(move.target())) {
                    hindrances.add(new Hindrance("volumeTaken", volume.title()));
                }
            }
            if (!move.manner().isRescue() && isSilent(image, move.from())) {
                hindrances.add(new Hindrance("silent", move.from()));
            }
        }
        for (var target : targets) {
            if (isSilent(image, target)) {
                hindrances.add(new Hindrance("silent", target));
            } else if (image.isInMaintenance(target)) {
                hindrances.add(new Hindrance("maintenance", target));
            }
        }
        Stream.concat(moves.stream().map(Move::from), targets.stream())
                .filter(name ->
                        image.member(name)
                                .map(MemberImage::member)
                                .filter(UpgradeWait::isWaiting)
                                .isPresent())
                .forEach(name -> hindrances.add(new Hindrance("upgrading", name)));
        return List.copyOf(hindrances);
    }

    /// Returns the risks for which the server refuses a move, or the start after it.
    static List<Hindrance> among(List<StartRisk> risks) {
        var hindrances = new LinkedHashSet<Hindrance>();
        for (var risk : risks.stream().filter(StartRisk::isRefusal).toList()) {
            var titles = risk.instances().stream().map(InstanceKey::title).toList();
            var subject =
                    risk.hazard() == Hazard.BACKUPS
                            ? String.join(", ", titles)
                            : risk.cause().subject();
            hindrances.add(new Hindrance(Hindrance.REFUSED + risk.hazard(), subject));
        }
        return List.copyOf(hindrances);
    }

    private static boolean isSilent(ClusterImage image, String member) {
        return image.member(member).filter(MemberImage::answers).isEmpty();
    }
}
