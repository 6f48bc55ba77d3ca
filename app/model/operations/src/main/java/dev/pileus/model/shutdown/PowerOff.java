package dev.pileus.model.shutdown;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.client.Timeouts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.live.PortProbe;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.cluster.work.ShutdownRecord.Host;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.HostTarget;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// Powers the hosts off: first those without a vote, while there is a quorum, and then the voters
/// together, so that none of them can hand its vote on.
///
/// A host counts as off once its member's address, which has responded to this computer, stays
/// silent. systemd stops the daemon and the storage services before it takes the network down.
record PowerOff(Site site) implements Task {
    private static final Timeouts PROBE =
            new Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(2), Duration.ofSeconds(4));
    private static final int PROBES_AT_ONCE = 128;
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /// How long no other console may start the cluster after the last write.
    private static final Duration LAST_ORDERS = Duration.ofSeconds(90);

    /// What a host needs after its network is down, to unmount its disks.
    private static final Duration AFTERGLOW = Duration.ofSeconds(10);

    @Override
    public void run(StepContext context) {
        var _ = doubts(context);
    }

    /// Does the work, and returns why the power must not be cut yet; empty if it may.
    List<Remark> doubts(StepContext context) {
        var ledger = site.ledger(context);
        var answering = new MemberStates(context).answering();
        var hosts = ledger.change(before -> MemberStates.noting(before, answering)).hosts();
        requireRest(context, answering);
        var entry = context.server().server().get().environment().serverName();
        var all =
                context.server().members().list().stream().map(ClusterMember::serverName).toList();

        var responding = responding(hosts);
        var answers = answering.stream().map(ClusterMember::serverName).collect(Collectors.toSet());
        var on =
                hosts.stream()
                        .filter(one -> answers.contains(one.name()) || responding.contains(one))
                        .toList();
        var last =
                on.stream()
                        .filter(one ->
                                one.voter()
                                        || one.name().equals(entry)
                                        || site.isOwn(one)
                                        || site.isBastion(one))
                        .toList();
        var first = on.stream().filter(one -> !last.contains(one)).toList();

        var firstReached = identified(context.part(0, 0.1), first);
        switchOff(context.part(0.1, 0.5), firstReached);
        var firstLeft = Lists.minus(names(first), names(firstReached));
        var lastReached =
                firstLeft.isEmpty() ? identified(context.part(0.5, 0.6), last) : List.<Host>of();
        var seenOff = firstReached.stream().filter(responding::contains).toList();
        ledger.change(before -> ending(before, seenOff));
        switchOff(context.part(0.6, 1), lastReached);
        var lastLeft = Lists.minus(names(last), names(lastReached));

        var proven = hosts.stream().filter(one -> one.off() || responding.contains(one)).toList();
        var doubtful = Lists.minus(all, Lists.plus(names(proven), Lists.plus(firstLeft, lastLeft)));
        var doubts = new ArrayList<Remark>();
        if (lastLeft.isEmpty()) {
            awaitAfterglow(context.withShare(_ -> {}), hosts);
            doubtful =
                    Lists.plus(
                            doubtful,
                            names(probe(hosts, result -> result != PortProbe.Result.SILENT)));
        } else {
            doubts.add(instructions(firstLeft, lastLeft));
        }
        if (!doubtful.isEmpty()) {
            var unproven = Phrase.of("shutdown.unproven", Lists.named(doubtful), doubtful.size());
            boolean leftOut = !answers.containsAll(doubtful);
            doubts.add(
                    new Remark(
                            Tone.CAUTION,
                            unproven,
                            leftOut ? Phrase.of("shutdown.silent.detail") : Phrase.verbatim("")));
        }
        if (doubts.isEmpty()) {
            context.readBack().found(ResultFinding.holds());
        }
        return doubts;
    }

    /// Returns the last record that the cluster can store.
    private ShutdownRecord ending(ShutdownRecord before, List<Host> seenOff) {
        var hosts =
                before.hosts().stream().map(one -> seenOff.contains(one) ? one.switchedOff() : one);
        return before.withHosts(hosts.toList())
                .by(before.work().postponed(site.sources().clock().instant().plus(LAST_ORDERS)))
                .at(ShutdownRecord.Stage.OFF);
    }

    /// Refuses if anything has been started or restored since the earlier steps.
    private static void requireRest(StepContext context, List<ClusterMember> answering) {
        var awake =
                Lists.plus(
                        Lists.titles(InstanceStops.busy(context)),
                        answering.stream()
                                .filter(one -> one.condition() != MemberStatus.EVACUATED)
                                .map(ClusterMember::serverName)
                                .toList());
        if (!awake.isEmpty()) {
            throw new FailedException(Phrase.of("shutdown.restarted", Lists.named(awake)));
        }
    }

    /// Returns the hosts that the console can power off. It identifies all before it orders any, so
    /// that a wrong destination leaves the quorum for another attempt.
    private List<Host> identified(StepContext context, List<Host> wave) {
        var reached =
                wave.stream().filter(one -> site.hasSsh(one.name()) && !site.isOwn(one)).toList();
        var hosts = site.hosts();
        var batch = new Batch(context, reached.size());
        batch.run(reached, Host::name, one -> require(hosts.identify(target(one))));
        batch.require("shutdown.failed.off");
        return reached;
    }

    private void switchOff(StepContext context, List<Host> wave) {
        var hosts = site.hosts();
        var batch = new Batch(context.part(0, 0.2), wave.size());
        for (boolean bastions : List.of(false, true)) {
            var group = wave.stream().filter(one -> site.isBastion(one) == bastions).toList();
            batch.run(
                    group,
                    Host::name,
                    one -> require(hosts.run(target(one), ShutdownRequest.POWER_OFF)));
            batch.require("shutdown.failed.off");
        }
        awaitSilence(context.part(0.2, 1), wave, Deadline.in(LIMIT));
    }

    private static HostTarget target(Host host) {
        return new HostTarget(host.name(), host.url());
    }

    private static void require(HostReply reply) {
        if (reply instanceof HostReply.Failure failure) {
            throw new FailedException(failure.reason());
        }
    }

    /// Begins again if a host responds after all, since one probe may have been lost.
    private void awaitAfterglow(StepContext context, List<Host> hosts) {
        var end = Deadline.in(LIMIT);
        var on = List.<Host>of();
        do {
            awaitSilence(context, on, end);
            if (!Retry.pause(AFTERGLOW)) {
                throw new FailedException(Phrase.of("plan.stopped"));
            }
            on = responding(hosts);
        } while (!on.isEmpty());
    }

    private void awaitSilence(StepContext context, List<Host> hosts, Deadline end) {
        var on = new ArrayList<>(hosts);
        Retry.every(Duration.ofSeconds(1))
                .until(() -> {
                    on.retainAll(responding(on));
                    context.share().accept(1 - (double) on.size() / Math.max(1, hosts.size()));
                    return on.isEmpty() || end.passed();
                });
        if (!on.isEmpty()) {
            throw new FailedException(
                    Phrase.of("shutdown.stillOn", Lists.named(names(on)), on.size()),
                    Phrase.of("shutdown.stillOn.detail"));
        }
    }

    private List<Host> responding(List<Host> hosts) {
        var signsOfLife =
                Set.of(
                        PortProbe.Result.ANSWERS,
                        PortProbe.Result.ANSWERS_THROUGH_PROXY,
                        PortProbe.Result.REFUSES);
        return probe(hosts, signsOfLife::contains);
    }

    private List<Host> probe(List<Host> hosts, Predicate<PortProbe.Result> wanted) {
        var route = site.sources().connection().api().route();
        return hosts.stream()
                .gather(
                        Gatherers.mapConcurrent(
                                PROBES_AT_ONCE,
                                (Host one) ->
                                        Map.entry(
                                                one,
                                                PortProbe.of(route, one.url(), PROBE, List::of)
                                                        .result())))
                .filter(probed -> wanted.test(probed.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Remark instructions(List<String> first, List<String> last) {
        var order =
                first.isEmpty()
                        ? Phrase.of(
                                "shutdown.byHand",
                                ShutdownRequest.POWER_OFF,
                                String.join(", ", last))
                        : Phrase.of(
                                "shutdown.byHand.inOrder",
                                ShutdownRequest.POWER_OFF,
                                String.join(", ", first),
                                String.join(", ", last));
        var on = Lists.plus(first, last);
        return new Remark(
                Tone.CAUTION, Phrase.of("shutdown.stillOn", Lists.named(on), on.size()), order);
    }

    private static List<String> names(List<Host> hosts) {
        return hosts.stream().map(Host::name).toList();
    }
}
