package dev.pileus.model.shutdown;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.base.Retry;
import dev.pileus.client.Timeouts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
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
import java.util.Optional;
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
    /// Leaves the order with systemd, so that it is confirmed, and outlives the login and a bastion
    /// that is among the hosts. The last daemons of Incus and LXD retry their database for minutes
    /// once the quorum is gone. They have nothing left to stop or to save, so they are killed.
    private static final String ORDER =
            "sync && systemd-run -p DefaultDependencies=no sh -c"
                    + " 'sleep 3; systemctl poweroff && sleep 15 && pkill -KILL -x \"incusd|lxd\"'";

    private static final Timeouts PROBE =
            new Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(2), Duration.ofSeconds(4));
    private static final int PROBES_AT_ONCE = 128;
    private static final Retry WAITING =
            Retry.every(Duration.ofSeconds(1)).within(Duration.ofMinutes(10));

    /// What a host needs after its network is down, to unmount its disks.
    private static final Duration AFTERGLOW = Duration.ofSeconds(10);

    @Override
    public void run(StepContext context) {
        var _ = doubts(context);
    }

    /// Does the work, and returns why the power must not be cut yet; empty if it may.
    Optional<Remark> doubts(StepContext context) {
        var ledger = site.ledger(context);
        var answering = new MemberStates(context).answering();
        var hosts = ledger.change(before -> MemberStates.noting(before, answering)).hosts();
        requireRest(context, answering);
        var entry = context.server().server().get().environment().serverName();
        var all =
                context.server().members().list().stream().map(ClusterMember::serverName).toList();
        var unknown = Lists.minus(all, names(hosts));

        var responding = responding(hosts);
        var answers = answering.stream().map(ClusterMember::serverName).collect(Collectors.toSet());
        var on =
                hosts.stream()
                        .filter(one -> answers.contains(one.name()) || responding.contains(one))
                        .toList();
        var last =
                on.stream()
                        .filter(one -> one.voter() || one.name().equals(entry) || site.isOwn(one))
                        .toList();
        var first = on.stream().filter(one -> !last.contains(one)).toList();

        var firstLeft = switchOff(context.part(0, 0.5), first);
        ledger.change(before -> before.at(ShutdownRecord.Stage.OFF));
        var lastLeft = firstLeft.isEmpty() ? switchOff(context.part(0.5, 1), last) : last;
        if (!lastLeft.isEmpty()) {
            return Optional.of(instructions(firstLeft, lastLeft));
        }
        Retry.pause(AFTERGLOW);
        awaitSilence(context.withShare(_ -> {}), hosts);
        var unseen =
                responding.isEmpty()
                        ? hosts
                        : on.stream().filter(one -> !responding.contains(one)).toList();
        var doubtful =
                Lists.plus(
                        unknown,
                        Lists.plus(
                                names(unseen),
                                names(probe(hosts, result -> result != PortProbe.Result.SILENT))));
        return Optional.of(
                        Remark.caution("shutdown.unproven", Lists.named(doubtful), doubtful.size()))
                .filter(_ -> !doubtful.isEmpty());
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

    /// Powers off the hosts that it reaches, and returns the others. Identifies all before it
    /// orders any, so that a wrong destination leaves the quorum for another attempt.
    private List<Host> switchOff(StepContext context, List<Host> wave) {
        var reached =
                wave.stream().filter(one -> site.hasSsh(one.name()) && !site.isOwn(one)).toList();
        var hosts = site.hosts();
        var batch = new Batch(context.part(0, 0.2), 2 * reached.size());
        batch.run(reached, Host::name, one -> require(hosts.identify(target(one))));
        batch.require("shutdown.failed.off");
        batch.run(reached, Host::name, one -> require(hosts.run(target(one), ORDER)));
        batch.require("shutdown.failed.off");
        awaitSilence(context.part(0.2, 1), reached);
        return wave.stream().filter(one -> !reached.contains(one)).toList();
    }

    private static HostTarget target(Host host) {
        return new HostTarget(host.name(), host.url());
    }

    private static void require(HostReply reply) {
        if (reply instanceof HostReply.Failure failure) {
            throw new FailedException(failure.reason());
        }
    }

    private void awaitSilence(StepContext context, List<Host> hosts) {
        var on = new ArrayList<>(hosts);
        WAITING.until(() -> {
            on.retainAll(responding(on));
            context.share().accept(1 - (double) on.size() / Math.max(1, hosts.size()));
            return on.isEmpty();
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

    private static Remark instructions(List<Host> first, List<Host> last) {
        var order =
                first.isEmpty()
                        ? Phrase.of("shutdown.byHand", ORDER, String.join(", ", names(last)))
                        : Phrase.of(
                                "shutdown.byHand.inOrder",
                                ORDER,
                                String.join(", ", names(first)),
                                String.join(", ", names(last)));
        var on = Lists.plus(names(first), names(last));
        return new Remark(
                Tone.CAUTION, Phrase.of("shutdown.stillOn", Lists.named(on), on.size()), order);
    }

    private static List<String> names(List<Host> hosts) {
        return hosts.stream().map(Host::name).toList();
    }
}
