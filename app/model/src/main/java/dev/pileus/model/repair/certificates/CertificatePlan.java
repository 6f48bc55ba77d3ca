package dev.pileus.model.repair.certificates;

import dev.pileus.model.change.Effect;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanWrapper;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.rolling.MemberRun.Step;
import dev.pileus.model.settings.certificates.CertificateChange;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Replaces the cluster certificate, and then pins it in the saved connections.
///
/// @param command the stock client's equivalent; empty if the pair is not in files
record CertificatePlan(
        CertificateChange draft, String command, ClusterCertificateRequest.SavedPins pins)
        implements StepPlan, PlanWrapper {

    @Override
    public String key() {
        return draft.key();
    }

    @Override
    public List<Object> arguments() {
        return draft.arguments();
    }

    @Override
    public List<Step> steps() {
        return draft.steps().stream()
                .map(step ->
                        new Step(
                                step.subject(), step.action(), step.effect(), command, step.task()))
                .toList();
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return draft.effects(image);
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public List<Remark> obstacles() {
        return draft.obstacles();
    }

    @Override
    public List<Remark> cautions() {
        var cautions = new ArrayList<>(draft.cautions());
        if (isInstalled()) {
            cautions.add(Remark.caution("certificate.plan.installed"));
        }
        return cautions;
    }

    /// Returns the whole chain in its order, of which the request names only the first certificate.
    @Override
    public List<String> identities() {
        var chain = draft.next().chain().stream().map(Fingerprint::of).map(Fingerprint::hex);
        return List.of(String.join(" ", chain.toList()));
    }

    /// Pins a certificate that the cluster has accepted, even if not every member presents it.
    @Override
    public Outcome run(StepContext context, Progress progress) {
        var outcome = StepPlan.super.run(context, progress);
        if (!outcome.isDone() || isInstalled()) {
            return outcome;
        }
        var remarks = new ArrayList<>(outcome.remarks());
        var next = draft.next().fingerprint();
        try {
            pins.replace(draft.before(), draft.next().chain());
        } catch (IOException unwritable) {
            remarks.add(
                    new Remark(
                            Tone.CAUTION,
                            Phrase.of("certificate.unsaved", ErrorTexts.of(unwritable)),
                            Phrase.of("certificate.unsaved.detail", next.shortForm())));
        }
        remarks.add(
                new Remark(
                        Tone.NEUTRAL,
                        Phrase.of("certificate.plan.clients"),
                        Phrase.of("certificate.plan.clients.detail", next.hex())));
        return new Outcome(true, remarks, outcome.states(), outcome.followUp());
    }

    private boolean isInstalled() {
        return draft.before().equals(draft.next().fingerprint());
    }
}
