package dev.pileus.cli.cloud;

import dev.pileus.cloud.Lookup;
import dev.pileus.cloud.plan.FoundServer;
import dev.pileus.cloud.plan.Survey;
import dev.pileus.cloud.session.LanLookup;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/// The dependencies of a cluster set-up, interactive or from a preseed: this computer, the options,
/// the server search and the clock.
///
/// @param search starts a search for servers
/// @param ids returns a new id for a set-up
record SetupContext(
        Initiator initiator,
        SessionOptions options,
        Function<LanLookup.Settings, Lookup> search,
        Supplier<String> ids,
        InstantSource clock) {
    /// Checks the servers, and prints the results.
    Survey survey(List<FoundServer> servers, Report report) {
        report.heading("Checking the servers...");
        var survey = Survey.take(servers, initiator.cluster(), clock);
        SurveyReport.show(survey, report);
        return survey;
    }
}
