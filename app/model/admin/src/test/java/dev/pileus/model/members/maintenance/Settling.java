package dev.pileus.model.members.maintenance;

import static org.awaitility.Awaitility.await;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.Operation;
import dev.pileus.api.StatusCode;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerClient;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.live.LiveCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;

/// Waits until a cluster has come to rest after a step of a [ForecastTrial].
///
/// @param down the members whose daemons do not run
record Settling(ServerClient server, LiveCluster live, Set<String> down, ForwardLedger forwards) {
    private static final Duration SETTLED = Duration.ofSeconds(75);
    private static final Duration POLL = Duration.ofMillis(700);

    /// Returns the console's image once it agrees with the server, and no earlier operation counts
    /// for placement any more.
    ClusterImage settledImage() {
        if (!eventually(() -> isSettled(live.image()))) {
            var last = live.image();
            throw new AssertionError(
                    "The image did not settle: "
                            + List.of(
                                    last.unread(),
                                    "forwards shown: " + forwards.isShownBy(last),
                                    last.members().stream()
                                            .map(one ->
                                                    List.of(
                                                            one.name(),
                                                            one.condition(),
                                                            one.reachability()))
                                            .toList(),
                                    places(last.instances()),
                                    last.operations()));
        }
        return live.image();
    }

    private boolean isSettled(ClusterImage image) {
        boolean settled =
                server.operations().list().stream().allMatch(Settling::isToken)
                        && image.unread().isEmpty()
                        && forwards.isShownBy(image)
                        && image.operations().stream()
                                .allMatch(one -> one.isFinished() || isToken(one))
                        && places(image.instances()).equals(places(server.instances().list()))
                        && roles(image.members().stream().map(MemberImage::member).toList())
                                .equals(roles(server.members().list()))
                        && image.members().stream().allMatch(this::isCurrent);
        if (!settled && (!image.unread().isEmpty() || !forwards.isShownBy(image))) {
            live.refresh();
        }
        return settled;
    }

    /// Without a member's load, a plan says that it has not read it, which forecasts nothing.
    private boolean isCurrent(MemberImage member) {
        return down.contains(member.name())
                ? member.isSilent()
                : member.answers() && member.load().isPresent();
    }

    /// LXD lists the tokens of its image replication long after their use.
    private static boolean isToken(Operation operation) {
        return operation.operationClass().equals(Operation.CLASS_TOKEN);
    }

    private static Map<InstanceKey, String> places(List<Instance> instances) {
        return instances.stream()
                .collect(
                        Collectors.toMap(
                                InstanceKey::of, one -> one.location() + " " + one.statusCode()));
    }

    private static List<String> roles(List<ClusterMember> members) {
        return members.stream()
                .map(one -> one.serverName() + one.status() + new TreeSet<>(one.roles()))
                .toList();
    }

    /// Lists the instances. Soon after a member's restart, Incus may list its instances as Error,
    /// which says nothing about them.
    Map<InstanceKey, Instance> instances() {
        return await("the states of the instances")
                .atMost(SETTLED)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .until(
                        () -> server.instances().list(),
                        all ->
                                all.stream()
                                        .allMatch(one ->
                                                one.statusCode() != StatusCode.ERROR
                                                        || down.contains(one.location())))
                .stream()
                .collect(Collectors.toMap(InstanceKey::of, one -> one));
    }

    static boolean eventually(Callable<Boolean> condition) {
        try {
            await().atMost(SETTLED)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(POLL)
                    .ignoreExceptionsInstanceOf(ClientException.class)
                    .until(condition);
            return true;
        } catch (ConditionTimeoutException never) {
            return false;
        }
    }
}
