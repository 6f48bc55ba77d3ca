package dev.pileus.model.internal.wiring;

import dev.pileus.model.internal.apart.edit.ApartRequest;
import dev.pileus.model.internal.backup.job.BackupRequest;
import dev.pileus.model.internal.backup.job.PruneRequest;
import dev.pileus.model.internal.backup.proof.BackupProof;
import dev.pileus.model.internal.backup.putback.PutBackRequest;
import dev.pileus.model.internal.backup.restore.RestoreRequest;
import dev.pileus.model.internal.balance.moves.BalanceRequest;
import dev.pileus.model.internal.certificates.ClusterCertificateRequest;
import dev.pileus.model.internal.edits.ResourceRequest;
import dev.pileus.model.internal.forms.FieldEdit;
import dev.pileus.model.internal.forms.TagRequest;
import dev.pileus.model.internal.instances.copies.CopyRequest;
import dev.pileus.model.internal.instances.iso.IsoRequest;
import dev.pileus.model.internal.join.MembershipRequest;
import dev.pileus.model.internal.planning.PlanRequest;
import dev.pileus.model.internal.transfer.TransferRequest;
import dev.pileus.model.internal.transfer.VolumeTransferRequest;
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
