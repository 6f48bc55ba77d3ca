package dev.pileus.command;

import dev.pileus.model.fleet.Fleet;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What `pileus check --all` prints, in any format.
///
/// @param failure stands in for the clusters if none was checked, so that no format looks fine
record FleetResult(List<Fleet.Report> reports, Optional<CheckResult> failure) {
    /// Ranks unknown above warnings, so that one cluster's warning does not hide another's loss.
    private static final List<Integer> WORST_FIRST = List.of(2, CheckResult.UNKNOWN, 1, 0);

    static CheckResult resultOf(Fleet.Report report) {
        return new CheckResult(report.summary().entry().name(), report.health());
    }

    List<CheckResult> results() {
        return Stream.concat(reports.stream().map(FleetResult::resultOf), failure.stream())
                .toList();
    }

    Optional<Phrase> error() {
        return failure.map(one -> one.report().unchecked().getFirst().reason());
    }

    int status() {
        return WORST_FIRST.stream()
                .filter(status -> count(status) > 0)
                .findFirst()
                .orElse(CheckResult.UNKNOWN);
    }

    Phrase headline() {
        return error().map(reason -> Phrase.of("fleet.command.failed", reason))
                .orElseGet(() ->
                        Phrase.of(
                                "fleet.command.summary",
                                reports.size(),
                                count(2),
                                count(CheckResult.UNKNOWN),
                                count(1),
                                count(0)));
    }

    private long count(int status) {
        return results().stream().filter(one -> one.status() == status).count();
    }
}
