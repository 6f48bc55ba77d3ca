package dev.pileus.model.planfile;

import dev.pileus.model.backup.job.BackupRequest;
import dev.pileus.model.backup.job.PruneRequest;
import dev.pileus.model.backup.proof.BackupProof;
import dev.pileus.model.backup.putback.PutBackRequest;
import dev.pileus.model.backup.restore.RestoreRequest;
import dev.pileus.model.balance.moves.BalanceRequest;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.instances.apart.ApartRequest;
import dev.pileus.model.instances.copies.CopyRequest;
import dev.pileus.model.instances.forms.FieldEdit;
import dev.pileus.model.instances.forms.TagRequest;
import dev.pileus.model.instances.iso.IsoRequest;
import dev.pileus.model.join.MembershipRequest;
import dev.pileus.model.repair.certificates.ClusterCertificateRequest;
import dev.pileus.model.resources.edits.ResourceRequest;
import dev.pileus.model.transfer.TransferRequest;
import dev.pileus.model.transfer.VolumeTransferRequest;
import java.util.List;

/// The requests that plan files hold in format 2. The released `ChangeRequest` lists its own.
public final class RequestKinds {
    /// One record, or one sealed interface of records, per feature. Their names and those of their
    /// components are the names in the file.
    public static final List<Class<? extends PlanRequest>> ALL =
            List.of(
                    CopyRequest.class, // instances
                    IsoRequest.class, // installation media
                    BackupRequest.class,
                    BackupProof.class,
                    PruneRequest.class,
                    RestoreRequest.class,
                    PutBackRequest.class,
                    TransferRequest.class,
                    VolumeTransferRequest.class,
                    MembershipRequest.class,
                    ApartRequest.class,
                    BalanceRequest.class,
                    ClusterCertificateRequest.class,
                    TagRequest.class,
                    FieldEdit.class, // forms
                    ResourceRequest.class); // every ResourceKind

    private RequestKinds() {}
}
