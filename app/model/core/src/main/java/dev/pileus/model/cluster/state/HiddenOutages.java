package dev.pileus.model.cluster.state;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Server;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ClusterImageDraft;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Dates the outages that a status such as Evacuated hides. One reading of a cluster knows only
/// that its own probe has failed.
public final class HiddenOutages {
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private HiddenOutages() {}

    /// Reads a cluster again.
    public interface Reader {
        ClusterImage readAfter(Duration pause) throws InterruptedException;
    }

    /// Returns `cluster.offline_threshold`, or its default if it is unset or hidden.
    public static Duration threshold(Server server) {
        var value = server.config().getOrDefault("cluster.offline_threshold", "");
        return Duration.ofSeconds(value.matches("\\d{1,9}") ? Integer.parseInt(value) : 20);
    }

    /// Returns the members that the cluster has failed to reach, and will never list as Offline.
    public static List<String> undated(ClusterImage image) {
        return failures(image).keySet().stream().sorted().toList();
    }

    private static Map<String, Instant> failures(ClusterImage image) {
        var failures = new HashMap<String, Instant>();
        image.members().stream()
                .filter(one -> one.condition() != MemberStatus.ONLINE && !one.isSilent())
                .filter(one -> one.reachability().probe() == Reachability.Probe.REQUEST)
                .forEach(one ->
                        one.reachability().since().ifPresent(at -> failures.put(one.name(), at)));
        return failures;
    }

    /// Reads the cluster until each of the [#undated] members has answered, or has failed in every
    /// reading for the offline threshold and so counts as silent. Blocks.
    public static ClusterImage await(ClusterImage first, Reader reader)
            throws InterruptedException {
        var threshold = threshold(first.server());
        var since = failures(first);
        var image = first;
        for (long left = threshold.dividedBy(PAUSE) + 2; left > 0 && !since.isEmpty(); left--) {
            image = reader.readAfter(PAUSE);
            var latest = failures(image);
            since.keySet().retainAll(latest.keySet());
            latest.keySet().retainAll(since.keySet());
            if (latest.entrySet().stream()
                    .allMatch(one ->
                            !one.getValue().minus(threshold).isBefore(since.get(one.getKey())))) {
                return withMembers(image, one -> silent(one, since));
            }
        }
        return image;
    }

    private static MemberImage silent(MemberImage member, Map<String, Instant> since) {
        var began = Optional.ofNullable(since.get(member.name()));
        return began.isEmpty()
                ? member
                : member.with(Reachability.silent(Reachability.Probe.REQUEST, began));
    }

    /// Returns a copy of the image in which each member is replaced.
    public static ClusterImage withMembers(ClusterImage image, UnaryOperator<MemberImage> change) {
        var draft = new ClusterImageDraft(image);
        draft.members(image.members().stream().map(change).toList());
        return draft.image();
    }
}
