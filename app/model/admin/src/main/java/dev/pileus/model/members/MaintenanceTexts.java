package dev.pileus.model.members;

import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.Quorum.MemberCount;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.Caution;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.Obstacle;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast.ReturnForecast;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.forecast.status.CautionTexts;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.instances.mover.MoveTexts;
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

    PlanSheet sheet(MaintenancePlan plan) {
        return switch (plan.forecast()) {
            case EvacuationForecast evacuation -> evacuation(plan, evacuation);
            case RestoreForecast restore -> restore(plan, restore);
        };
    }

    private PlanSheet evacuation(MaintenancePlan plan, EvacuationForecast forecast) {
        var member = forecast.member();
        return new PlanSheet(
                messages.text("plan.evacuate.title", member),
                seesInstances(forecast.obstacles()) ? subtitle(member, forecast.instances()) : "",
                plan.verdicts(),
                heads("plan.goesTo"),
                rows(forecast),
                seesInstances(forecast.obstacles()) ? messages.text("plan.none", member) : "",
                after(member, forecast.counts(), forecast.instances()),
                remarks(plan),
                plan.commandLines(),
                !forecast.moves().isEmpty(),
                approval("plan.evacuate", plan));
    }

    /// Counts the instances that leave the members, and those that are deleted.
    String subtitle(String members, List<InstanceForecast> instances) {
        var destinations = instances.stream().map(InstanceForecast::destination).toList();
        var leaving = destinations.stream().filter(MaintenanceTexts::leaves).count();
        var deleted = destinations.stream().filter(Destination.Deleted.class::isInstance).count();
        return messages.text("plan.evacuate.subtitle", members, leaving, deleted);
    }

    /// Returns whether the plan knows all instances; false if access is restricted or data is
    /// missing, so that no instance count may be shown.
    static boolean seesInstances(List<Obstacle> obstacles) {
        return obstacles.stream()
                .noneMatch(one ->
                        one instanceof Obstacle.Restricted || one instanceof Obstacle.Unknown);
    }

    private PlanSheet restore(MaintenancePlan plan, RestoreForecast forecast) {
        var member = forecast.member();
        var risks = forecast.failures();
        var rows =
                Stream.concat(
                                forecast.returning().stream().map(one -> row(forecast, one)),
                                forecast.starting().stream()
                                        .map(one -> startingRow(member, one, risks)))
                        .toList();
        boolean moot =
                forecast.obstacles().stream().anyMatch(Obstacle.NotEvacuated.class::isInstance);
        return new PlanSheet(
                messages.text("plan.restore.title", member),
                moot
                        ? ""
                        : messages.text(
                                "plan.restore.subtitle", member, forecast.returning().size()),
                List.of(),
                heads("plan.comesFrom"),
                rows,
                moot ? "" : messages.text("plan.noneBack", member),
                moot ? "" : after(member, forecast.counts()),
                remarks(plan),
                plan.commandLines(),
                !forecast.moves().isEmpty(),
                approval("plan.restore", plan));
    }

    private PlanSheet.Approval approval(String title, MaintenancePlan plan) {
        var statement = plan.acknowledgement();
        return new PlanSheet.Approval(
                messages.text(title),
                plan.forecast().canRun(),
                statement.isPresent(),
                statement.map(messages::text).orElse(""));
    }

    /// Returns the statement that the user must confirm if the plan deletes instances.
    public static Optional<Phrase> acknowledgement(MaintenanceForecast forecast) {
        return deleted(forecast)
                .map(lost ->
                        Phrase.of(
                                "plan.acknowledge.deleted",
                                lost.stream()
                                        .map(InstanceKey::title)
                                        .collect(Collectors.joining(", ")),
                                lost.size()));
    }

    /// The instances that the server deletes when they stop.
    static Optional<List<InstanceKey>> deleted(MaintenanceForecast forecast) {
        return forecast.cautions().stream()
                .filter(Caution.Deleted.class::isInstance)
                .map(Caution.Deleted.class::cast)
                .map(Caution.Deleted::instances)
                .findFirst();
    }

    /// Hides the action, which the last column tells in words.
    private List<String> heads(String place) {
        return List.of(
                messages.text("plan.instance"),
                "",
                messages.text(place),
                messages.text("plan.meanwhile"),
                messages.text("move.how"));
    }

    /// Returns one row per instance, with its action and destination.
    List<PlanSheet.Row> rows(EvacuationForecast forecast) {
        return forecast.instances().stream().map(one -> row(forecast, one)).toList();
    }

    private PlanSheet.Row row(EvacuationForecast forecast, InstanceForecast one) {
        var move = forecast.move(one.key());
        var destination = one.destination();
        return new PlanSheet.Row(
                one.key(),
                one.key().title(),
                messages.text(
                        "plan.action."
                                + (destination instanceof Destination.Deleted
                                        ? "delete"
                                        : one.action().word())),
                messages.text(InstanceTexts.destination(forecast.member(), destination)),
                messages.text(meanwhile(one.meanwhile(), move)),
                messages.text(how(one, move)),
                tone(one));
    }

    private static Phrase how(InstanceForecast one, Optional<PlannedMove> move) {
        if (move.isEmpty()) {
            var how =
                    one.destination() instanceof Destination.StaysHere && !one.action().moves()
                            ? "move.stays"
                            : "move.byServer";
            boolean plain = one.destination().targets().isEmpty() && how.equals("move.byServer");
            return plain ? InstanceTexts.why(one) : Phrase.of(how, InstanceTexts.why(one));
        }
        var how = MoveTexts.how(move.get(), one.key());
        return one.scriptlet().isPresent()
                ? new Phrase.Joined("; ", List.of(how, InstanceTexts.why(one)))
                : how;
    }

    private PlanSheet.Row row(RestoreForecast forecast, ReturnForecast one) {
        var move = forecast.move(one.key());
        var how = move.map(planned -> MoveTexts.how(planned, one.key()));
        return new PlanSheet.Row(
                one.key(),
                one.key().title(),
                messages.text("plan.movesBack"),
                one.from(),
                messages.text(meanwhile(one.meanwhile(), move)),
                messages.text(how.orElse(Phrase.of("move.byServer", Phrase.of("plan.why.origin")))),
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
                        failure.map(impact -> meanwhile(impact))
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
    String after(String member, List<MemberCount> counts, List<InstanceForecast> instances) {
        var known = after(member, counts);
        var deleted =
                instances.stream().filter(one -> one.meanwhile() == UserImpact.DELETED).count();
        long unplaced = -counts.stream().mapToInt(MemberCount::change).sum() - deleted;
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

    private static List<Remark> remarks(MaintenancePlan plan) {
        var forecast = plan.forecast();
        var notes = forecast.canRun() ? notes(List.of(forecast)) : List.<Remark>of();
        return Stream.of(plan.obstacles(), plan.cautions(), notes).flatMap(List::stream).toList();
    }

    /// Returns the remarks on the console's own moves, which need no consent.
    static List<Remark> notes(List<MaintenanceForecast> forecasts) {
        var moves = forecasts.stream().flatMap(forecast -> forecast.moves().stream());
        var shutdowns = forecasts.stream().flatMap(forecast -> forecast.shutdowns().stream());
        var notes = new ArrayList<>(MoveTexts.notes(moves.toList()));
        notes.addAll(ShutdownLimit.remarks(shutdowns.toList()));
        return notes;
    }

    static List<Remark> obstacles(MaintenanceForecast forecast) {
        return forecast.obstacles().stream().map(CautionTexts::remark).toList();
    }

    /// Returns the warnings to show before the user confirms the plan.
    static List<Remark> cautions(MaintenanceForecast forecast) {
        var remarks = new ArrayList<Remark>();
        forecast.risks().forEach(risk -> remarks.add(risk.remark()));
        for (var caution : forecast.cautions()) {
            CautionTexts.remark(forecast.member(), caution).ifPresent(remarks::add);
        }

        forecast.sharing().forEach(risk -> remarks.add(risk.remark()));
        return List.copyOf(remarks);
    }

    private static Phrase meanwhile(UserImpact impact, Optional<PlannedMove> move) {
        return impact == UserImpact.RESTARTS
                        && move.filter(PlannedMove::copiesWhileStopped).isPresent()
                ? Phrase.of("move.down.copy")
                : meanwhile(impact);
    }

    private static Phrase meanwhile(UserImpact impact) {
        return Phrase.of("plan.meanwhile." + InstanceTexts.word(impact));
    }
}
