package dev.pileus.model.members;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.maintenance.Caution;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.status.CautionTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Optional;

/// Finds the reason why an evacuation or a restore is certain to fail. Reads the same facts as
/// Health, but not its findings, so a mute has no effect here.
final class MaintenanceRefusals {
    private MaintenanceRefusals() {}

    static Optional<Remark> of(MaintenanceForecast forecast, ClusterImage image) {
        for (var risk : forecast.failuresWithReturn(image)) {
            if (risk.isRefusal()) {
                return Optional.of(risk.remark());
            }
        }
        for (var caution : forecast.cautions()) {
            var remark = CautionTexts.remark(forecast.member(), caution);
            // A missing target is a danger only on the servers that fail for it.
            if (caution instanceof Caution.NoTarget && remark.orElseThrow().tone() == Tone.DANGER) {
                var headline = remark.orElseThrow().headline();
                return Optional.of(
                        new Remark(Tone.DANGER, headline, Phrase.of("plan.obstacle.noTarget")));
            }
            if (caution instanceof Caution.Refused(_, var why)
                    && why == Caution.Refusal.NOT_STATEFUL
                    && remark.isPresent()) {
                return remark;
            }
        }
        return Optional.empty();
    }
}
