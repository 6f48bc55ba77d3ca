package dev.pileus.model.shutdown;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.StatusCode;
import dev.pileus.base.Retry;
import dev.pileus.client.Timeouts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.instances.mover.InstanceWork;
import dev.pileus.model.members.maintenance.DisplacedInstances;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds out which members answer, and takes them into maintenance and out of it. A member in
/// maintenance starts no instance when it boots, and is not healed. Methods throw as a task does.
record MemberStates(StepContext context) {
    private static final Timeouts BRIEF =
            new Timeouts(Duration.ofSeconds(3), Duration.ofSeconds(10), Duration.ofSeconds(15));

    /// The server first waits for the operations on the member's instances.
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private static final Retry SETTLING =
            Retry.every(Duration.ofSeconds(1)).within(Duration.ofMinutes(2));

    /// Asks each member, since the status Evacuated hides that one is offline.
    List<ClusterMember> answering() {
        var server = context.server().within(BRIEF);
        return Reads.each(
                context.server().members().list(),
                member ->
                        Stream.of(member)
                                .filter(one -> one.condition() != MemberStatus.OFFLINE)
                                .filter(one ->
                                        Reads.attempt(() -> server.server().get(one.serverName()))
                                                .isPresent()));
    }

    List<String> answeringNames() {
        return answering().stream().map(ClusterMember::serverName).toList();
    }

    /// Adds members to a record, before any of them goes into maintenance. One that is there
    /// already stays there after the startup.
    static ShutdownRecord noting(ShutdownRecord before, List<ClusterMember> answering) {
        var hosts = new TreeMap<String, ShutdownRecord.Host>();
        if (before.holds()) {
            before.hosts().forEach(host -> hosts.put(host.name(), host));
        }
        answering.forEach(one -> hosts.put(one.serverName(), ShutdownRecord.Host.of(one)));
        var serving =
                answering.stream()
                        .filter(one -> !one.condition().inMaintenance())
                        .map(ClusterMember::serverName)
                        .toList();
        return before.withHosts(List.copyOf(hosts.values()))
                .withMembers(Lists.plus(before.members(), serving));
    }

    /// Lists the instances; those of a silent member have the status Error.
    List<Instance> instances() {
        return context.server()
                .within(Timeouts.DEFAULT.patient(Duration.ofMinutes(2)))
                .instances()
                .list();
    }

    /// Returns a batch for changing the states of members.
    static Batch batch(StepContext context, int members) {
        return Capabilities.of(context.server().server().get()).cluster().maintainsMembersAtOnce()
                ? new Batch(context, members)
                : new Batch(context, members, 1);
    }

    /// Reads back whether members are in maintenance, as they should or should not be.
    ResultFinding check(List<String> members, boolean inMaintenance) {
        var wanted = Set.copyOf(members);
        var wrong =
                context.server().members().list().stream()
                        .filter(one ->
                                wanted.contains(one.serverName())
                                        && one.condition().inMaintenance() != inMaintenance)
                        .map(ClusterMember::serverName)
                        .toList();
        var key = inMaintenance ? "shutdown.failed.rest" : "shutdown.failed.wake";
        return wrong.isEmpty()
                ? ResultFinding.holds()
                : ResultFinding.differs(
                        Phrase.of(key, Lists.named(wrong), wrong.size()), Phrase.verbatim(""));
    }

    void evacuate(String member, Capabilities capabilities) {
        if (settled(member) != MemberStatus.EVACUATED) {
            var calls = context.server().members();
            var mode = EvacuationMode.STOP.word();
            context.finish(
                    capabilities.cluster().promotesEvacuated()
                            ? calls.evacuate(member, mode)
                            : calls.evacuateByForce(member, mode),
                    LIMIT);
        }
    }

    /// Restores a member, which starts its networks. The server is kept from moving instances back,
    /// and from starting those that ran at some earlier reboot of the host.
    void restore(String member, List<Instance> instances) {
        if (settled(member).inMaintenance()) {
            Origins.away(instances, member).stream()
                    .filter(Origins::isKnownToServer)
                    .forEach(one ->
                            DisplacedInstances.withholdFromServer(context, InstanceKey.of(one)));
            instances.stream()
                    .filter(one ->
                            one.location().equals(member) && one.statusCode() == StatusCode.STOPPED)
                    .filter(one -> one.volatileKey(Instance.LAST_POWER).equals("RUNNING"))
                    .forEach(one ->
                            new InstanceWork(context)
                                    .set(
                                            InstanceKey.of(one),
                                            _ -> Map.of(Instance.LAST_POWER, "STOPPED")));
            context.finish(context.server().members().restore(member, ""), LIMIT);
        }
    }

    /// Waits for an operation that a killed console may have left running.
    private MemberStatus settled(String member) {
        return SETTLING.poll(
                () -> context.server().members().get(member).value().condition(),
                status ->
                        status == MemberStatus.EVACUATED
                                || !status.inMaintenance()
                                || context.isStopped());
    }
}
