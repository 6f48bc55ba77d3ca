package dev.pileus.model.members;

import dev.pileus.client.Failure;
import dev.pileus.model.change.expected.InstanceResult;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.members.maintenance.MaintenanceResult;
import dev.pileus.model.members.maintenance.MaintenanceResult.Ending;
import dev.pileus.model.text.LoginTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Formats the result of an evacuation or restore: what was done, what was not, and what to do
/// next.
final class OutcomeTexts {

    private OutcomeTexts() {}

    /// Returns the headline, followed by how the instances differ from the plan.
    static List<Remark> of(MaintenanceResult result) {
        var headline = headline(result);
        var more =
                differences(result).stream()
                        .filter(one -> !one.sentences().equals(headline.detail()));
        return Stream.concat(Stream.of(headline), more).toList();
    }

    /// Formats the result of an evacuation with a caution that Ceph may still need the member. It
    /// is never shown as a plain success, since the next action is often to switch the host off.
    static Remark withCeph(Remark completed, MaintenanceForecast forecast) {
        return new Remark(
                Tone.CAUTION,
                completed.sentences(),
                Phrase.of("plan.result.ceph", forecast.member()));
    }

    /// Returns how the instances differ from the plan, the most serious difference first.
    private static List<Remark> differences(MaintenanceResult result) {
        var remarks = new ArrayList<Remark>();
        var stopped = result.leftStopped();
        if (!stopped.isEmpty()) {
            remarks.add(
                    new Remark(
                            Tone.DANGER,
                            Phrase.of("plan.result.leftStopped", placed(stopped), stopped.size()),
                            Phrase.of("plan.result.leftStopped.detail")));
        }
        var gone = with(result, InstanceResult.Verdict.GONE);
        if (!gone.isEmpty()) {
            remarks.add(missing(gone, result.isDone()));
        }
        var untouched = with(result, InstanceResult.Verdict.NOT_MOVED);
        if (!untouched.isEmpty()) {
            remarks.add(Remark.caution("plan.result.notMoved", names(untouched), untouched.size()));
        }
        var running = with(result, InstanceResult.Verdict.STILL_RUNS);
        if (!running.isEmpty()) {
            remarks.add(Remark.caution("plan.result.stillRuns", placed(running)));
        }
        var elsewhere = with(result, InstanceResult.Verdict.ELSEWHERE);
        if (!elsewhere.isEmpty()) {
            remarks.add(Remark.caution("plan.result.elsewhere", placed(elsewhere)));
        }
        if (result.isDone() && !result.isChecked()) {
            remarks.add(Remark.caution("plan.result.unchecked"));
        }
        return remarks;
    }

    /// LXD 5.0.2 moves an instance by copying it, deleting the original and renaming the copy, so a
    /// name that is missing after a failure does not show that the data is lost.
    private static Remark missing(List<InstanceResult> gone, boolean done) {
        return done
                ? Remark.danger("plan.result.gone", names(gone), gone.size())
                : new Remark(
                        Tone.DANGER,
                        Phrase.of("plan.result.missing", names(gone), gone.size()),
                        Phrase.of("plan.result.missing.detail"));
    }

    static Remark headline(MaintenanceResult result) {
        var member = result.forecast().member();
        return switch (result.ending()) {
            case Ending.Done() -> done(result);
            case Ending.Failed(var request, var words) ->
                    failed(result, Phrase.of("plan.result.words", member, request, words));
            case Ending.MoveFailed(var words) -> failed(result, words);
            case Ending.NotBegun(var request, var endpoint, var failure) ->
                    new Remark(
                            Tone.DANGER,
                            Phrase.of(key(result, "notBegun"), member),
                            Phrase.of("plan.result.words", endpoint, request, failure(failure)));
            case Ending.MemberLost(var request) ->
                    new Remark(
                            Tone.DANGER,
                            Phrase.of("plan.result.memberLost", member),
                            Phrase.of("plan.result.memberLost.detail", member, request));
            case Ending.Unseen(var request) ->
                    new Remark(
                            Tone.CAUTION,
                            Phrase.of("plan.result.unseen", member),
                            Phrase.of("plan.result.unseen.detail", request));
        };
    }

