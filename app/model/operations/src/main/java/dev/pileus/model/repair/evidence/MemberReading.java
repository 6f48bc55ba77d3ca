package dev.pileus.model.repair.evidence;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.client.HostAddress;
import dev.pileus.model.hosts.Dial;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.text.Phrase;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// All that was read about one member.
///
/// @param listed its entry in the list of a cluster that works
/// @param stalled whether the leader records no heartbeats, so that the listed status proves
///   nothing
/// @param relayed its answer to a request that the cluster has forwarded
/// @param complete whether no more is going to be read
public record MemberReading(
        DatabaseMember member,
        Optional<ClusterMember> listed,
        boolean stalled,
        PortReading relayed,
        PortReading port,
        HostReading host,
        boolean complete) {
    public static MemberReading unasked(DatabaseMember member, Roster roster) {
        return new MemberReading(
                member,
                Optional.ofNullable(roster.listed().get(member.name())),
                roster.isStalled(),
                PortReading.UNASKED,
                PortReading.UNASKED,
                HostReading.UNASKED,
                false);
    }

    public MemberReading withRelayed(PortReading other) {
        return new MemberReading(member, listed, stalled, other, port, host, complete);
    }

    public MemberReading with(PortReading other) {
        return new MemberReading(member, listed, stalled, relayed, other, host, complete);
    }

    public MemberReading with(HostReading other) {
        return new MemberReading(member, listed, stalled, relayed, port, other, complete);
    }

    public MemberReading completed() {
        return new MemberReading(member, listed, stalled, relayed, port, host, true);
    }

    public String name() {
        return member.name();
    }

    public Optional<HostAddress> address() {
        return HostAddress.tryParse(member.url());
    }

    public Optional<HostState> state() {
        return host instanceof HostState state ? Optional.of(state) : Optional.empty();
    }

    /// Returns why the host was not read, if that has this kind of reason.
    public Optional<Phrase> unread(HostReading.Reach reach) {
        return host instanceof HostReading.Unread unread && unread.reach() == reach
                ? Optional.of(unread.reason())
                : Optional.empty();
    }

    /// Returns how a connection from this member's host to another member has ended, if it was
    /// tried.
    public Optional<Dial> dial(MemberReading other) {
        return state().flatMap(state -> other.address().flatMap(state::dial));
    }

    /// Returns a matching line with which the daemon has exited, or keeps exiting.
    public Optional<DaemonLog.Entry> fatal(Pattern pattern) {
        if (isUp() || !(host instanceof HostState state)) {
            return Optional.empty();
        }
        return state.isStopped()
                ? state.log().closing(pattern)
                : state.unit()
                        .filter(DaemonUnit::followsFailure)
                        .flatMap(_ -> state.log().recent(pattern));
    }

    /// Returns whether a working cluster counts the member, and a request has just reached it. The
    /// status alone lags behind a failure, and that of an evacuated member never shows one.
    public boolean isUp() {
        if (stalled) {
            return version().isPresent();
        }
        var answer = relayed.state() == PortReading.State.UNASKED ? port : relayed;
        return answer.state() == PortReading.State.SERVES
                && listed.filter(entry -> entry.condition() != MemberStatus.OFFLINE).isPresent();
    }

    /// Returns whether the member's own daemon is known to accept connections.
    public boolean listens() {
        return isUp() || state().map(this::listensOn).orElse(port.answers());
    }

    private boolean listensOn(HostState state) {
        var listeners = address().map(state::listenersAt).orElse(List.of());
        return state.pid()
                .filter(pid ->
                        listeners.isEmpty()
                                ? port.answers()
                                : listeners.stream().anyMatch(listener -> listener.pid() == pid))
                .isPresent();
    }

    /// Returns whether the member's host has shown any sign of life.
    public boolean responds() {
        return isUp()
                || port.responds()
                || !(host instanceof HostReading.Unread unread)
                || unread.responds();
    }

    /// Returns the cluster certificate that the daemon presents, or else the one that it would
    /// start with.
    public Optional<X509Certificate> certificate() {
        return port.certificate()
                .filter(_ -> listens())
                .or(relayed::certificate)
                .or(() -> state().flatMap(HostState::clusterCertificate));
    }

    /// Returns the server's product and version, if it has told them.
    public Optional<String> version() {
        return Stream.of(relayed, port)
                .filter(answer -> answer.state() == PortReading.State.SERVES)
                .map(PortReading::words)
                .findFirst();
    }
}
