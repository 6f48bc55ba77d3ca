package dev.pileus.model.rolling;

import dev.pileus.model.forecast.ServiceDoubts;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.hosts.services.HostInquiry;
import dev.pileus.model.hosts.services.HostService;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.hosts.services.ServiceAnswer;
import dev.pileus.model.rolling.plan.Gates;
import dev.pileus.model.rolling.plan.TurnOrder;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.text.Phrase;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Checks with every [HostService] that the members of a turn may go down, and that it has
/// recovered afterwards. A no cannot be overruled; the administrator can accept an unknown answer
/// or an interruption, for one turn.
record HostServiceGate(RunContext context) {
    /// Adds its preconditions once all others hold, so that the answers are recent. Blocks.
    Gates mayStop(Gates gates, List<String> turn) {
        var away = new TreeSet<>(TurnOrder.unproven(context.run().members()));
        away.addAll(turn);
        var questions = new LinkedHashMap<String, Phrase>();
        answers(gates, turn, away)
                .forEach((service, answer) -> {
                    switch (answer.state()) {
                        case YES -> gates.add(Gate.passed(kind(service), answer.ground()));
                        case NO -> gates.add(Gate.open(kind(service), answer.ground()));
                        case UNKNOWN, INTERRUPTS ->
                                questions.put(key(service, answer, turn), answer.ground());
                    }
                });
        questions.keySet().removeIf(gates.baseline()::accepts);
        if (gates.allPassed() && !questions.isEmpty()) {
            gates.ask(
                    Phrase.of(
                            "services.confirm",
                            Names.of(turn),
                            new Phrase.Joined(" ", List.copyOf(questions.values()))),
                    questions.keySet());
        }
        return gates;
    }

    /// Adds the precondition that each service that answered before the turn answers again, and
    /// reports nothing from which it has yet to recover. Blocks.
    void recovered(Gates gates, List<String> turn) {
        answers(gates, turn, turn)
                .forEach((service, answer) -> {
                    var open = new LinkedHashMap<String, Phrase>();
                    answer.faults().stream()
                            .filter(ServiceAnswer.Fault::awaited)
                            .forEach(fault ->
                                    open.put(
                                            service.id() + " " + fault.key() + " after " + turn,
                                            fault.text()));
                    if (answer.state() == ServiceAnswer.State.UNKNOWN) {
                        open.put(key(service, answer, turn), answer.ground());
                    }
                    open.keySet().removeIf(gates.baseline()::accepts);
                    if (!open.isEmpty()) {
                        gates.add(
                                Gate.open(
                                        kind(service),
                                        Phrase.of(
                                                "services.recovering",
                                                service.title(),
                                                new Phrase.Joined(
                                                        " ",
                                                        open.values().stream().limit(3).toList()))),
                                open.keySet());
                    }
                });
    }

    /// Asks all services but the Ceph that Pileus has set up, which [CephGates] asks.
    private Map<HostService, ServiceAnswer> answers(
            Gates gates, List<String> turn, Collection<String> away) {
        var image = gates.survey().image();
        var unread = ServiceDoubts.unread(image);
        if (gates.allPassed() && !unread.isEmpty()) {
            gates.add(Gate.unknown(Gate.Kind.CLUSTER, DoubtTexts.of(unread)));
        }
        if (!gates.allPassed()) {
            return Map.of();
        }
        var run = context.run();
        var waived =
                run.members().stream()
                        .filter(one ->
                                one.is(MemberRun.Step.CHECK, MemberRun.StepState.Status.SKIPPED))
                        .toList();
        var hosts =
                new HostInquiry(
                        context.jobs().hosts(run.request()),
                        image,
                        Names.ofMembers(waived),
                        context.cluster()::cephServices);
        var asked =
                image.withObservation(
                        hosts.ask(
                                turn,
                                service -> !service.equals(HostServices.MANAGED_CEPH),
                                context.time()));
        var answers =
                run.request().job().reboots()
                        ? HostServices.forReboot(asked, away)
                        : HostServices.without(asked, away);
        answers.remove(HostServices.MANAGED_CEPH);
        return answers;
    }

    private static String key(HostService service, ServiceAnswer answer, List<String> turn) {
        return service.id() + " " + answer.state() + " without " + turn;
    }

    private static Gate.Kind kind(HostService service) {
        return service.equals(HostServices.CEPH) ? Gate.Kind.CEPH : Gate.Kind.HEALTH;
    }
}
