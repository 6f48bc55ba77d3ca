package dev.pileus.model.backup.proof;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.backup.restore.BackupChoice;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.backup.restore.KeyTranslation;
import dev.pileus.model.backup.restore.RestoreSelection;
import dev.pileus.model.backup.restore.TargetCheck;
import dev.pileus.model.backup.store.FolderRequest;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import java.util.HashMap;

/// A request to test the archives that a restore would take, in one cluster.
@JsonTypeName("backup-proof")
public record BackupProof(BackupLocation from, ProofRequest options)
        implements FolderRequest<ProofPlan> {
    private record Testing(String name) implements Subject {}

    @Override
    public Subject subject() {
        return new Testing(from.name());
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.ADMINISTER, subject()).on(draft(facts).members());
    }

    @Override
    public ProofPlan read(Sources sources, ClusterImage image) {
        var choice =
                BackupChoice.of(
                        from,
                        sources.book().directory(),
                        RestoreSelection.EVERYTHING,
                        sources.clock());
        var origin = choice.backup().requireManifest().cluster();
        var server = sources.connection().api();
        var owner = ScratchOwner.of(sources.book().directory(), sources.connection().cluster());
        var ways = new HashMap<String, MemberUpload>();
        var planner =
                new TrialPlanner(
                        choice,
                        choice.definitions().projects(),
                        options,
                        owner.newProject(),
                        image,
                        TargetCheck.standaloneSpace(server, image),
                        KeyTranslation.from(origin.product(), origin.version(), server, image),
                        member ->
                                ways.computeIfAbsent(member, _ -> MemberUpload.to(server, member)));
        return new ProofPlan(planner, owner, sources.clock());
    }
}
