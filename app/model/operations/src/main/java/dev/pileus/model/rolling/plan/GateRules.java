package dev.pileus.model.rolling.plan;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.rolling.state.RunBaseline;
import dev.pileus.model.settings.certificates.AcmeStatus;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Evaluates the preconditions of each step of a rolling maintenance. No rule is evaluated on an
/// incompletely read cluster state.
public final class GateRules {
    /// How long a member is assumed to stay away at most.
    private static final Duration LONG_TURN = Duration.ofHours(2);

    private final Gates gates;
    private final RunSurvey survey;
    private final RunBaseline baseline;
    private final Set<String> unproven;

    /// Creates the rules that add their results to `gates`.
    ///
    /// @param members the run's members; one with an unproven reboot counts as down for the quorum,
    ///   since it may go down at any time
    public GateRules(Gates gates, List<MemberRun> members) {
        this.gates = gates;
        survey = gates.survey();
        baseline = gates.baseline();
        unproven = TurnOrder.unproven(members);
    }

    /// Checks the preconditions of the steps that take no member out of service, such as the
    /// backup.
    public Gates beforePreparation() {
        return ifReadable(() -> {
            if (survey.image().capabilities().runsOnIncusOs()) {
                RequestCheck.missingShell(gates.request(), survey.image().server().product())
                        .ifPresent(why -> gates.add(Gate.open(Gate.Kind.CLUSTER, why)));
            }
            quorum(List.of());
            if (gates.request().job().updates()) {
                allReady();
            } else {
                othersBack(List.of());
            }
            health();
        });
    }

    public Gates beforeUpdate() {
        beforePreparation();
        return ifReadable(() -> {
            idle(survey.tasks());
            noOtherWork();
        });
    }

    /// Checks that all members are online and healthy after an update. A member serves the API some
    /// time before the leader has heard from it.
    public Gates updated() {
        return ifReadable(() -> {
            othersBack(List.of());
            health();
        });
    }

    /// Checks the preconditions for members that are about to be evacuated, or to run a command
    /// without evacuation.
    public Gates beforeTurn(List<String> turn) {
        return ifReadable(() -> {
            answer(turn);
            noOtherWork();
            quorum(turn);
            othersBack(turn);
            noAcmeRenewal();
            var leaving =
                    turn.stream()
                            .filter(name -> survey.status(name) != MemberStatus.EVACUATED)
                            .toList();
            if (gates.request().job().evacuates() && !leaving.isEmpty()) {
                new CapacityRules(gates).evacuation(leaving, turn);
            }
            health(survey.errorsDuring(turn));
        });
    }

    /// Checks the preconditions immediately before a reboot or a host command.
    ///
    /// @param acting the members that are about to reboot or run the command
    /// @param turn all members that are being maintained together, including `acting`
    public Gates beforeAction(List<String> acting, List<String> turn) {
        return ifReadable(() -> {
            answer(acting);
            noOtherWork();
            if (gates.request().job().evacuates()) {
                acting.forEach(this::evacuated);
                idle(acting.stream().flatMap(name -> survey.operations(name).stream()).toList());
            }
            quorum(turn);
            othersBack(turn);
            health(survey.errorsDuring(turn));
        });
    }

    public Gates beforeRestore(String member) {
        return ifReadable(() -> {
            answer(List.of(member));
            noOtherWork();
            if (survey.status(member).inMaintenance()) {
                new CapacityRules(gates).restore(member);
            }
        });
    }

    /// Checks that the maintained members, their instances and the database voters are back, and
    /// that the cluster is healthy.
    public Gates settled(List<MemberRun> turn) {
        return ifReadable(() -> {
            answer(Names.ofMembers(turn));
            var settling = new SettleRules(gates);
            settling.instancesBack(turn);
            settling.votersBack();
            othersBack(List.of());
            health();
        });
    }

    private Gates ifReadable(Runnable rules) {
        if (gates.isReadable()) {
            rules.run();
        }
        return gates;
    }

    /// Waits for the jobs of other consoles, such as a backup, which the next step could break.
    private void noOtherWork() {
        for (var work : WorkRecords.in(survey.image())) {
            var text = work.refusal(survey.image().takenAt()).sentences();
            gates.add(Gate.open(Gate.Kind.CLUSTER, text));
        }
    }

    /// Asks before a member goes down while ACME may obtain a certificate. Waiting would not help,
    /// since the leader checks only daily.
    private void noAcmeRenewal() {
        var image = survey.image();
        if (gates.request().job().evacuates()
                && image.members().size() > 1
                && image.capabilities().access().acmeMayCrashLeader()
                && !baseline.accepts(RunBaseline.ACME_RENEWAL)
                && AcmeStatus.of(image)
                        .filter(acme -> acme.isDue(image.takenAt().plus(LONG_TURN)))
                        .isPresent()) {
            gates.ask(Phrase.of("rollingrun.gate.acme"), Set.of(RunBaseline.ACME_RENEWAL));
        }
    }

    private void answer(List<String> members) {
        var silent = members.stream().filter(name -> !survey.answers(name)).toList();
        gates.add(
                silent.isEmpty()
                        ? Gate.passed(
                                Gate.Kind.MEMBER,
                                Phrase.of(
                                        "rollingrun.gate.answers",
                                        Names.of(members),
                                        members.size()))
                        : Gate.open(Gate.Kind.MEMBER, silent(silent)));
    }

    public static Phrase silent(List<String> members) {
        return Phrase.of("rollingrun.gate.silent", Names.of(members), members.size());
    }

