package dev.pileus.model.instances;

import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.instances.apart.ApartLaunch;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;

/// A creation that breaks a rule, with the cautions that the released plan cannot hold.
public record CautionedCreation(InstanceCreation creation, List<Remark> cautions)
        implements StepPlan {
    /// Returns the creation itself if it keeps every rule.
    public static PlannedChange of(InstanceCreation creation, ClusterImage image) {
        var cautions =
                new ApartLaunch(image, creation.project(), creation.wanted())
                        .cautions(creation.target());
        return cautions.isEmpty() ? creation : new CautionedCreation(creation, cautions);
    }

    @Override
    public String key() {
        return creation.key();
    }

    @Override
    public List<Object> arguments() {
        return creation.arguments();
    }

    @Override
    public List<Step> steps() {
        return creation.steps();
    }

    @Override
    public Phrase failure(Step step) {
        return creation.failure(step);
    }
}
