package dev.pileus.model.instances.forms;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.Instance;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.KindReview;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.resources.edits.SharedEdit;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;

/// Changes single fields of an instance, profile, project, network or pool, and keeps all others as
/// the server has them at that moment.
///
/// @param afterRestart the changed keys that a running instance gets only when it restarts
@JsonTypeName("field-edit")
public record FieldEdit(Entity subject, List<FieldChange> changes, List<String> afterRestart)
        implements PlanRequest {
    public FieldEdit {
        changes = List.copyOf(changes);
        afterRestart = List.copyOf(afterRestart);
        if (FormTarget.of(subject).isEmpty()) {
            throw new IllegalArgumentException(subject + " has no form");
        }
    }

    /// Returns the request that saves the draft of a form.
    public static FieldEdit of(ConfigForm form) {
        return new FieldEdit(
                form.subject(), form.draft().changes(), form.changedKeys(KeyEffect.RESTART));
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    public boolean plansRemainder() {
        return false;
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.EDIT, subject)
                .on(changes.stream().map(change -> change.field().member()).toList());
    }

    @Override
    public SharedEdit draft(PlanFacts facts) {
        var image = facts.image();
        var target = FormTarget.of(subject).orElseThrow();
        var running = target.configured(image).stream().filter(Instance::isUp).toList();
        var cautions = new ArrayList<Remark>();
        if (!running.isEmpty() && !afterRestart.isEmpty()) {
            cautions.add(caution("forms.plan.restart", afterRestart));
        }
        var refused =
                changes.stream()
                        .filter(change -> change.is(SharedConfig.Section.CONFIG))
                        .map(change -> change.field().key())
                        .filter(KeyEffect::needsStoppedMachine)
                        .toList();
        if (!refused.isEmpty() && running.stream().anyMatch(Instance::isVirtualMachine)) {
            cautions.add(caution("forms.plan.stop", refused));
        }
        var commands = new StockCommands(image.server().product(), facts.remote());
        return SharedEdit.of(target.write(changes), image)
                .withCommands(new FieldCommands(commands, subject).of(changes))
                .with(new KindReview(List.of(), cautions, List.of()));
    }

    private static Remark caution(String text, List<String> keys) {
        return new Remark(Tone.CAUTION, Phrase.of(text, String.join(", ", keys)));
    }
}