    private void evacuated(String member) {
        var left = survey.notStopped(member).stream().map(InstanceKey::title).toList();
        if (survey.status(member) != MemberStatus.EVACUATED) {
            gates.add(
                    Gate.open(Gate.Kind.MEMBER, Phrase.of("rollingrun.gate.notEvacuated", member)));
        } else if (!left.isEmpty()) {
            gates.add(
                    Gate.open(
                            Gate.Kind.MEMBER,
                            Phrase.of("rollingrun.gate.stillRuns", member, Names.of(left))));
        }
    }

    private void idle(List<Operation> operations) {
        operations.stream()
                .findFirst()
                .ifPresent(one ->
                        gates.add(
                                Gate.open(
                                        Gate.Kind.MEMBER,
                                        Phrase.of(
                                                "rollingrun.gate.busy",
                                                one.location(),
                                                one.description()))));
    }

    /// Checks that the database keeps its quorum without the given members. Skipped when the only
    /// member of a cluster goes down, since the plan warns of that outage.
    private void quorum(List<String> turn) {
        if (survey.image().members().size() == 1 && !turn.isEmpty()) {
            return;
        }
        var down = new HashSet<>(unproven);
        down.addAll(turn);
        var left = survey.quorumWithout(down);
        Phrase text;
        if (turn.isEmpty()) {
            text = Phrase.of("rollingrun.gate.voters", left.online(), left.voters());
        } else {
            var key = left.holds() ? "rollingrun.gate.quorum" : "rollingrun.gate.noQuorum";
            text = Phrase.of(key, Names.of(turn), left.online(), left.voters());
        }
        gates.add(
                left.holds()
                        ? Gate.passed(Gate.Kind.QUORUM, text)
                        : Gate.open(Gate.Kind.QUORUM, text));
    }

    /// Checks that every member is selected, responds and is not evacuated, since after an update
    /// the cluster waits for any member that was missed.
    private void allReady() {
        var chosen = Set.copyOf(gates.request().members());
        var missed = names(one -> !chosen.contains(one.name()));
        var silent = names(one -> !survey.answers(one));
        var evacuated = names(one -> one.condition().inMaintenance());
        var problems = new ArrayList<Phrase>();
        if (!missed.isEmpty()) {
            problems.add(Phrase.of("rollingrun.gate.update.some", Names.of(missed)));
        }
        if (!silent.isEmpty()) {
            problems.add(Phrase.of("rollingrun.gate.update.silent", Names.of(silent)));
        }
        if (!evacuated.isEmpty()) {
            problems.add(Phrase.of("rollingrun.gate.update.evacuated", Names.of(evacuated)));
        }
        problems.forEach(problem -> gates.add(Gate.open(Gate.Kind.OTHERS_BACK, problem)));
        if (problems.isEmpty()) {
            gates.add(
                    Gate.passed(Gate.Kind.OTHERS_BACK, Phrase.of("rollingrun.gate.update.ready")));
        }
    }

    /// Checks that the members outside the current turn are in service. A member that was accepted
    /// as evacuated must still respond.
    private void othersBack(List<String> turn) {
        var away = new LinkedHashMap<String, String>();
        for (var member : survey.image().members()) {
            if (!turn.contains(member.name())) {
                absence(survey, member)
                        .filter(key -> !baseline.accepts(key))
                        .ifPresent(key -> away.put(member.name(), key));
            }
        }
        if (away.isEmpty()) {
            boolean all =
                    survey.image().members().stream()
                            .allMatch(one ->
                                    turn.contains(one.name()) || absence(survey, one).isEmpty());
            gates.add(
                    Gate.passed(
                            Gate.Kind.OTHERS_BACK,
                            Phrase.of(
                                    all
                                            ? "rollingrun.gate.others"
                                            : "rollingrun.gate.others.known")));
        } else {
            var names = Names.of(List.copyOf(away.keySet()));
            gates.add(
                    Gate.open(Gate.Kind.OTHERS_BACK, Phrase.of("rollingrun.gate.away", names)),
                    away.values());
        }
    }

    /// Returns the [RunBaseline] key with which the administrator accepts that a member is
    /// unreachable or out of service; empty if it is in service.
    static Optional<String> absence(RunSurvey survey, MemberImage member) {
        if (!survey.answers(member)) {
            return Optional.of(RunBaseline.away(member.name()));
        }
        return member.condition() == MemberStatus.ONLINE
                ? Optional.empty()
                : Optional.of(RunBaseline.outOfService(member.name()));
    }

    private void health() {
        health(survey.errors());
    }

    private void health(Map<String, Phrase> found) {
        var errors = unseen(found);
        var unchecked = unseen(survey.unchecked());
        if (!errors.isEmpty()) {
            gates.add(
                    Gate.open(
                            Gate.Kind.HEALTH,
                            Phrase.of("rollingrun.gate.errors", Names.ofPhrases(errors.values()))),
                    errors.keySet());
        }
        if (!unchecked.isEmpty()) {
            gates.add(
                    Gate.unknown(
                            Gate.Kind.HEALTH,
                            Phrase.of(
                                    "rollingrun.gate.unchecked",
                                    Names.ofPhrases(unchecked.values()))),
                    unchecked.keySet());
        }
        if (errors.isEmpty() && unchecked.isEmpty()) {
            gates.add(Gate.passed(Gate.Kind.HEALTH, Phrase.of("rollingrun.gate.health")));
        }
    }

    private Map<String, Phrase> unseen(Map<String, Phrase> findings) {
        var unseen = new TreeMap<>(findings);
        unseen.keySet().removeIf(baseline::accepts);
        return unseen;
    }

    private List<String> names(Predicate<MemberImage> which) {
        return survey.image().members().stream().filter(which).map(MemberImage::name).toList();
    }
}
