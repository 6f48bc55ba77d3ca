package dev.pileus.model.transfer;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.transfer.TransferOptions.Mode;
import java.util.List;

/// A request to copy, refresh or move an instance to another cluster.
@JsonTypeName("transfer")
public record TransferRequest(InstanceKey instance, OtherCluster target, TransferOptions options)
        implements PlanRequest, Need<TransferSurvey> {
    @Override
    public Entity subject() {
        return new Entity.Instance(instance.project(), instance.name());
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of(this);
    }

    @Override
    public TransferSurvey read(Sources sources, ClusterImage image) {
        return TransferSurvey.read(sources, instance, target.read(sources), options);
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        var survey = facts.get(this);
        var copy = survey.place().instance();
        var here =
                Footprint.of(survey.mode() == Mode.ARCHIVE ? Right.BACKUPS : Right.EDIT, subject())
                        .on(survey.instance().location());
        var there = survey.place().creating(copy);
        if (survey.moves()) {
            here = here.and(Right.DELETE, subject()).and(Right.EDIT, subject());
        }
        if (survey.moves() || survey.earlier().isPresent()) {
            there = there.and(Right.EDIT, copy);
        }
        if (survey.former().isPresent()) {
            there = there.and(Right.DELETE, copy);
            for (var volume : survey.former().get().volumes()) {
                there = there.and(Right.EDIT, volume.entity()).and(Right.DELETE, volume.entity());
            }
        }
        var replaced = survey.replaced();
        if (replaced.isPresent()) {
            there =
                    there.and(Right.DELETE, copy)
                            .on(replaced.get().planned().instance().location());
        }
        if (survey.deletes()) {
            here = here.and(Right.BACKUPS, subject());
            there = there.and(Right.BACKUPS, copy);
        }
        if (survey.restarts()) {
            here = here.and(Right.POWER, subject());
            there = there.and(Right.POWER, copy);
        }
        for (var volume : survey.volumes()) {
            here = here.and(volume.footprint(survey.target()));
        }
        for (var volume : survey.deletedVolumes()) {
            here = here.and(Right.DELETE, volume.entity());
        }
        return here.elsewhere(survey.target().image(), there);
    }

    @Override
    public TransferPlan draft(PlanFacts facts) {
        return new TransferChecks(facts.get(this), facts.image()).plan();
    }

    /// Returns true, since a failed run undoes its stop and start: no step may be skipped later.
    @Override
    public boolean plansRemainder() {
        return true;
    }
}
