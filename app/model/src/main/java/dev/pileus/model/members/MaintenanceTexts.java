package dev.pileus.model.members;

import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.forecast.Caution;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.Destination.Obstacle;
import dev.pileus.model.forecast.InstanceForecast;
import dev.pileus.model.forecast.PlanStep;
import dev.pileus.model.forecast.Quorum.MemberCount;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.EvacuationPlan;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.Plan;
import dev.pileus.model.forecast.maintenance.RestorePlan;
import dev.pileus.model.forecast.maintenance.RestorePlan.ReturnForecast;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.forecast.status.CautionTexts;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.forecast.status.QuorumTexts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the localized plan sheet of an evacuation or restore.
public final class MaintenanceTexts {
    /// In larger clusters, only the members whose instance count changes are listed.
    private static final int MEMBERS_NAMED = 6;

    private final Messages messages;

    MaintenanceTexts(Messages messages) {
        this.messages = messages;
    }

    PlanSheet of(MaintenanceForecast<?> forecast) {
        return switch (forecast.plan()) {
            case EvacuationPlan evacuation -> evacuation(evacuation, forecast);
            case RestorePlan restore -> restore(restore, forecast);
        };
    }

    private PlanSheet evacuation(EvacuationPlan plan, MaintenanceForecast<?> forecast) {
        var member = plan.member();
        var leaving = plan.instances().stream().filter(one -> leaves(one.destination())).count();
        var deleted =
                plan.instances().stream()
                        .filter(one -> one.destination() instanceof Destination.Deleted)
                        .count();
        return new PlanSheet(
                messages.text("plan.evacuate.title", member),
                seesInstances(plan.obstacles())
                        ? messages.text("plan.evacuate.subtitle", member, leaving, deleted)
                        : "",
                verdicts(plan),
                heads("plan.goesTo"),
                rows(plan),
                seesInstances(plan.obstacles()) ? messages.text("plan.none", member) : "",
                after(plan),
                remarks(forecast),
                commands(plan),
                approval("plan.evacuate", plan));
    }

    /// Returns whether the plan knows all instances; false if access is restricted or data is
    /// missing, so that no instance count may be shown.
    static boolean seesInstances(List<Obstacle> obstacles) {
        return obstacles.stream()
                .noneMatch(one ->
                        one instanceof Obstacle.Restricted || one instanceof Obstacle.Unknown);
    }

    private PlanSheet restore(RestorePlan plan, MaintenanceForecast<?> forecast) {
        var member = plan.member();
        var risks = forecast.failures();
        var rows =
                Stream.concat(
                                plan.returning().stream().map(this::row),
                                plan.starting().stream()
                                        .map(one -> startingRow(member, one, risks)))
                        .toList();
        return new PlanSheet(
                messages.text("plan.restore.title", member),
                messages.text("plan.restore.subtitle", member, plan.returning().size()),
                List.of(),
                heads("plan.comesFrom"),
                rows,
                messages.text("plan.noneBack", member),
                after(member, plan.counts()),
                remarks(forecast),
                commands(plan),
                approval("plan.restore", plan));
    }

    private PlanSheet.Approval approval(String title, Plan plan) {
        var deleted = acknowledgement(plan);
        return new PlanSheet.Approval(
                messages.text(title),
                plan.canRun(),
                deleted.isPresent(),
                deleted.map(messages::text).orElse(""));
    }

    /// Returns the statement that the user must confirm if the plan deletes instances.
    public static Optional<Phrase> acknowledgement(Plan plan) {
        return deleted(plan)
                .map(lost ->
                        Phrase.of(
                                "plan.acknowledge.deleted",
                                lost.stream()
                                        .map(InstanceKey::title)
                                        .collect(Collectors.joining(", ")),
                                lost.size()));
    }

    /// The instances that the server deletes when they stop.
    static Optional<List<InstanceKey>> deleted(Plan plan) {
        return plan.cautions().stream()
                .filter(Caution.Deleted.class::isInstance)
                .map(Caution.Deleted.class::cast)
                .map(Caution.Deleted::instances)
                .findFirst();
    }

    private List<String> heads(String place) {
        return Stream.of("plan.instance", "plan.action", place, "plan.meanwhile", "plan.why")
                .map(messages::text)
                .toList();
    }

    /// Returns one row per instance, with its action and destination.
    List<PlanSheet.Row> rows(EvacuationPlan plan) {
        return plan.instances().stream().map(one -> row(plan.member(), one)).toList();
    }

    private PlanSheet.Row row(String member, InstanceForecast one) {
        var destination = one.destination();
        return new PlanSheet.Row(
                one.key(),
                one.key().title(),
                messages.text(
                        "plan.action."
                                + (destination instanceof Destination.Deleted
                                        ? "delete"
                                        : one.action().word())),
                messages.text(InstanceTexts.destination(member, destination)),
                messages.text(meanwhile(one.meanwhile())),
                messages.text(InstanceTexts.why(one)),
                tone(one));
    }