    private static Remark failed(MaintenanceResult result, Phrase reason) {
        var member = result.forecast().member();
        return new Remark(
                Tone.DANGER,
                result.isChecked()
                        ? Phrase.of(key(result, "failed"), member, changed(result))
                        : Phrase.of(key(result, "failedUnchecked"), member),
                reason);
    }

    /// Counts the instances that an evacuation moved or stopped, or that a restore brought back,
    /// whether or not they ended as planned.
    private static long changed(MaintenanceResult result) {
        return result.instances().stream()
                .filter(one -> one.verdict() != InstanceResult.Verdict.GONE)
                .filter(one -> isChanged(result.forecast(), one))
                .count();
    }

    private static boolean isChanged(MaintenanceForecast forecast, InstanceResult one) {
        boolean here = one.location().equals(forecast.member());
        return switch (forecast) {
            case EvacuationForecast evacuation ->
                    !here
                            || (!one.running()
                                    && evacuation
                                            .forecast(one.instance())
                                            .filter(InstanceForecast::running)
                                            .isPresent());
            case RestoreForecast restore ->
                    here && (one.running() || !restore.starting().contains(one.instance()));
        };
    }

    /// Returns the headline of a completed evacuation or restore. If the result differs from the
    /// plan, it is a warning that names the first difference.
    private static Remark done(MaintenanceResult result) {
        if (!result.isAsPlanned()) {
            var first = differences(result).getFirst();
            return new Remark(
                    first.tone(),
                    Phrase.of(key(result, "differs"), result.forecast().member()),
                    first.headline());
        }
        return completed(result, true);
    }

    /// Says that an evacuation or restore has completed, and counts its instances if all is as
    /// planned.
    static Remark completed(MaintenanceResult result, boolean asPlanned) {
        var deleted =
                MaintenanceTexts.deleted(result.forecast())
                        .map(gone -> Phrase.of("plan.result.deleted", InstanceTexts.names(gone)));
        return new Remark(
                Tone.OK,
                Phrase.of(
                        key(result, "done"),
                        result.forecast().member(),
                        asPlanned ? result.handled() : 0),
                deleted.orElse(Phrase.verbatim("")));
    }

    private static String key(MaintenanceResult result, String ending) {
        return switch (result.forecast()) {
            case EvacuationForecast _ -> "plan.result.evacuate." + ending;
            case RestoreForecast _ -> "plan.result.restore." + ending;
        };
    }

    /// Returns the failure's own error message, or a localized one if it has none.
    private static Phrase failure(Failure failure) {
        return switch (failure) {
            case Failure.Refused(var _, var text) -> Phrase.verbatim(text);
            case Failure.OperationFailed(var text) -> Phrase.verbatim(text);
            case Failure.NotTrusted(var text) -> Phrase.verbatim(text);
            case Failure.LoginFailed login -> LoginTexts.of(login);
            case Failure.SshFailed(var problem) -> Phrase.verbatim(problem.toString());
            case Failure.TooLarge large -> Phrase.verbatim(large.detail());
            case Failure.Unreachable(var _, var detail) -> Phrase.verbatim(detail);
            case Failure.ConnectionLost(var detail) -> Phrase.verbatim(detail);
            case Failure.NotAServer(var detail) -> Phrase.verbatim(detail);
            case Failure.Unreadable(var detail) -> Phrase.verbatim(detail);
            case Failure.NoAnswer() -> Phrase.of("plan.result.noAnswer");
            case Failure.UntrustedServer _ -> Phrase.of("plan.result.untrusted");
            case Failure.Interrupted() -> Phrase.of("plan.result.interrupted");
        };
    }

    private static List<InstanceResult> with(
            MaintenanceResult result, InstanceResult.Verdict verdict) {
        return result.instances().stream().filter(one -> one.verdict() == verdict).toList();
    }

    private static Phrase names(List<InstanceResult> results) {
        return InstanceTexts.names(results.stream().map(InstanceResult::instance).toList());
    }

    private static Phrase placed(List<InstanceResult> results) {
        return new Phrase.Joined(
                ", ",
                results.stream()
                        .map(one ->
                                Phrase.of(
                                        "plan.result.placed",
                                        one.instance().title(),
                                        one.location()))
                        .toList());
    }
}
