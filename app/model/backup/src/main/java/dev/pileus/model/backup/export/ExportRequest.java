package dev.pileus.model.backup.export;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.backup.run.LiveExport;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.MissingSubject;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.RefusedPlan;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.instances.InstanceRefusals;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Writes an instance or a custom volume to a file on this computer, compressed as the file's name
/// says.
///
/// @param replaces whether an existing file may be overwritten
@JsonTypeName("archive.export")
public record ExportRequest(Entity subject, Path file, boolean withSnapshots, boolean replaces)
        implements PlanRequest {
    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.copyOf(LiveExport.Planning.of(subject, file, image).stream().toList());
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.BACKUPS, subject).onMembersOf(subject, facts.image());
    }

    @Override
    public PlannedChange draft(PlanFacts facts) {
        if (!(subject instanceof Entity.Instance || subject instanceof Entity.Volume)) {
            return new MissingSubject(subject.name());
        }
        var live = facts.find(new LiveExport.Planning(subject, file)).orElse(Optional.empty());
        var plan = new ExportPlan(subject, file, withSnapshots, replaces, facts.commands(), live);
        return new InstanceRefusals(facts.image())
                .ofDisks(subject)
                .<PlannedChange>map(reason -> new RefusedPlan(plan, reason, true))
                .orElse(plan);
    }

    @Override
    public boolean plansRemainder() {
        return false;
    }
}
