package dev.pileus.model.settings.placement;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.placement.ScriptletResult;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.placement.ScriptletTexts;
import dev.pileus.model.forecast.placement.ScriptletVerdict;
import dev.pileus.model.forecast.placement.Uncertainty;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.settings.placement.Placements.Placed;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.scriptlet.PlacementScriptlet.LogLine;
import dev.pileus.scriptlet.ScriptletException;
import dev.pileus.scriptlet.ScriptletThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The simulated placements of an unsaved scriptlet for one [TrialCase], compared with those under
/// the saved settings.
///
/// @param log what the scriptlet has logged, each line with its instance
/// @param stopped whether the scriptlet has used up its steps or its time
public record ScriptletTrial(
        List<Row> rows, List<Remark> remarks, List<Phrase> log, boolean stopped) {
    /// The time limit of a trial. Only a safeguard: the interpreter's step limit ends a trial much
    /// earlier.
    private static final Duration TIME_LIMIT = Duration.ofMinutes(1);

    private static final int MOST_LOG_LINES = 500;

    /// The number of instances from which sending them all to one member causes a warning.
    private static final int CROWD = 3;

    public ScriptletTrial {
        rows = List.copyOf(rows);
        remarks = List.copyOf(remarks);
        log = List.copyOf(log);
    }

    /// One instance's target member under the saved settings and under the tried scriptlet.
    ///
    /// @param now its target under the saved settings
    /// @param then its target under the scriptlet
    /// @param tone the display tone of `then`: accented if it differs from `now`
    /// @param line the scriptlet's line that decided the target; 0 if none did
    public record Row(String instance, Phrase now, Phrase then, Phrase why, Tone tone, int line) {}

    /// Runs the scriptlet on a thread of its own; blocks, but asks no server.
    ///
    /// @param source empty to try placement without a scriptlet
    public static ScriptletTrial run(ClusterImage image, String source, TrialCase occasion) {
        try {
            return ScriptletThreads.call(TIME_LIMIT, () -> of(image, source, occasion));
        } catch (ScriptletException timeUp) {
            return new ScriptletTrial(List.of(), List.of(endless(image, 0)), List.of(), true);
        }
    }

    private static ScriptletTrial of(ClusterImage image, String source, TrialCase occasion) {
        var setup = ScriptletSetup.forTrial(source);
        var placed = Placements.of(image, occasion, setup);
        var saved = ScriptletSetup.saved(image);
        var before = saved.source().equals(source) ? placed : Placements.of(image, occasion, saved);
        var now = before.stream().collect(Collectors.toMap(Placed::instance, one -> one));
        var rows = placed.stream().map(one -> row(now.getOrDefault(one.instance(), one), one));
        var endless =
                verdicts(placed)
                        .map(ScriptletVerdict::result)
                        .filter(result ->
                                result instanceof ScriptletResult.Unknown(var why, _)
                                        && why == Uncertainty.TOO_LONG)
                        .findFirst()
                        .map(result -> endless(image, result.line()));
        var remarks = new ArrayList<Remark>();
        endless.ifPresent(remarks::add);
        if (occasion.kind() == TrialCase.Kind.EVACUATION) {
            remarks.addAll(
                    ScriptletReview.failures(
                            EvacuationForecast.under(image, occasion.subject(), setup)));
        }
        remarks.addAll(warnings(image, occasion, placed));
        return new ScriptletTrial(rows.toList(), remarks, log(placed), endless.isPresent());
    }

    private static Row row(Placed now, Placed then) {
        var verdict = then.prediction().scriptlet();
        var changed = now.destination().equals(then.destination()) ? Tone.NEUTRAL : Tone.ACCENT;
        var tone =
                switch (then.destination()) {
                    case Destination.ScriptletFails _, Destination.NoMemberFits _ -> Tone.DANGER;
                    case Destination.NotPredictable _, Destination.NotReached _ -> Tone.CAUTION;
                    default -> goesNowhere(then) ? Tone.CAUTION : changed;
                };
        return new Row(
                then.instance().title(),
                now.target(),
                then.target(),
                then.why(),
                tone,
                verdict.map(one -> one.result().line()).orElse(0));
    }

    private static boolean goesNowhere(Placed one) {
        return one.destination().targets().equals(List.of(one.member()));
    }

    private static List<Remark> warnings(
            ClusterImage image, TrialCase occasion, List<Placed> placed) {
        var remarks = new ArrayList<Remark>();
        var doubts = EnumSet.noneOf(Uncertainty.class);
        verdicts(placed).forEach(verdict -> verdict.doubt().ifPresent(doubts::add));
        doubts.remove(Uncertainty.TOO_LONG);
        if (occasion.kind() == TrialCase.Kind.EVACUATION) {
            crowd(image, placed, doubts).ifPresent(remarks::add);
        }
        var staying =
                placed.stream().filter(ScriptletTrial::goesNowhere).map(Placed::instance).toList();
        if (!staying.isEmpty()) {
            remarks.add(
                    new Remark(
                            Tone.CAUTION,
                            Phrase.of("placement.trial.same", InstanceTexts.names(staying)),
                            Phrase.of("placement.trial.same.detail")));
        }
        doubts.forEach(doubt ->
                remarks.add(
                        new Remark(
                                doubt == Uncertainty.PACE ? Tone.NEUTRAL : Tone.CAUTION,
                                Phrase.of("placement.trial.unsure"),
                                ScriptletTexts.explained(doubt))));
        return remarks;
    }

    /// Warns if the scriptlet sends all instances to the same member although several are
    /// available.
    ///
    /// @param doubts the trial's uncertainties; the one that the warning explains is removed
    private static Optional<Remark> crowd(
            ClusterImage image, List<Placed> placed, Set<Uncertainty> doubts) {
        var scripted =
                placed.stream().filter(one -> one.prediction().scriptlet().isPresent()).toList();
        var targets = scripted.stream().map(one -> one.destination().targets()).distinct().toList();
        long online =
                image.members().stream()
                        .filter(one -> one.condition() == MemberStatus.ONLINE)
                        .count();
        if (scripted.size() < CROWD
                || online <= 2
                || targets.size() != 1
                || targets.getFirst().size() != 1) {
            return Optional.empty();
        }
        return Optional.of(
                new Remark(
                        Tone.CAUTION,
                        Phrase.of(
                                "placement.trial.crowd",
                                scripted.size(),
                                targets.getFirst().getFirst()),
                        doubts.remove(Uncertainty.FIGURES)
                                ? ScriptletTexts.explained(Uncertainty.FIGURES)
                                : Phrase.of("placement.trial.crowd.detail")));
    }

    private static Remark endless(ClusterImage image, int line) {
        return new Remark(
                Tone.DANGER,
                line == 0
                        ? Phrase.of("placement.trial.endless")
                        : Phrase.of("placement.trial.endlessAt", Integer.toString(line)),
                Phrase.of(
                        image.capabilities().placement().limitsScriptletSteps()
                                ? "placement.trial.endless.limited"
                                : "placement.trial.endless.unlimited"));
    }

    private static Stream<ScriptletVerdict> verdicts(List<Placed> placed) {
        return placed.stream().flatMap(one -> one.prediction().scriptlet().stream());
    }

    private static List<Phrase> log(List<Placed> placed) {
        return placed.stream()
                .flatMap(one ->
                        one.prediction().scriptlet().stream()
                                .flatMap(verdict -> verdict.log().stream())
                                .map(line -> logLine(one, line)))
                .limit(MOST_LOG_LINES)
                .toList();
    }

    private static Phrase logLine(Placed one, LogLine line) {
        return new Phrase.Joined(
                "  ",
                List.of(
                        Phrase.verbatim(line.level().name()),
                        Phrase.verbatim(one.instance().title()),
                        ScriptletTexts.atLine(
                                line.position().line(), Phrase.verbatim(line.text()))));
    }
}
