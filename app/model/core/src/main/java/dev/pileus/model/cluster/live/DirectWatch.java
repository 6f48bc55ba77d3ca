package dev.pileus.model.cluster.live;

import dev.pileus.api.ClusterMember;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Asks members directly which leader they know and, while the member list cannot be read, whether
/// they accept connections.
final class DirectWatch {
    /// How many members are asked in one round; database members come first.
    private static final int PER_ROUND = 12;

    private final ClusterSource source;
    private final ClusterImageHolder holder;
    private final MemberObservations book;
    private final Duration timeout;

    /// The index in the member list at which the next round of probes starts.
    private int next;

    DirectWatch(
            ClusterSource source,
            ClusterImageHolder holder,
            MemberObservations book,
            Duration timeout) {
        this.source = source;
        this.holder = holder;
        this.book = book;
        this.timeout = timeout;
    }

    /// Probes one rotating batch of members, and blocks until all have answered or timed out. Asks
    /// which leader they know or, if the member list is outdated, whether they accept connections.
    /// Called by one thread only.
    void ask() {
        var members = book.members();
        if (book.isOutdated(holder.time().instant())) {
            if (isLeaderless(holder.image().link())) {
                forEach(round(members, ClusterMember::isVoter), this::connect);
            }
        } else {
            members.stream()
                    .filter(ClusterMember::isLeader)
                    .findFirst()
                    .ifPresent(leader ->
                            forEach(
                                    round(
                                            members,
                                            member ->
                                                    book.namesDifferentLeader(member.serverName())),
                                    member -> compare(member, leader.serverName())));
        }
    }

    /// Returns whether the member list may be unreadable for lack of a leader; false if the console
    /// reaches no member at all, since its own network may be at fault then.
    private static boolean isLeaderless(Link link) {
        return !(link instanceof Link.Interrupted(var trouble, _))
                || trouble instanceof Trouble.NoLeader
                || trouble instanceof Trouble.NoAnswer;
    }

    private List<ClusterMember> round(List<ClusterMember> members, Predicate<ClusterMember> first) {
        var rotated = new ArrayList<>(members);
        Collections.rotate(rotated, -next);
        next = (next + PER_ROUND) % Math.max(1, members.size());
        return Stream.concat(
                        members.stream().filter(first).limit(PER_ROUND),
                        rotated.stream().limit(PER_ROUND))
                .distinct()
                .toList();
    }

    private static void forEach(List<ClusterMember> members, Consumer<ClusterMember> probe) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            members.forEach(member -> threads.execute(() -> probe.accept(member)));
        }
    }

    private void connect(ClusterMember member) {
        source.accepts(member, timeout)
                .ifPresent(accepted ->
                        book.connected(member.serverName(), accepted, holder.time().instant()));
    }

    private void compare(ClusterMember member, String leader) {
        book.namesLeader(
                member.serverName(),
                source.leaderNamedBy(member, leader, timeout)
                        .filter(named -> !named.equals(leader)));
    }
}
