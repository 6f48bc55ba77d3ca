package dev.pileus.model.members.maintenance;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import java.util.Optional;

/// How a plan has ended in the [PlanRunner].
///
/// @param completed whether the server has carried out all steps, whatever the read-back says
/// @param verdict that of the read-back; empty if a step has failed
public record PlanEnding(boolean completed, Optional<ResultReport.Verdict> verdict, String text) {
    static PlanEnding of(ServerApi server, PlannedChange plan) {
        return of(new PlanRunner(server, () -> ConnectionMark.NONE), plan);
    }

    static PlanEnding of(PlanRunner runner, PlannedChange plan) {
        try {
            var outcome = runner.run(plan, Consent.to(plan), Progress.NONE);
            var report = outcome.report();
            return new PlanEnding(
                    outcome.isDone() || report.isPresent(),
                    report.map(ResultReport::verdict),
                    report.map(ResultReport::problems)
                            .map(problems -> problems.stream().map(ResultFinding::remark).toList())
                            .map(Object::toString)
                            .orElse(outcome.remarks().toString()));
        } catch (ClientException failed) {
            return new PlanEnding(false, Optional.empty(), failed.toString());
        }
    }
}
