package dev.pileus.model.members;

import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlanSheet.Row;
import dev.pileus.model.forecast.Quorum.MemberCount;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.Obstacle;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the localized sheet of a [JointPlan]: the rows of all members in one table.
record JointTexts(JointPlan plan, Messages messages) {
    PlanSheet sheet() {
        var texts = new MaintenanceTexts(messages);
        var names = messages.text(JointPlan.names(plan.members()));
        var forecasts = plan.plans().map(MaintenancePlan::forecast).toList();
        var leaving = new ArrayList<InstanceForecast>();
        var obstacles = new ArrayList<Obstacle>();
        int returning = 0;
        for (var forecast : forecasts) {
            obstacles.addAll(forecast.obstacles());
            switch (forecast) {
                case EvacuationForecast evacuation -> leaving.addAll(evacuation.instances());
                case RestoreForecast restore -> returning += restore.returning().size();
            }
        }
        boolean evacuates = plan.evacuates();
        boolean sees = MaintenanceTexts.seesInstances(obstacles);
        var subtitle =
                evacuates
                        ? texts.subtitle(names, leaving)
                        : messages.text("plan.joint.restore.subtitle", names, returning);
        var statement = plan.acknowledgement();
        return new PlanSheet(
                messages.text(evacuates ? "plan.evacuate.title" : "plan.restore.title", names),
                sees ? subtitle : "",
                plan.verdicts(),
                Stream.of(
                                "plan.instance",
                                "plan.comesFrom",
                                "plan.goesTo",
                                "plan.meanwhile",
                                "move.how")
                        .map(messages::text)
                        .toList(),
                plan.parts().stream().flatMap(this::rows).toList(),
                sees ? messages.text(evacuates ? "plan.none" : "plan.noneBack", names) : "",
                texts.after("", counts(forecasts), leaving),
                remarks(forecasts),
                plan.plans().map(MaintenancePlan::commandLines).collect(Collectors.joining("\n")),
                forecasts.stream().anyMatch(forecast -> !forecast.moves().isEmpty()),
                new PlanSheet.Approval(
                        messages.text(evacuates ? "plan.evacuate" : "plan.restore"),
                        obstacles.isEmpty(),
                        statement.isPresent(),
                        statement.map(messages::text).orElse("")));
    }

    /// Returns the rows of one member, with that member in the cell that its own table hides.
    private Stream<Row> rows(JointPlan.Part part) {
        var member = part.member();
        return part.plan().sheet(messages).rows().stream()
                .map(row ->
                        new Row(
                                row.key(),
                                row.subject(),
                                plan.evacuates() ? member : row.place(),
                                plan.evacuates() ? row.place() : member,
                                row.meanwhile(),
                                row.why(),
                                row.tone(),
                                Stream.concat(Stream.of(member), row.saved().stream()).toList()));
    }

    private static List<MemberCount> counts(List<MaintenanceForecast> forecasts) {
        var counts = new LinkedHashMap<String, MemberCount>();
        for (var forecast : forecasts) {
            forecast.counts()
                    .forEach(count -> counts.merge(count.member(), count, JointTexts::followed));
        }
        return List.copyOf(counts.values());
    }

    private static MemberCount followed(MemberCount first, MemberCount next) {
        return new MemberCount(first.member(), first.before(), first.after() + next.change());
    }

    private List<Remark> remarks(List<MaintenanceForecast> forecasts) {
        var remarks = new ArrayList<>(plan.obstacles());
        remarks.addAll(plan.cautions());
        var skipped = plan.skipped();
        if (!skipped.isEmpty()) {
            var key = plan.evacuates() ? "plan.joint.wasEvacuated" : "plan.joint.wasRestored";
            remarks.add(Remark.neutral(key, JointPlan.names(skipped), skipped.size()));
        }
        if (plan.obstacles().isEmpty()) {
            remarks.addAll(MaintenanceTexts.notes(forecasts));
        }
        return remarks;
    }
}