    private PlanSheet.Row row(ReturnForecast one) {
        return new PlanSheet.Row(
                one.key(),
                one.key().title(),
                messages.text("plan.movesBack"),
                one.from(),
                messages.text(meanwhile(one.meanwhile())),
                messages.text("plan.why.origin"),
                one.meanwhile() == UserImpact.STARTS_THERE ? Tone.OK : tone(one.meanwhile()));
    }

    private PlanSheet.Row startingRow(String member, InstanceKey one, List<StartRisk> risks) {
        var failure =
                risks.stream()
                        .filter(risk -> risk.instances().contains(one))
                        .findFirst()
                        .map(risk ->
                                risk.isCertain()
                                        ? UserImpact.STOPPED_BY_FAILURE
                                        : UserImpact.NOT_PREDICTABLE);
        return new PlanSheet.Row(
                one,
                one.title(),
                messages.text("plan.startsAgain"),
                member,
                messages.text(
                        failure.map(MaintenanceTexts::meanwhile)
                                .orElse(Phrase.of("plan.meanwhile.startsAgain"))),
                messages.text("plan.why.wasRunning"),
                failure.map(MaintenanceTexts::tone).orElse(Tone.OK));
    }

    private static Tone tone(InstanceForecast one) {
        if (one.destination() instanceof Destination.NoMemberFits
                || one.destination() instanceof Destination.ScriptletFails) {
            return Tone.DANGER;
        }
        return tone(one.meanwhile());
    }

    private static Tone tone(UserImpact meanwhile) {
        return switch (meanwhile) {
            case STAYS_UP, RESTARTS, WAS_STOPPED -> Tone.OK;
            case STOPPED_UNTIL_RESTORE, STARTS_THERE, LEFT_RUNNING, NOT_PREDICTABLE -> Tone.CAUTION;
            case STOPPED_BY_FAILURE, DELETED -> Tone.DANGER;
        };
    }

    private static boolean leaves(Destination destination) {
        return !destination.targets().isEmpty()
                || destination instanceof Destination.NotPredictable;
    }

    /// Describes the members' instance counts after the evacuation, with the number of instances
    /// whose target cannot be predicted.
    private String after(EvacuationPlan plan) {
        var known = after(plan.member(), plan.counts());
        var deleted =
                plan.instances().stream()
                        .filter(one -> one.meanwhile() == UserImpact.DELETED)
                        .count();
        long unplaced = -plan.counts().stream().mapToInt(MemberCount::change).sum() - deleted;
        return unplaced > 0 ? messages.text("plan.afterUnplaced", known, unplaced) : known;
    }

    private String after(String member, List<MemberCount> counts) {
        var few = counts.size() <= MEMBERS_NAMED;
        var named =
                counts.stream()
                        .filter(count -> few || count.change() != 0)
                        .filter(count -> !count.member().equals(member) || count.change() != 0)
                        .map(this::count)
                        .collect(Collectors.joining(" · "));
        return named.isEmpty() ? "" : messages.text("plan.after", named);
    }

    private String count(MemberCount count) {
        if (count.change() > 0) {
            return messages.text(
                    "plan.afterMemberMore", count.member(), count.after(), count.change());
        }
        return count.change() < 0
                ? messages.text(
                        "plan.afterMemberLess", count.member(), count.after(), -count.change())
                : messages.text("plan.afterMember", count.member(), count.after());
    }

    private static List<Remark> remarks(MaintenanceForecast<?> forecast) {
        return Stream.concat(obstacles(forecast.plan()).stream(), cautions(forecast).stream())
                .toList();
    }

    /// Returns the effect of an evacuation on the quorum; a restore has none.
    static List<Remark> verdicts(Plan plan) {
        return plan instanceof EvacuationPlan evacuation && plan.canRun()
                ? List.of(QuorumTexts.of(plan.member(), evacuation.quorum()))
                : List.of();
    }

    static List<Remark> obstacles(Plan plan) {
        return plan.obstacles().stream()
                .map(obstacle -> new Remark(Tone.DANGER, CautionTexts.obstacle(obstacle)))
                .toList();
    }

    /// Returns the warnings to show before the user confirms the plan.
    static List<Remark> cautions(MaintenanceForecast<?> forecast) {
        var remarks = new ArrayList<Remark>();
        forecast.risks().forEach(risk -> remarks.add(risk.remark()));
        for (var caution : forecast.plan().cautions()) {
            CautionTexts.remark(forecast.plan().member(), caution).ifPresent(remarks::add);
        }
        forecast.moves().forEach(move -> remarks.add(move.remark()));
        remarks.addAll(ShutdownLimit.remarks(forecast.shutdowns()));
        forecast.sharing().forEach(risk -> remarks.add(risk.remark()));
        return List.copyOf(remarks);
    }

    private static String commands(Plan plan) {
        return plan.steps().stream().map(PlanStep::command).collect(Collectors.joining("\n"));
    }

    private static Phrase meanwhile(UserImpact impact) {
        return Phrase.of("plan.meanwhile." + InstanceTexts.word(impact));
    }
}
