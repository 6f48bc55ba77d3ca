package dev.pileus.model.rolling;

import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.CloudException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.hosts.services.ManagedCephService;
import dev.pileus.model.rolling.plan.Gates;
import dev.pileus.model.rolling.plan.TurnOrder;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.text.NoticeWords;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks with the Pileus-managed Ceph cluster that members may go down, and keeps Ceph's `noout`
/// flag set for them meanwhile. A flag is saved in `RunState#noout` before it is set; a flag that
/// the administrator has set is left alone.
record CephGates(RunContext context) {
    private static final Logger LOG = LoggerFactory.getLogger(CephGates.class);

    /// Adds the precondition that Ceph can do without these members. The administrator cannot
    /// override it.
    Gates mayStop(Gates gates, List<String> turn) {
        var image = gates.survey().image();
        var marked = TurnOrder.withManagedCeph(image, turn);
        if (marked.isEmpty() || !gates.isReadable()) {
            return gates;
        }
        var unproven =
                TurnOrder.withManagedCeph(image, TurnOrder.unproven(context.run().members()));
        var down = Stream.concat(marked.stream(), unproven.stream()).distinct().toList();
        status(gates).ifPresent(status -> gates.add(stopGate(image, status, down)));
        return gates;
    }

    private Gate stopGate(ClusterImage image, CephStatus status, List<String> down) {
        var answer =
                ManagedCephService.ask(image, down, context.cluster().cephServices(), _ -> status);
        return new Gate(
                Gate.Kind.CEPH,
                answer.isYes()
                        ? Gate.State.PASSED
                        : answer.isNo() ? Gate.State.OPEN : Gate.State.UNKNOWN,
                answer.ground());
    }

    /// Sets Ceph's `noout` flag for the members if all preconditions hold. A failure to set it is
    /// added as an unmet precondition.
    Gates setNoout(Gates gates, List<String> members) {
        if (!gates.allPassed()
                || !(gates.survey().ceph() instanceof CephSurvey.Answered(var status, _))) {
            return gates;
        }
        var image = gates.survey().image();
        for (var name : TurnOrder.withManagedCeph(image, members)) {
            if (status.member(name).filter(one -> one.osds() > 0 && !one.noout()).isPresent()) {
                context.journal().save(draft -> draft.noout(name, true));
                try {
                    change(image, name, true);
                } catch (CloudException e) {
                    var why = NoticeWords.of(e.notice());
                    gates.add(
                            Gate.unknown(
                                    Gate.Kind.CEPH,
                                    Phrase.of("rollingrun.gate.ceph.notSet", name, why)));
                }
            }
        }
        return gates;
    }

    /// Adds the precondition that the Ceph daemons of the maintained members are back, and clears
    /// `noout` once they are.
    Gates settled(Gates gates, List<String> turn) {
        var image = gates.survey().image();
        var marked = TurnOrder.withManagedCeph(image, turn);
        if (!marked.isEmpty() && gates.isReadable()) {
            status(gates).ifPresent(status -> daemonsBack(gates, status, marked));
        }
        return gates;
    }

    private void daemonsBack(Gates gates, CephStatus status, List<String> members) {
        var away =
                members.stream()
                        .filter(name -> status.member(name).filter(CephGates::isAway).isPresent())
                        .toList();
        var keys = away.stream().map(name -> "ceph away " + name).toList();
        if (!keys.stream().allMatch(gates.baseline()::accepts)) {
            gates.add(
                    Gate.open(
                            Gate.Kind.CEPH, Phrase.of("rollingrun.gate.ceph.away", Names.of(away))),
                    keys);
            return;
        }
        if (away.isEmpty()) {
            gates.add(
                    Gate.passed(
                            Gate.Kind.CEPH,
                            Phrase.of("rollingrun.gate.ceph.back", Names.of(members))));
        }
        clearNoout(gates.survey().image());
        var left = context.run().noout().stream().filter(members::contains).toList();
        var key = "noout " + left;
        if (!left.isEmpty() && !gates.baseline().accepts(key)) {
            gates.add(
                    Gate.open(
                            Gate.Kind.CEPH,
                            Phrase.of("rollingrun.gate.ceph.notCleared", Names.of(left))),
                    Set.of(key));
        }
    }

    private static boolean isAway(CephStatus.Member member) {
        return member.osdsUp() < member.osds() || (member.monitor() && !member.inQuorum());
    }

    /// Clears the `noout` flags that the run has set. Stops at the first failure; the remaining
    /// flags stay in `RunState#noout`.
    void clearNoout(ClusterImage image) {
        for (var name : context.run().noout()) {
            try {
                change(image, name, false);
            } catch (CloudException | RefusedException e) {
                LOG.warn("Cannot clear noout for {}: {}", name, e.getMessage());
                return;
            }
            context.journal().save(draft -> draft.noout(name, false));
        }
    }

    /// Returns Ceph's status; if it could not be read, adds an unmet precondition and returns
    /// empty.
    private static Optional<CephStatus> status(Gates gates) {
        switch (gates.survey().ceph()) {
            case CephSurvey.Answered(var status, _) -> {
                return Optional.of(status);
            }
            case CephSurvey.Failed(var why) -> gates.add(unasked(NoticeWords.of(why)));
            case CephSurvey.Unasked() -> gates.add(unasked(Phrase.verbatim("")));
        }
        return Optional.empty();
    }

    private static Gate unasked(Phrase why) {
        return Gate.unknown(Gate.Kind.CEPH, Phrase.of("rollingrun.gate.ceph.unasked", why));
    }

    private void change(ClusterImage image, String member, boolean noout) {
        context.cluster()
                .guarded(
                        context.production(),
                        () ->
                                ManagedCephService.call(
                                        image,
                                        context.cluster().cephServices(),
                                        ceph -> {
                                            ceph.setNoout(member, noout);
                                            return noout;
                                        }));
    }
}
