package dev.pileus.model.cluster.work;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Json;
import dev.pileus.api.Profile;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/// That a cluster is switched off on purpose, and what its startup has to bring back. It is a
/// profile in the default project, so that any console can start the cluster.
///
/// @param work the job that has last worked on it
/// @param hosts the members that answered when the shutdown began
/// @param members those among them that it puts into maintenance, and that are not back yet
/// @param instances the titles of those that ran, and that have not been started again
/// @param ephemeral the titles of those that are persistent meanwhile, since a stop deletes them
/// @param noout what has got that flag from the shutdown, in the names of `CephFlags`
/// @param schedulers the earlier `scheduler.instance` of each member that has `manual` meanwhile
public record ShutdownRecord(
        int version,
        WorkRecord work,
        Stage stage,
        List<Host> hosts,
        List<String> members,
        List<String> instances,
        List<String> ephemeral,
        List<String> noout,
        Map<String, String> schedulers) {
    public static final String PROFILE = "pileus-shutdown";
    public static final String KEY = "user.pileus.shutdown.v1";
    public static final int VERSION = 1;

    private static final int NAMED = 20;

    public enum Stage {
        STOPPING,
        /// Only the voters may still run. The job cannot delete its own record after this, which
        /// counts as ended once `work` is overdue.
        OFF,
        /// A startup has begun, or has left something for a later one.
        STARTING
    }

    /// A member's host.
    ///
    /// @param off whether a shutdown has seen it go off
    public record Host(String name, String url, boolean voter, boolean off) {
        public static Host of(ClusterMember member) {
            return new Host(member.serverName(), member.url(), member.isVoter(), false);
        }

        public Host switchedOff() {
            return new Host(name, url, voter, true);
        }
    }

    public ShutdownRecord {
        Stream.of(work, stage).forEach(Objects::requireNonNull);
        hosts = List.copyOf(hosts);
        members = ordered(members);
        instances = ordered(instances);
        ephemeral = ordered(ephemeral);
        noout = ordered(noout);
        schedulers = Map.copyOf(schedulers);
    }

    private static List<String> ordered(List<String> names) {
        return names.stream().distinct().sorted().toList();
    }

    /// Returns the record of a shutdown that has noted nothing yet.
    public static ShutdownRecord of(WorkRecord work) {
        return new ShutdownRecord(
                VERSION,
                work,
                Stage.STOPPING,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Map.of());
    }

    /// Reads a profile; empty if it is another one, or unreadable.
    static Optional<ShutdownRecord> of(Profile profile) {
        try {
            return Optional.ofNullable(profile.config().get(KEY))
                    .filter(_ -> profile.name().equals(PROFILE))
                    .map(text -> Json.mapper().readValue(text, ShutdownRecord.class));
        } catch (JacksonException unreadable) {
            return Optional.empty();
        }
    }

    public Map<String, String> config() {
        return Map.of(KEY, Json.mapper().writeValueAsString(this));
    }

    /// Returns whether the cluster is meant to be down, so that other work is refused.
    public boolean holds() {
        return stage != Stage.STARTING;
    }

    public List<String> voters() {
        return hosts.stream().filter(Host::voter).map(Host::name).toList();
    }

    /// Returns a sentence such as "The cluster is shut down (ann@laptop, since 12:31)."
    public Phrase headline() {
        return Phrase.of("shutdown.state." + stage, work.attribution());
    }

    /// Names what has not come back.
    public Phrase remainder() {
        var names =
                Stream.of(
                                members,
                                instances,
                                noout.isEmpty() ? List.<String>of() : List.of("Ceph noout"))
                        .flatMap(List::stream)
                        .toList();
        return Phrase.of("shutdown.left", Phrase.firstOf(names, NAMED, ", "), names.size());
    }

    /// Returns the obstacle of any other work.
    public Remark refusal() {
        return new Remark(Tone.DANGER, headline(), Phrase.of("shutdown.state.advice"));
    }

    public ShutdownRecord by(WorkRecord job) {
        return new ShutdownRecord(
                version, job, stage, hosts, members, instances, ephemeral, noout, schedulers);
    }

    public ShutdownRecord at(Stage next) {
        return new ShutdownRecord(
                version, work, next, hosts, members, instances, ephemeral, noout, schedulers);
    }

    public ShutdownRecord withHosts(List<Host> all) {
        return new ShutdownRecord(
                version, work, stage, all, members, instances, ephemeral, noout, schedulers);
    }

    public ShutdownRecord withMembers(List<String> all) {
        return new ShutdownRecord(
                version, work, stage, hosts, all, instances, ephemeral, noout, schedulers);
    }

    public ShutdownRecord withInstances(List<String> all, List<String> allEphemeral) {
        return new ShutdownRecord(
                version, work, stage, hosts, members, all, allEphemeral, noout, schedulers);
    }

    public ShutdownRecord withNoout(List<String> all) {
        return new ShutdownRecord(
                version, work, stage, hosts, members, instances, ephemeral, all, schedulers);
    }

    public ShutdownRecord withSchedulers(Map<String, String> all) {
        return new ShutdownRecord(
                version, work, stage, hosts, members, instances, ephemeral, noout, all);
    }
}
