package dev.pileus.model.internal.backup.proof;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.internal.backup.restore.KeyTranslation;
import dev.pileus.model.internal.backup.restore.MemberUpload;
import dev.pileus.model.internal.backup.restore.TargetCheck;
import dev.pileus.model.internal.backup.store.StoredBackup;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Subject;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;

/// The request to test a backup in one cluster. Its plan is fixed, since it rests on files that
/// were read once.
public final class BackupProof implements Plannable {
    private final ProofPlan plan;
    private final Subject subject;

    private record Testing(String name) implements Subject {}

    private BackupProof(ProofPlan plan, String backup) {
        this.plan = plan;
        subject = new Testing(backup);
    }

    /// Reads the backup's definitions and what the image lacks, and changes no cluster; blocks.
    ///
    /// @param configuration the console's configuration directory
    /// @param ended runs after the test, whatever its outcome, on the test's thread
    /// @throws FailedException if the backup has no usable manifest
    public static BackupProof read(
            StoredBackup backup,
            ProofRequest request,
            ServerApi server,
            ClusterImage image,
            Path configuration,
            InstantSource time,
            Runnable ended) {
        var manifest = backup.requireManifest();
        var target = image.server().environment();
        var owner = ScratchOwner.of(configuration, target.certificateFingerprint());
        var ways = new HashMap<String, MemberUpload>();
        var planner =
                new TrialPlanner(
                        backup,
                        backup.definitions().projects(),
                        request,
                        owner.newProject(),
                        image,
                        TargetCheck.standaloneSpace(server, image),
                        KeyTranslation.from(manifest.cluster().product(), server, image),
                        member ->
                                ways.computeIfAbsent(member, _ -> MemberUpload.to(server, member)));
        return new BackupProof(new ProofPlan(planner, owner, time, ended), backup.id());
    }

    /// Returns whether the plan already shows that something will not be proven.
    public boolean leavesOut() {
        return plan.leavesOut();
    }

    @Override
    public Subject subject() {
        return subject;
    }

    @Override
    public boolean needsAdministrator() {
        return true;
    }

    @Override
    public PlannedChange draft(ClusterImage image, PlanningContext context) {
        return plan;
    }
}
