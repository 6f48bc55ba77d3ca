package dev.pileus.model.join.check;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.change.MicroCloud;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.members.CephRemovalPlan;
import dev.pileus.model.members.RemovalPlan;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks that a cluster can take a member in, and can let the replaced one go.
public final class ClusterChecks {
    private static final Topic CLUSTER = Topic.of("cluster");

    private ClusterChecks() {}

    /// Returns why no server can join now.
    public static Optional<JoinCheck> obstacle(ClusterImage cluster) {
        if (cluster.members().isEmpty()) {
            return Optional.of(CLUSTER.obstacle("standalone"));
        }
        if (Quorum.of(cluster).state() == Quorum.State.LOST) {
            return Optional.of(CLUSTER.obstacle("noQuorum"));
        }
        return MicroCloud.joinObstacle(cluster).map(CLUSTER::obstacle);
    }

    public static List<JoinCheck> groups(ClusterImage cluster, List<String> groups) {
        return groups.stream()
                .filter(group -> cluster.group(group).isEmpty())
                .map(group -> CLUSTER.obstacle("unknownGroup", group))
                .toList();
    }

    /// Returns the findings about a member's removal by force, without the loss of its instances
    /// and volumes.
    public static List<JoinCheck> removal(ClusterImage cluster, MemberImage member) {
        var name = member.name();
        var topic = Topic.of("oldMember");
        if (!member.isSilent() || member.condition() == MemberStatus.ONLINE) {
            return List.of(topic.obstacle(member.answers() ? "answers" : "notOffline", name));
        }
        if (member.hasManagedCeph()) {
            return List.of(topic.obstacle("managedCeph", name));
        }
        var plan =
                RemovalPlan.of(
                        cluster,
                        name,
                        Optional.of(Map.of()),
                        new StockCommands(cluster.server().product(), ""),
                        new CephRemovalPlan.None());
        var checks = new ArrayList<>(plan.obstacles().stream().map(topic::obstacle).toList());
        plan.onlyCopies().map(topic::warning).ifPresent(checks::add);
        if (!plan.forecast().data().imagesKnown()) {
            checks.add(topic.warning(Remark.caution("members.forget.images.unknown")));
        }
        return checks;
    }
}
