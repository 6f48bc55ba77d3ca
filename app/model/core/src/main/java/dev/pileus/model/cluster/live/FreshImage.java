package dev.pileus.model.cluster.live;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ClusterImageDraft;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.Trouble.TroubleException;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.HiddenOutages;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Reads a cluster once, without events or polling, and probes every member that is not offline.
public final class FreshImage {
    /// How many members are probed at a time.
    private static final int MEMBERS_AT_ONCE = 16;

    /// How many collections, such as instances or profiles, are read concurrently; each further
    /// concurrent request costs a TLS handshake.
    private static final int PARTS_AT_ONCE = 3;

    /// The timeout for a direct connection to a member; short, since a firewall may drop this
    /// computer's connections to single members.
    private static final Duration DIRECT_TIMEOUT = Duration.ofSeconds(1);

    private final ClusterSource source;
    private final ClusterImageHolder holder;
    private final Duration timeout;
    private final MemberObservations members = new MemberObservations();

    private FreshImage(ClusterSource source, ClusterImageHolder holder, Duration timeout) {
        this.source = source;
        this.holder = holder;
        this.timeout = timeout;
    }

    /// Reads the cluster's state, and blocks until everything is read or has failed. A failure is
    /// not thrown: the result lists the failed collection as unread and, if that is the member
    /// list, reports the connection as interrupted.
    ///
    /// @param parts what to read besides the server, the members and the pools; the others stay
    ///   pending
    /// @param timeout for each request to one member
    public static ClusterImage read(
            ServerApi api, Set<Part> parts, Duration timeout, InstantSource time)
            throws InterruptedException {
        // Uses failover only to read the member list. Later listings stay on one endpoint: one that
        // waits for a hung member would wait again at every other address.
        var image =
                read(
                        new ClientSource(api),
                        () -> new ClientSource(api.only(api.firstEndpoint())),
                        parts,
                        timeout,
                        time);
        // Without a login the probes prove nothing, although the member list may have been read.
        return uninterrupted(
                api.loginFailure()
                        .map(Trouble::of)
                        .or(() -> loginTrouble(image))
                        .map(trouble -> {
                            var draft = new ClusterImageDraft(image);
                            interrupt(draft, trouble, time);
                            return draft.image();
                        })
                        .orElse(image));
    }

    /// Finds a read that has failed although a login is stored, as when the server rejects it.
    private static Optional<Trouble> loginTrouble(ClusterImage image) {
        return image.unread().stream()
                .map(UnreadPart::trouble)
                .filter(Trouble.LoginFailed.class::isInstance)
                .findFirst();
    }

    private static void interrupt(ClusterImageDraft draft, Trouble trouble, InstantSource time) {
        draft.link(new Link.Interrupted(trouble, time.instant()));
        draft.unread(Part.MEMBERS, trouble);
    }

    /// Reads the member list from `first`, and then the other parts of the cluster's state.
    ///
    /// @param answering gives the source for everything after the member list
    static ClusterImage read(
            ClusterSource first,
            Supplier<ClusterSource> answering,
            Set<Part> parts,
            Duration timeout,
            InstantSource time)
            throws InterruptedException {
        try (var holder = new ClusterImageHolder(time)) {
            List<ClusterMember> listed;
            try {
                listed = first.members();
            } catch (TroubleException failure) {
                holder.change(draft -> interrupt(draft, failure.trouble(), time));
                return uninterrupted(holder.image());
            }
            new FreshImage(answering.get(), holder, timeout).read(listed, parts);
            return uninterrupted(holder.image());
        }
    }

    /// Throws if the thread was interrupted: the client reports an interrupt as a failed request,
    /// which must not count as a cluster failure.
    private static ClusterImage uninterrupted(ClusterImage image) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return image;
    }

    private void read(List<ClusterMember> listed, Set<Part> parts) throws InterruptedException {
        var listedAt = holder.time().instant();
        members.seen(listed, listedAt);
        holder.change(draft -> draft.link(new Link.Connected(source.endpoint(), false)));
        // Reads the server information and the pools first, since they decide how a member's load
        // is read.
        read(Part.SERVER);
        read(Part.POOLS);
        var first = EnumSet.of(Part.SERVER, Part.POOLS, Part.MEMBERS);
        var rest = parts.stream().filter(part -> !first.contains(part)).sorted().toList();
        var load = new LoadWatch(source, holder, members, timeout, () -> {});
        var probed =
                listed.stream().filter(one -> one.condition() != MemberStatus.OFFLINE).toList();
        List<Job> jobs =
                List.of(
                        () ->
                                ParallelReads.forEach(
                                        probed,
                                        MEMBERS_AT_ONCE,
                                        one -> probe(load, one.serverName())),
                        () -> ParallelReads.forEach(rest, PARTS_AT_ONCE, this::read),
                        () -> compareLeaders(listed));
        ParallelReads.forEach(jobs, jobs.size(), Job::runUntilInterrupted);
        var threshold = HiddenOutages.threshold(holder.image().server());
        holder.change(draft -> {
            members.publish(draft, listedAt, threshold);
            draft.read(Part.MEMBERS);
            probed.stream()
                    .flatMap(one -> load.undelivered(one.serverName()).stream())
                    .findFirst()
                    .ifPresent(trouble -> interrupt(draft, trouble, holder.time()));
        });
        ParallelReads.forEach(
                ObserverRun.all(source, holder, timeout), PARTS_AT_ONCE, ObserverRun::run);
    }

    /// Reads a member's load, and retries once if the request fails quickly, as it can shortly
    /// after the member's restart.
    private void probe(LoadWatch load, String member) {
        var soon = holder.time().instant().plus(timeout.dividedBy(2));
        load.read(member, true);
        boolean failed = members.isFailing(member) || load.undelivered(member).isPresent();
        if (failed && holder.time().instant().isBefore(soon)) {
            load.read(member, true);
        }
    }

    /// Asks the members which leader they know, and asks again if one differs, since members also
    /// disagree during an election.
    private void compareLeaders(List<ClusterMember> listed) {
        if (listed.size() > 1) {
            var watch = new DirectWatch(source, holder, members, DIRECT_TIMEOUT);
            watch.ask();
            if (listed.stream().anyMatch(one -> members.namesDifferentLeader(one.serverName()))) {
                watch.ask();
            }
        }
    }

    private void read(Part part) {
        try {
            var change = PartReads.fetch(source, part);
            holder.change(draft -> {
                change.accept(draft);
                draft.read(part);
            });
        } catch (TroubleException failure) {
            holder.change(draft -> draft.unread(part, failure.trouble()));
        }
    }

    private interface Job {
        void run() throws InterruptedException;

        default void runUntilInterrupted() {
            try {
                run();
            } catch (InterruptedException cancelled) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
