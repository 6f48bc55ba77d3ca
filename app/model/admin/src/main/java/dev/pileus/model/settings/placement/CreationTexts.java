package dev.pileus.model.settings.placement;

import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.placement.PlacementPrediction;
import dev.pileus.model.forecast.placement.ScriptletResult;
import dev.pileus.model.forecast.placement.ScriptletTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;

/// Says where a new instance will be created.
public final class CreationTexts {
    private CreationTexts() {}

    /// Describes the predicted member for a new instance; the remark is a warning if the creation
    /// may fail.
    public static Remark of(PlacementPrediction prediction) {
        var verdict = prediction.scriptlet();
        var line = verdict.map(one -> ScriptletTexts.of(one.result()));
        if (verdict.filter(one -> one.result() instanceof ScriptletResult.Fails).isPresent()) {
            boolean certain = verdict.get().doubt().isEmpty();
            return new Remark(
                    certain ? Tone.DANGER : Tone.CAUTION,
                    Phrase.of(
                            certain ? "placement.new.fails" : "placement.new.mayFail",
                            line.orElseThrow()));
        }
        var destination = prediction.destination();
        if (destination instanceof Destination.NoMemberFits) {
            return Remark.danger("instances.place.none");
        }
        if (destination.targets().isEmpty()) {
            return Remark.neutral("instances.place.unknown");
        }
        var headline =
                Phrase.of(
                        destination instanceof Destination.Probably
                                ? "placement.new.probably"
                                : "instances.place",
                        String.join(" / ", destination.targets()));
        return line.map(why ->
                        new Remark(Tone.NEUTRAL, headline, Phrase.of("placement.new.by", why)))
                .orElse(new Remark(Tone.NEUTRAL, headline));
    }
}
