package dev.pileus.model.request;

import dev.pileus.api.Instance;
import dev.pileus.model.internal.rights.Right;
import dev.pileus.model.internal.wiring.Footprints;
import dev.pileus.model.request.internal.CopyRequest;
import dev.pileus.model.request.internal.FieldEdit;
import dev.pileus.model.request.internal.IsoRequest;
import dev.pileus.model.request.internal.ResourceRequest;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.store.Subject;
import dev.pileus.model.text.Remark;
import java.util.Optional;
import java.util.function.Predicate;

/// The rights that requests need. A request that is not listed here edits its subject.
final class RequestRights {
    private RequestRights() {}

    /// Returns the first right that the client is known to lack for any step of a request.
    static Optional<Remark> refusal(Plannable request, ClusterImage image) {
        return onSubject(request)
                .refusal(request.subject(), image)
                .or(() -> ofOtherSteps(request, image));
    }

    private static Right onSubject(Plannable request) {
        return switch (request) {
            case InstanceRequest.Create _,
                    ArchiveRequest.ImportInstance _,
                    ArchiveRequest.ImportVolume _,
                    DefinitionChange.Define _,
                    DefinitionChange.CreateProfile _,
                    DefinitionChange.CreateProject _,
                    ImageChange.Upload _,
                    IsoRequest.Upload _,
                    ImageChange.Download _,
                    ImageChange.Copy _,
                    VolumeRequest.Create _,
                    VolumeRequest.Copy _,
                    ResourceRequest.Create _,
                    AccessRequest.IssueToken _ ->
                    Right.CREATE;
            case InstanceRequest.Delete _,
                    DefinitionChange.Delete _,
                    VolumeRequest.Delete _,
                    ResourceRequest.Delete _,
                    AccessRequest.RevokeClient _ ->
                    Right.DELETE;
            case InstanceRequest.Snapshot _,
                    InstanceRequest.DeleteSnapshot _,
                    VolumeRequest.Snapshot _,
                    VolumeRequest.DeleteSnapshot _ ->
                    Right.SNAPSHOTS;
            case ConfigChange _,
                    FieldEdit _,
                    ResourceRequest.Edit _,
                    AccessRequest.RestrictClient _ ->
                    Right.EDIT;
            case InstanceRequest.ChangePower _ -> Right.POWER;
            case CopyRequest.Publish _, CopyRequest.FromSnapshot _ -> Right.NONE;
            case ArchiveRequest.Export _ -> Right.BACKUPS;
            case ImageChange.AddAlias _ -> Right.ADD_ALIAS;
            case ImageChange.RemoveAlias _ -> Right.REMOVE_ALIAS;
            case VolumeRequest.Attach _, VolumeRequest.Detach _ -> Right.NONE;
            case VolumeRequest.Batch batch -> Footprints.right(batch.kind());
            default -> request.needsAdministrator() ? Right.ADMINISTER : Right.EDIT;
        };
    }

    private static Optional<Remark> ofOtherSteps(Plannable request, ClusterImage image) {
        return switch (request) {
            case InstanceRequest.Create create when create.starts() ->
                    Right.POWER.refusal(create.subject(), image);
            case InstanceRequest.Delete _ -> ofStopping(request, Instance::isUp, image);
            // A virtual machine may migrate live.
            case InstanceRequest.Move _ ->
                    ofStopping(request, one -> one.isUp() && !one.isVirtualMachine(), image);
            case CopyRequest copy -> ofCopy(copy, image);
            case VolumeRequest.Attach attach ->
                    Right.EDIT.refusal(entity(attach.instance()), image);
            case VolumeRequest.Detach detach ->
                    Right.EDIT.refusal(entity(detach.instance()), image);
            default -> Optional.empty();
        };
    }

    private static Optional<Remark> ofCopy(CopyRequest request, ClusterImage image) {
        var project = request.instance().project();
        var stopping = ofStopping(request, Instance::isUp, image);
        return switch (request) {
            case CopyRequest.Publish(_, var publication) ->
                    Right.CREATE
                            .refusal(
                                    new Entity.Image(
                                            image.definitions().home(project, "features.images"),
                                            ""),
                                    image)
                            .or(() -> stopping.filter(_ -> publication.snapshot().isEmpty()));
            case CopyRequest.FromSnapshot(_, var copy, var starts) ->
                    ofCreating(new InstanceKey(project, copy.name()), starts, image);
            case CopyRequest.ToProject(var instance, var move) ->
                    ofCreating(
                                    new InstanceKey(move.project(), instance.name()),
                                    image.instance(instance).filter(Instance::isUp).isPresent(),
                                    image)
                            .or(() -> stopping);
            case CopyRequest.Rebuild _, CopyRequest.ToPool _ -> stopping;
        };
    }

    private static Optional<Remark> ofCreating(
            InstanceKey instance, boolean starts, ClusterImage image) {
        return Right.CREATE
                .refusal(entity(instance), image)
                .or(() -> Right.POWER.refusal(entity(instance), image).filter(_ -> starts));
    }

    private static Optional<Remark> ofStopping(
            Plannable request, Predicate<Instance> stops, ClusterImage image) {
        var stopped =
                image.instancesOf(request.subject()).stream()
                        .filter(stops)
                        .map(one -> entity(InstanceKey.of(one)))
                        .toList();
        return Subject.of(stopped).flatMap(all -> Right.POWER.refusal(all, image));
    }

    private static Entity entity(InstanceKey instance) {
        return new Entity.Instance(instance.project(), instance.name());
    }
}
