package dev.pileus.model.rolling.plan;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.hosts.services.ServiceAnswer;
import dev.pileus.model.members.MaintenanceTexts;
import dev.pileus.model.members.maintenance.RunRestarts;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunBaseline;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.RunState.Phase;
import dev.pileus.model.text.NoticeWords;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Computes a [RollingPlan].
public final class RollingPlanner {

    private final RollingRequest request;
    private final RunSurvey survey;
    private final ClusterImage image;
    private final TurnOrder order;
    private final Set<Phrase> obstacles = new LinkedHashSet<>();
    private final Set<Remark> cautions = new LinkedHashSet<>();
    private final List<Phrase> statements = new ArrayList<>();
    private final Set<String> accepted = new HashSet<>();
    private final RunRestarts restarts = new RunRestarts();
    private int forecasts;

    public RollingPlanner(RollingRequest request, RunSurvey survey) {
        this.request = request;
        this.survey = survey;
        image = survey.image();
        order = new TurnOrder(request, survey, Set.of());
    }

    public RollingPlan plan() {
        var unusable = unusable();
        if (unusable.isPresent()) {
            return new RollingPlan(
                    request,
                    List.of(),
                    members(request.members()),
                    List.of(),
                    List.of(new Remark(Tone.DANGER, unusable.get())),
                    List.of(),
                    List.of(),
                    Optional.empty(),
                    RunBaseline.NONE);
        }
        var members = members(order.sorted(request.members()));
        var turns =
                request.job().turnSteps().isEmpty()
                        ? List.<RollingPlan.Turn>of()
                        : order.all(request.members());
        acceptExistingProblems();
        turns.forEach(turn -> forecast(turn.members()));
        cautions.addAll(restarts.remarks());
        var texts = new PlanNotes(request, image, order.socketMember());
        cautions.addAll(texts.cautions(turns));
        var faults =
                texts.readiness().values().stream().flatMap(one -> one.fault().stream()).toList();
        if (!faults.isEmpty()) {
            obstacles.add(Names.ofPhrases(faults));
        }
        if (request.job().updates()) {
            statements.addFirst(Phrase.of("rollingrun.acknowledge.update"));
        }
        var baseline = new RunBaseline(survey.quorumWithout(List.of()).online(), accepted);
        var checks =
                new GateRules(new Gates(survey, request, baseline), members)
                        .beforePreparation()
                        .list();
        checks.stream()
                .filter(gate -> !gate.isPassed())
                .forEach(gate -> obstacles.add(gate.text()));
        var all = new ArrayList<Remark>();
        RunMarker.in(image).ifPresent(marker -> all.add(marker.remark()));
        OwnWork.of(image).shutdown().ifPresent(shutdown -> all.add(shutdown.refusal()));
        WorkRecords.in(image).stream()
                .filter(work -> work.claim().kind().disturbsRun())
                .forEach(work -> all.add(work.refusal(image.takenAt())));
        obstacles.forEach(obstacle -> all.add(new Remark(Tone.DANGER, obstacle)));
        all.addAll(RequestCheck.obstacles(request, members));
        return new RollingPlan(
                request,
                turns,
                members,
                // Omits the passed checks if the run cannot start: they ignore members that are
                // already offline or evacuated, which the administrator accepts only by starting
                // the run.
                checks.stream().filter(gate -> all.isEmpty() || !gate.isPassed()).toList(),
                all,
                List.copyOf(cautions),
                texts.notes(turns, members),
                statements.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Phrase.Joined(" ", statements)),
                baseline);
    }

    /// Returns why no plan is possible: a standalone server, restricted access, an unreadable
    /// cluster or an unknown member.
    private Optional<Phrase> unusable() {
        if (Quorum.of(image).state() == Quorum.State.STANDALONE) {
            return Optional.of(Phrase.of("rollingrun.obstacle.standalone"));
        }
        if (image.isRestricted()) {
            return IdentityView.of(image) == IdentityView.Extent.BY_CERTIFICATE
                    ? Optional.of(Phrase.of("rollingrun.obstacle.restricted"))
                    : Right.ADMINISTER.refusal(new Entity.Console(), image).map(Remark::headline);
        }
        var unknown =
                request.members().stream().filter(name -> image.member(name).isEmpty()).toList();
        return new Gates(survey, request, RunBaseline.NONE)
                .list().stream()
                        .map(Gate::text)
                        .findFirst()
                        .or(() ->
                                unknown.isEmpty()
                                        ? Optional.empty()
                                        : Optional.of(
                                                Phrase.of(
                                                        "rollingrun.obstacle.unknown",
                                                        Names.of(unknown))));
    }

    /// Creates each member's pending steps. The backup goes to the first member that answers,
    /// preferably one that is not handled by hand.
    private List<MemberRun> members(List<String> names) {
        var phases = request.phases();
        var backsUp =
                names.stream()
                        .min(
                                Comparator.comparing((String name) -> !survey.answers(name))
                                        .thenComparing(request::isByHand))
                        .orElse("");
        var members = new ArrayList<MemberRun>();
        for (var name : names) {
            var steps = new HashMap<Step, StepState>();
            Map.of(
                            Step.CHECK, !request.isByHand(name),
                            Step.BACKUP, phases.contains(Phase.BACKUP) && name.equals(backsUp),
                            Step.DOWNLOAD, phases.contains(Phase.DOWNLOAD),
                            Step.UPDATE, phases.contains(Phase.UPDATE))
                    .forEach((step, wanted) -> {
                        if (wanted) {
                            steps.put(step, StepState.PENDING);
                        }
                    });
            request.turnSteps().forEach(step -> steps.put(step, StepState.PENDING));
            var url = image.member(name).map(one -> one.member().url()).orElse("");
            members.add(
                    new MemberRun(
                            name, url, order.role(name), "", steps, List.of(), Optional.empty()));
        }
        return members;
    }

    /// Warns of absent members and health errors that exist before the run, and records them as
    /// accepted so that they do not pause it.
    private void acceptExistingProblems() {
        if (!request.job().updates()) {
            absences();
        }
        if (survey.ceph() instanceof CephSurvey.Failed(var why)) {
            caution(Phrase.of("rollingrun.gate.ceph.unasked", NoticeWords.of(why)), Set.of());
        }
        if (!survey.errors().isEmpty()) {
            caution(
                    Phrase.of(
                            "rollingrun.caution.errors", Names.ofPhrases(survey.errors().values())),
                    survey.errors().keySet());
        }
        if (!survey.unchecked().isEmpty()) {
            caution(
                    Phrase.of(
                            "rollingrun.gate.unchecked",
                            Names.ofPhrases(survey.unchecked().values())),
                    survey.unchecked().keySet());
        }
    }

    private void absences() {
        var chosen = Set.copyOf(request.members());
        var silent = new ArrayList<String>();
        var evacuated = new ArrayList<String>();
        var away = new ArrayList<String>();
        for (var member : image.members()) {
            var name = member.name();
            GateRules.absence(survey, member)
                    .ifPresent(key -> {
                        accepted.add(key);
                        if (chosen.contains(name) && !survey.answers(member)) {
                            silent.add(name);
                        } else if (chosen.contains(name)
                                && member.condition() == MemberStatus.EVACUATED) {
                            evacuated.add(name);
                        } else {
                            away.add(name);
                        }
                    });
        }
        if (!silent.isEmpty()) {
            obstacles.add(GateRules.silent(silent));
        }
        if (!evacuated.isEmpty()) {
            caution(Phrase.of("rollingrun.caution.evacuated", Names.of(evacuated)), Set.of());
        }
        if (!away.isEmpty()) {
            caution(Phrase.of("rollingrun.caution.away", Names.of(away)), Set.of());
        }
    }

    private void forecast(List<String> turn) {
        var left = survey.quorumWithout(turn);
        if (!left.holds() && image.members().size() > 1) {
            obstacles.add(
                    Phrase.of(
                            "rollingrun.gate.noQuorum",
                            Names.of(turn),
                            left.online(),
                            left.voters()));
        }
        var start =
                HostServices.DAEMON_START.without(image, turn).filter(_ -> request.job().reboots());
        if (start.filter(one -> one.state() == ServiceAnswer.State.NO).isPresent()) {
            obstacles.add(start.get().ground());
        } else {
            start.ifPresent(one -> caution(one.ground(), Set.of()));
        }
        if (request.job().evacuates() && forecasts >= RunRestarts.MOST_FORECASTS) {
            caution(Phrase.of("rollingrun.caution.unforeseen", forecasts), Set.of());
            return;
        }
        forecasts += turn.size();
        var leaving =
                turn.stream()
                        .filter(name ->
                                survey.answers(name)
                                        && survey.status(name) != MemberStatus.EVACUATED)
                        .toList();
        if (!request.job().evacuates() || leaving.isEmpty()) {
            return;
        }
        for (var member : leaving) {
            var plan = CapacityRules.evacuationForecast(image, member, request);
            obstacles.addAll(CapacityRules.problems(plan, image));
            CapacityRules.warnings(plan, turn).forEach(this::warn);
            MaintenanceTexts.acknowledgement(plan).ifPresent(statements::add);
            restarts.add(image, plan);
        }
        CapacityRules.jointWarnings(image, request, leaving).forEach(this::warn);
    }

    private void warn(CapacityRules.Warning warning) {
        cautions.add(warning.remark());
        accepted.addAll(warning.keys());
    }

    private void caution(Phrase text, Set<String> keys) {
        cautions.add(new Remark(Tone.CAUTION, text));
        accepted.addAll(keys);
    }
}
