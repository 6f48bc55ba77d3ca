package dev.pileus.model.repair.wayout;

import dev.pileus.client.ClientException;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.settings.SettingChange;
import dev.pileus.model.settings.certificates.AcmeStatus;
import dev.pileus.model.text.Phrase;

/// Switches ACME off if it is on, so that it does not overwrite a repaired certificate. The keys
/// are read when the step runs, and a failure is only noted, since a cluster that needs the repair
/// may not answer.
record AcmeSwitchOff() implements Task {
    @Override
    public void run(StepContext context) {
        context.readBack().found(switchOff(context));
    }

    private static ResultFinding switchOff(StepContext context) {
        try {
            var config = context.server().server().get().config();
            if (!AcmeStatus.isOn(config)) {
                return ResultFinding.holds();
            }
            var agreement = config.getOrDefault(AcmeStatus.AGREEMENT, "");
            new SettingChange("", AcmeStatus.AGREEMENT, agreement, "").write().run(context);
            return ResultFinding.noted(Phrase.of("diagnosis.certificate.acme.off"));
        } catch (ClientException | FailedException failure) {
            return ResultFinding.noted(
                    Phrase.of("diagnosis.certificate.acme.unknown", ErrorTexts.of(failure)));
        }
    }
}
