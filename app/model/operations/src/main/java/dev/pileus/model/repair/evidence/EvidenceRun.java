package dev.pileus.model.repair.evidence;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.base.Deadline;
import dev.pileus.client.HostAddress;
import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Gathers the evidence of one diagnosis: the member list, then an answer from each member, then
/// the hosts of those that are down and of a few others.
public final class EvidenceRun {
    /// Limits all that is read about one member: a forwarded request, two connections and its host.
    public static final Duration MEMBER_TIMEOUT =
            MemberPorts.TIMEOUTS.total().multipliedBy(3).plus(HostReader.READ_TIMEOUT);

    /// How many members are asked at a time. With many more, the handshakes would outlast their
    /// timeouts.
    static final int AT_ONCE = 128;

    /// The most members with a listening daemon whose hosts are read. Without a quorum, all of them
    /// are down.
    private static final int MOST_LISTENING = 16;

    /// How many members that are up are read for comparison.
    private static final int WITNESSES = 3;

    /// The most members that are up whose copies of the database are looked at.
    private static final int MOST_COPIES = 10;

    /// How many members in each state a host tries to connect to.
    private static final int MOST_PEERS = 8;

    private static final Duration REPORT_INTERVAL = Duration.ofMillis(250);

    private final EvidenceSource source;
    private final Predicate<String> wanted;
    private final InstantSource time;
    private final Map<String, MemberReading> readings = new LinkedHashMap<>();
    private Roster roster;
    private boolean changed;

    /// Prepares a run; reads the history.
    ///
    /// @param wanted selects, by name, the members whose hosts are read in any case
    public EvidenceRun(EvidenceSource source, Predicate<String> wanted, InstantSource time) {
        this.source = source;
        this.wanted = wanted;
        this.time = time;
        roster = source.remembered();
    }

    /// Blocks until all is read or `limit` has passed, and returns the evidence.
    ///
    /// @param progress receives what is known so far, on the calling thread
    public ClusterEvidence run(Duration limit, Consumer<ClusterEvidence> progress)
            throws InterruptedException {
        var deadline = Deadline.in(limit);
        var known = roster;
        adopt(known);
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            // A cluster without a quorum takes seconds to fail the request for its members.
            votersFirst(_ -> true)
                    .limit(MOST_PEERS)
                    .forEach(reading -> threads.execute(() -> readPort(reading)));
            var work = threads.submit(() -> gather(known));
            while (!deadline.passed() && !hasEnded(work)) {
                news().ifPresent(progress);
            }
        } finally {
            threads.shutdownNow();
        }
        return finish();
    }

    private static boolean hasEnded(Future<?> work) throws InterruptedException {
        try {
            work.get(REPORT_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException running) {
            return false;
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failed.getCause());
        }
    }

    private void gather(Roster known) {
        try {
            var listed = askAll(known);
            long voters = listed.members().stream().filter(DatabaseMember::isVoter).count();
            // A leader goes on listing the members for a moment after it has lost its majority.
            if (listed.hasLeader()
                    && votersFirst(reading -> reading.isUp() && reading.member().isVoter()).count()
                            <= voters / 2) {
                askAll(
                        Roster.of(Roster.Source.COPY, listed.at(), listed.members())
                                .with(listed.shutdown()));
            }
            var hosts = hostsToRead();
            var peers = peers();
            ParallelReads.forEach(hosts, AT_ONCE, reading -> readHost(reading, peers));
        } catch (InterruptedException late) {
            Thread.currentThread().interrupt();
        }
    }

    private Roster askAll(Roster known) throws InterruptedException {
        var listed = source.roster(known);
        adopt(listed);
        ParallelReads.forEach(votersFirst(_ -> true).toList(), AT_ONCE, this::ask);
        return listed;
    }

    private void ask(MemberReading reading) {
        boolean counted =
                reading.stalled()
                        || reading.listed()
                                .filter(entry -> entry.condition() != MemberStatus.OFFLINE)
                                .isPresent();
        var relayed = counted ? source.relay(reading.member()) : PortReading.UNASKED;
        update(reading, before -> before.withRelayed(relayed));
        if (!reading.withRelayed(relayed).isUp()) {
            readPort(reading);
        }
    }

    private void readPort(MemberReading reading) {
        if (reading.port().state() == PortReading.State.UNASKED) {
            var port = source.port(reading.member());
            update(reading, before -> before.with(port));
        }
    }

    /// Returns the hosts that are likely to answer first, so that silent ones do not hold them up.
    private List<MemberReading> hostsToRead() {

        return Stream.of(
                        votersFirst(reading -> wanted.test(reading.name())),
                        votersFirst(MemberReading::isUp).limit(WITNESSES),
                        votersFirst(reading ->
                                        reading.isUp()
                                                && reading.listed()
                                                        .filter(ClusterMember::database)
                                                        .isPresent())
                                .limit(MOST_COPIES),
                        votersFirst(reading -> !reading.isUp() && reading.listens())
                                .limit(MOST_LISTENING),
                        votersFirst(reading -> !reading.listens())
                                .sorted(Comparator.comparing(reading -> !reading.responds())))
                .flatMap(group -> group)
                .distinct()
                .toList();
    }

    private List<HostAddress> peers() {
        return Stream.of(
                        votersFirst(MemberReading::isUp).limit(WITNESSES),
                        votersFirst(reading -> wanted.test(reading.name())),
                        votersFirst(reading -> !reading.isUp() && reading.responds()),
                        votersFirst(reading -> !reading.responds()))
                .flatMap(group -> group.limit(MOST_PEERS))
                .flatMap(reading -> reading.address().stream())
                .distinct()
                .toList();
    }

    private void readHost(MemberReading reading, List<HostAddress> peers) {
        var others =
                peers.stream()
                        .filter(peer -> !reading.address().equals(Optional.of(peer)))
                        .toList();
        var host = source.host(reading.member(), others);
        update(reading, before -> before.with(host).completed());
        if (reading.isUp()) {
            readPort(reading);
        }
    }

    private synchronized Stream<MemberReading> votersFirst(Predicate<MemberReading> filter) {
        return List.copyOf(readings.values()).stream()
                .filter(filter)
                .sorted(Comparator.comparing(reading -> !reading.member().isVoter()));
    }

    /// Replaces the members, and keeps what their addresses have shown.
    private synchronized void adopt(Roster newer) {
        var ports = new HashMap<String, PortReading>();
        readings.forEach((url, reading) -> ports.put(url, reading.port()));
        readings.clear();
        for (var member : newer.members()) {
            readings.put(
                    member.url(),
                    MemberReading.unasked(member, newer)
                            .with(ports.getOrDefault(member.url(), PortReading.UNASKED)));
        }
        roster = newer;
        changed = true;
    }

    /// Ignores the result of an interrupted request, which reads like a failure of the member.
    private synchronized void update(MemberReading reading, UnaryOperator<MemberReading> change) {
        if (!Thread.currentThread().isInterrupted()) {
            readings.computeIfPresent(reading.member().url(), (_, before) -> change.apply(before));
            changed = true;
        }
    }

    private synchronized Optional<ClusterEvidence> news() {
        boolean due = changed;
        changed = false;
        return due ? Optional.of(evidence()) : Optional.empty();
    }

    private synchronized ClusterEvidence finish() {
        readings.replaceAll((_, reading) -> reading.completed());
        return evidence();
    }

    private ClusterEvidence evidence() {
        return new ClusterEvidence(
                roster, List.copyOf(readings.values()), source.pin(), time.instant());
    }
}
