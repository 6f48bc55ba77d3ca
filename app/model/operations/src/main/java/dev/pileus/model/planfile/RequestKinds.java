package dev.pileus.model.planfile;

import dev.pileus.model.archives.ImportRequest;
import dev.pileus.model.backup.export.ExportRequest;
import dev.pileus.model.backup.job.BackupRequest;
import dev.pileus.model.backup.job.PruneRequest;
import dev.pileus.model.backup.proof.BackupProof;
import dev.pileus.model.backup.putback.PutBackRequest;
import dev.pileus.model.backup.restore.RestoreRequest;
import dev.pileus.model.balance.moves.BalanceRequest;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.definitions.ImageChange;
import dev.pileus.model.definitions.VolumeRequest;
import dev.pileus.model.definitions.warnings.WarningRequest;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.apart.ApartRequest;
import dev.pileus.model.instances.copies.CopyRequest;
import dev.pileus.model.instances.forms.FieldEdit;
import dev.pileus.model.instances.forms.TagRequest;
import dev.pileus.model.instances.iso.IsoRequest;
import dev.pileus.model.instances.mover.FinishMoveRequest;
import dev.pileus.model.instances.schedules.ScheduleRequest;
import dev.pileus.model.join.MembershipRequest;
import dev.pileus.model.join.token.FormationRequest;
import dev.pileus.model.members.GroupRequest;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.members.ReleaseWorkRequest;
import dev.pileus.model.members.tokens.RevokeTokenRequest;
import dev.pileus.model.repair.certificates.ClusterCertificateRequest;
import dev.pileus.model.repair.certificates.MemberCertificateRequest;
import dev.pileus.model.repair.wayout.DaemonRestartRequest;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.model.resources.edits.ResourceRequest;
import dev.pileus.model.settings.SettingsRequest;
import dev.pileus.model.settings.access.AccessRequest;
import dev.pileus.model.settings.certificates.AcmeRequest;
import dev.pileus.model.shutdown.ShutdownRequest;
import dev.pileus.model.shutdown.StartupRequest;
import dev.pileus.model.transfer.TransferRequest;
import dev.pileus.model.transfer.VolumeTransferRequest;
import java.util.List;

/// The requests that plan files hold.
public final class RequestKinds {
    /// One record, or one sealed interface of records, per feature. Their names and those of their
    /// components are the names in the file.
    public static final List<Class<? extends PlanRequest>> ALL =
            List.of(
                    ConfigChange.class,
                    FieldEdit.class,
                    ResourceRequest.class,
                    DefinitionChange.class,
                    ImageChange.class,
                    VolumeRequest.class,
                    WarningRequest.class,
                    SettingsRequest.class,
                    AccessRequest.class,
                    ImportRequest.class,
                    InstanceRequest.class,
                    FinishMoveRequest.class,
                    ApartRequest.class,
                    CopyRequest.class,
                    IsoRequest.class,
                    ScheduleRequest.class,
                    TagRequest.class,
                    MemberRequest.class,
                    GroupRequest.class,
                    ReleaseWorkRequest.class,
                    RevokeTokenRequest.class,
                    ExportRequest.class,
                    BackupRequest.class,
                    BackupProof.class,
                    PruneRequest.class,
                    RestoreRequest.class,
                    PutBackRequest.class,
                    TransferRequest.class,
                    VolumeTransferRequest.class,
                    ShutdownRequest.class,
                    StartupRequest.class,
                    BalanceRequest.class,
                    ClusterCertificateRequest.class,
                    MemberCertificateRequest.class,
                    DaemonRestartRequest.class,
                    AcmeRequest.class,
                    FormationRequest.class,
                    MembershipRequest.class);

    private RequestKinds() {}

    /// Returns whether a plan file can hold the request.
    public static boolean includes(PlanRequest request) {
        return ALL.stream().anyMatch(kind -> kind.isInstance(request));
    }
}
