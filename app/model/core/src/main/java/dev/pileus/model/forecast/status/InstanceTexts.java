package dev.pileus.model.forecast.status;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.Reason;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.placement.ScriptletTexts;
import dev.pileus.model.forecast.placement.ScriptletVerdict;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Formats a plan's forecast for an instance as phrases.
public final class InstanceTexts {
    private static final int NAMES_SHOWN = 5;

    private InstanceTexts() {}

    /// Lists the first few names, followed by the number of the remaining ones.
    public static Phrase names(List<InstanceKey> instances) {
        var shown =
                instances.stream()
                        .limit(NAMES_SHOWN)
                        .map(InstanceKey::title)
                        .collect(Collectors.joining(", "));
        var more = instances.size() - NAMES_SHOWN;
        return more > 0 ? Phrase.of("plan.andMore", shown, more) : Phrase.verbatim(shown);
    }

    /// Describes where an instance goes when the given member is evacuated.
    public static Phrase destination(String member, Destination destination) {
        return switch (destination) {
            case Destination.MovesTo(var target) -> Phrase.verbatim(target);
            case Destination.OneOf(var members) ->
                    Phrase.of("plan.to.oneOf", String.join(", ", members));
            case Destination.Probably(var target) -> Phrase.of("placement.to.probably", target);
            case Destination.ScriptletFails() -> Phrase.of("placement.to.fails");
            case Destination.StaysHere() -> Phrase.of("plan.to.stays", member);
            case Destination.Deleted() -> Phrase.verbatim("–");
            case Destination.NoMemberFits _ -> Phrase.of("plan.to.nobody");
            case Destination.NotReached() -> Phrase.of("plan.to.notReached");
            case Destination.NotPredictable _ -> Phrase.of("plan.to.unknown");
        };
    }

    /// Explains an instance's evacuation action and target, with the placement scriptlet's line
    /// that decided it.
    public static Phrase why(InstanceForecast one) {
        if (one.scriptlet().isEmpty() || one.destination() instanceof Destination.NoMemberFits) {
            return why(one.why(), one.destination());
        }
        var scripted = why(one.scriptlet().get(), one.destination());
        return one.why() instanceof Reason.Automatic
                ? scripted
                : new Phrase.Joined("; ", List.of(scripted, reason(one.why())));
    }

    /// Names the placement scriptlet's line that decided an instance's target, or says why the
    /// target cannot be predicted.
    public static Phrase why(ScriptletVerdict verdict, Destination destination) {
        return verdict.doubt()
                .filter(_ ->
                        destination instanceof Destination.NotPredictable && !verdict.mayFail())
                .map(ScriptletTexts::brief)
                .orElseGet(() -> ScriptletTexts.of(verdict.result()));
    }

    /// Explains why an instance gets its action or, if it has no known target, why not.
    static Phrase why(Reason reason, Destination destination) {
        return switch (destination) {
            case Destination.NoMemberFits(var misfits) when !misfits.isEmpty() ->
                    new Phrase.Joined(
                            "; ",
                            misfits.stream()
                                    .map(InstanceTexts::misfit)
                                    .distinct()
                                    .limit(2)
                                    .toList());
            case Destination.NoMemberFits _ -> Phrase.of("plan.why.noOther");
            case Destination.NotPredictable(var cause) ->
                    Phrase.of("plan.unforeseen." + word(cause));
            default -> reason(reason);
        };
    }

    private static Phrase reason(Reason reason) {
        return switch (reason) {
            case Reason.Automatic() -> Phrase.of("plan.why.automatic");
            case Reason.OwnSetting(var value) -> Phrase.of("plan.why.own", value);
            case Reason.RequestedMode _ -> Phrase.of("plan.why.requested");
            case Reason.StatefulMigration() -> Phrase.verbatim("migration.stateful");
            case Reason.DeviceCannotMove(var device, var type, var tie) ->
                    Phrase.of("plan.why.tie." + word(tie), device, type);
            case Reason.OnlyMember() -> Phrase.of("plan.why.noOther");
            case Reason.DiskMayMove(var device, var pool) ->
                    Phrase.of("plan.why.diskMayMove", device, pool);
        };
    }

    private static Phrase misfit(Destination.Misfit misfit) {
        return Phrase.of(
                "plan.misfit." + word(misfit.obstruction()), misfit.member(), misfit.detail());
    }

    /// Converts an enum constant to its form in message keys: `STAYS_UP` becomes `staysUp`.
    public static String word(Enum<?> value) {
        var words = value.name().toLowerCase(Locale.ROOT).split("_", -1);
        var key = new StringBuilder(words[0]);
        for (int i = 1; i < words.length; i++) {
            key.append(words[i].substring(0, 1).toUpperCase(Locale.ROOT))
                    .append(words[i].substring(1));
        }
        return key.toString();
    }
}
