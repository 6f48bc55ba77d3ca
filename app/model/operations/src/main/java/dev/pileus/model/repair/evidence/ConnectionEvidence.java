package dev.pileus.model.repair.evidence;

import dev.pileus.api.Certificate;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Project;
import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.client.HostAddress;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.cluster.state.HeartbeatStall;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.history.HistoryFolder;
import dev.pileus.model.history.timeline.PastMoment;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.Hosts;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.RaftMembers;
import dev.pileus.model.repair.evidence.Roster.Source;
import dev.pileus.model.shutdown.ShutdownNote;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the evidence of one diagnosis through a connection, whether or not a server has answered
/// it.
public final class ConnectionEvidence implements EvidenceSource {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionEvidence.class);

    /// The most members that are asked for the member list, the voters first.
    private static final int MOST_LISTS = 9;

    private final ClusterConnection connection;
    private final HostReader hosts;
    private final HistoryFolder history;
    private final ShutdownNote note;
    private final InstantSource time;
    private final MemberPorts ports;
    private volatile Endpoint entry;
    private volatile boolean stalled;

    /// Why a server that works has not listed its members.
    private volatile @Nullable Phrase refusal;

    /// Creates the source.
    ///
    /// @param directory the console's configuration directory
    public ConnectionEvidence(
            ClusterConnection connection, Hosts hosts, Path directory, InstantSource time) {
        this.connection = connection;
        this.hosts = new HostReader(hosts);
        history = new HistoryFolder(directory);
        note = ShutdownNote.in(directory, connection.lastCluster());
        this.time = time;
        ports = new MemberPorts(connection.api());
        entry = connection.api().firstEndpoint();
    }

    @Override
    public Roster remembered() {
        var shutdown = note.read();
        return shutdown.map(ConnectionEvidence::noted).orElseGet(this::recorded).with(shutdown);
    }

    private static Roster noted(ShutdownRecord shutdown) {
        var members =
                shutdown.hosts().stream()
                        .map(host ->
                                new DatabaseMember(
                                        host.name(),
                                        host.url(),
                                        host.voter() ? "voter" : "",
                                        Optional.empty()))
                        .toList();
        return Roster.of(Source.HISTORY, shutdown.work().since(), members);
    }

    private Roster recorded() {
        return history.find(connection.lastCluster())
                .flatMap(store -> LastMap.of(store, time))
                .map(ConnectionEvidence::mapped)
                .filter(roster -> !roster.members().isEmpty())
                .orElseGet(() ->
                        Roster.of(
                                Source.ADDRESSES,
                                time.instant(),
                                addresses().stream()
                                        .map(address ->
                                                new DatabaseMember(
                                                        address.toString(),
                                                        "https://" + address,
                                                        "",
                                                        Optional.empty()))
                                        .toList()));
    }

    private static Roster mapped(PastMoment.Recorded map) {
        var members =
                map.state().members().stream().map(member -> member.image().member()).toList();
        return Roster.of(Source.HISTORY, map.at(), Roster.entries(members));
    }

    private List<HostAddress> addresses() {
        return connection.api().endpoints().stream()
                .flatMap(endpoint ->
                        endpoint instanceof Endpoint.Https https
                                ? Stream.of(https.address())
                                : Stream.empty())
                .toList();
    }

    @Override
    public Roster roster(Roster known) {
        var leaderless = new ConcurrentLinkedQueue<Map.Entry<Endpoint, List<ClusterMember>>>();
        var calls =
                entries(known).stream()
                        .<Callable<Map.Entry<Endpoint, List<ClusterMember>>>>map(endpoint ->
                                () -> Map.entry(endpoint, listWithLeader(endpoint, leaderless)))
                        .toList();
        // A member that is cut off also lists all as offline, so any other list comes first. A copy
        // is known only once most voters have failed to answer, which rules a stall out.
        var working =
                first(calls)
                        .or(() ->
                                leaderless.stream()
                                        .filter(list -> HeartbeatStall.shownBy(list.getValue()))
                                        .filter(_ -> known.source() != Source.COPY)
                                        .findFirst());
        stalled = working.filter(list -> HeartbeatStall.shownBy(list.getValue())).isPresent();
        if (working.isPresent()) {
            entry = working.get().getKey();
            var trusted = trusted();
            var fingerprints =
                    trusted.stream().map(Certificate::fingerprint).collect(Collectors.toSet());
            return Roster.ofCluster(working.get().getValue(), fingerprints, time.instant())
                    .with(shutdown())
                    .with(reports(trusted));
        }
        if (refusal != null) {
            throw new StepPlan.FailedException(refusal);
        }
        return leaderless.stream()
                .findFirst()
                .map(list -> Roster.entries(list.getValue()))
                .or(() -> fromDisks(known))
                .map(members ->
                        Roster.of(Source.COPY, time.instant(), members).with(known.shutdown()))
                .orElse(known);
    }

    /// Reads the cluster's record, so that a note does not outlive another console's startup.
    private Optional<ShutdownRecord> shutdown() {
        Reads.attempt(() -> ports.at(entry).profiles().list(Project.DEFAULT))
                .ifPresent(profiles -> note.keep(WorkRecords.among(profiles).shutdown()));
        return note.read();
    }

    private Roster.Reports reports(List<Certificate> trusted) {
        var server = ports.at(entry);
        return new Roster.Reports(
                Reads.attempt(server.warnings()::list).orElse(List.of()).stream()
                        .filter(Availability::isReportedBy)
                        .toList(),
                trusted.stream()
                        .collect(
                                Collectors.toMap(
                                        Certificate::name,
                                        Certificate::fingerprint,
                                        (first, _) -> first)),
                Reads.attempt(() -> Capabilities.of(server.server().get()).runsOnIncusOs())
                        .orElse(false));
    }

    private List<Endpoint> entries(Roster known) {
        if (ports.isSocket()) {
            return List.of(entry);
        }
        var members =
                known.members().stream()
                        .sorted(Comparator.comparing(member -> !member.isVoter()))
                        .map(DatabaseMember::url)
                        .filter(url -> HostAddress.tryParse(url).isPresent())
                        .map(Endpoint::parse);
        return Stream.of(Stream.of(entry), members, connection.api().endpoints().stream())
                .<Endpoint>flatMap(endpoints -> endpoints)
                .distinct()
                .limit(MOST_LISTS)
                .toList();
    }

    /// Throws if the member knows no leader. Incus and LXD then fail the request, and our engine
    /// lists what it last knew.
    private List<ClusterMember> listWithLeader(
            Endpoint endpoint, Collection<Map.Entry<Endpoint, List<ClusterMember>>> leaderless) {
        var members = list(endpoint);
        if (members.stream()
                .noneMatch(member ->
                        member.isLeader() && member.condition() != MemberStatus.OFFLINE)) {
            leaderless.add(Map.entry(endpoint, members));
            throw new IllegalStateException(endpoint + " knows no leader");
        }
        return members;
    }

    private List<ClusterMember> list(Endpoint endpoint) {
        try {
            return ports.at(endpoint).members().list();
        } catch (ClientException failed) {
            var trouble = Trouble.of(failed);
            if (trouble.isDenial()
                    || (trouble instanceof Trouble.UnknownCertificate
                            && pin().isEmpty()
                            && addresses().size() == 1)) {
                refusal =
                        new Phrase.Told(messages ->
                                new OpeningTexts(messages)
                                        .of(connection.connection().name(), trouble));
            } else if (failed.isNotClustered()) {
                refusal = Phrase.of("diagnosis.cli.standalone");
            }
            throw failed;
        }
    }

    private List<Certificate> trusted() {
        try {
            return ports.at(entry).certificates().list().stream()
                    .filter(certificate -> certificate.type().equals("server"))
                    .toList();
        } catch (ClientException unread) {
            LOG.debug("Cannot read the trust store: {}", unread.getMessage());
            return List.of();
        }
    }

    /// Reads the names and roles from a host, if nothing but addresses is known.
    private Optional<List<DatabaseMember>> fromDisks(Roster known) {
        if (known.source() != Source.ADDRESSES) {
            return Optional.empty();
        }
        return first(
                        known.members().stream()
                                .limit(MOST_LISTS)
                                .<Callable<List<DatabaseMember>>>map(
                                        member -> () -> fromDisk(member))
                                .toList())
                .filter(members -> !members.isEmpty());
    }

    private List<DatabaseMember> fromDisk(DatabaseMember member) {
        // The connection may know the member by another name or address than the cluster does.
        if (!(hosts.readUnidentified(member, List.of()) instanceof HostState state)
                || state.mayMigrate()) {
            throw new IllegalStateException("Cannot safely read the members on " + member.name());
        }
        var show = AdminCommands.usual(state.product()).in(state.directory()).show();
        if (!(hosts.run(member, show, "") instanceof HostReply.Succeeded(var output))) {
            throw new IllegalStateException("Cannot list the members on " + member.name());
        }
        return RaftMembers.parse(output).holders().stream().map(DatabaseMember::of).toList();
    }

    /// Makes all calls at once, and returns the result of the first that succeeds.
    private static <T> Optional<T> first(List<Callable<T>> calls) {
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            return calls.isEmpty() ? Optional.empty() : Optional.of(threads.invokeAny(calls));
        } catch (ExecutionException none) {
            LOG.debug("No member has listed the members: {}", none.getMessage());
            return Optional.empty();
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            threads.shutdownNow();
        }
    }

    @Override
    public PortReading relay(DatabaseMember member) {
        var relayed = ports.relay(entry, member.name());
        if (!stalled || !ports.isSocket() || relayed.state() == PortReading.State.SERVES) {
            return relayed;
        }
        // Nothing is forwarded now, and a socket gives no certificate, so a handshake has to do.
        var port = port(member);
        return port.state() == PortReading.State.ANSWERS
                ? new PortReading(PortReading.State.SERVES, port.certificate(), "")
                : relayed;
    }

    @Override
    public PortReading port(DatabaseMember member) {
        return ports.read(member.url(), addresses());
    }

    @Override
    public HostReading host(DatabaseMember member, List<HostAddress> peers) {
        return hosts.read(member, peers);
    }

    @Override
    public Optional<Fingerprint> pin() {
        return connection.current().pin();
    }
}
