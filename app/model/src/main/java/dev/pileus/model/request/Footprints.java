package dev.pileus.model.request;

import static dev.pileus.model.change.Right.ADMINISTER;
import static dev.pileus.model.change.Right.CREATE;
import static dev.pileus.model.change.Right.DELETE;
import static dev.pileus.model.change.Right.EDIT;
import static dev.pileus.model.change.Right.POWER;
import static dev.pileus.model.change.Right.SNAPSHOTS;

import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Instance;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.settings.SettingChange;
import java.util.List;
import java.util.stream.Stream;

/// Declares what the released requests touch. No switch has a default.
public final class Footprints {
    private final Subject subject;
    private final ClusterImage image;

    private Footprints(Subject subject, ClusterImage image) {
        this.subject = subject;
        this.image = image;
    }

    /// Returns the footprint of a request. A caller's own edits its subject, or the server.
    public static Footprint of(Plannable request, ClusterImage image) {
        return request instanceof ChangeRequest known
                ? new Footprints(request.subject(), image).of(known)
                : Footprint.of(request.needsAdministrator() ? ADMINISTER : EDIT, request.subject());
    }

    /// Returns the right that an operation needs on its volume. Attaching and detaching need
    /// [Right#EDIT] on the instance instead.
    public static Right right(VolumeChange.Kind operation) {
        return switch (operation) {
            case CREATE, COPY -> CREATE;
            case ATTACH, DETACH -> Right.NONE;
            case RESIZE, REVERT, MOVE -> EDIT;
            case SNAPSHOT, FORGET -> SNAPSHOTS;
            case DELETE -> DELETE;
        };
    }

    private Footprint of(ChangeRequest request) {
        return switch (request) {
            case InstanceRequest one -> ofInstances(one);
            case VolumeRequest one -> ofVolumes(one);
            case GroupRequest one -> needs(ADMINISTER).on(members(one));
            case MemberRequest.Remove(var member) -> needs(ADMINISTER).removing(member);
            case MemberRequest _ ->
                    needs(ADMINISTER).on(subject.all().stream().map(Subject::name).toList());
            case SettingsRequest(var changes) ->
                    needs(ADMINISTER).on(changes.stream().map(SettingChange::member).toList());
            case ArchiveRequest.Export _ -> inPlace(Right.BACKUPS);
            case ArchiveRequest.ImportVolume _ -> inPlace(CREATE);
            case ArchiveRequest.ImportInstance(_, _, _, var member) ->
                    needs(CREATE).on(member.isEmpty() ? image.cluster().serverName() : member);
            case ConfigChange.OfMember _ -> needs(EDIT).on(subject.name());
            case ConfigChange _, ScheduleRequest _, AccessRequest.RestrictClient _ -> needs(EDIT);
            case DefinitionChange.Define _ -> needs(CREATE).on(everyMember());
            case DefinitionChange.Delete(var entities) ->
                    needs(DELETE)
                            .on(
                                    entities.stream().anyMatch(Footprints::existsOnEveryMember)
                                            ? everyMember()
                                            : List.of());
            // A member that misses the new certificate cannot reach the others again.
            case ClusterRequest.ReplaceCertificate _ -> needs(ADMINISTER).on(everyMember());
            case ClusterRequest.Form _,
                    ClusterRequest.RevokeToken _,
                    AccessRequest.RevokeTrustToken _,
                    WarningRequest _ ->
                    needs(ADMINISTER);
            // An image belongs to no member, and an import that is cut off leaves nothing.
            case ImageChange.Upload _,
                    ImageChange.Download _,
                    ImageChange.Copy _,
                    DefinitionChange.CreateProfile _,
                    DefinitionChange.CreateProject _,
                    AccessRequest.IssueToken _ ->
                    needs(CREATE);
            case ImageChange.AddAlias _ -> needs(Right.ADD_ALIAS);
            case ImageChange.RemoveAlias _ -> needs(Right.REMOVE_ALIAS);
            case AccessRequest.RevokeClient _ -> needs(DELETE);
        };
    }

    private Footprint ofInstances(InstanceRequest request) {
        var instances = image.instancesOf(subject);
        return switch (request) {
            case InstanceRequest.Create(_, _, var target, var starts) ->
                    needs(CREATE).and(starts ? POWER : Right.NONE, subject).on(target);
            case InstanceRequest.ChangePower _ -> needs(POWER);
            case InstanceRequest.Delete _ ->
                    needs(DELETE).stopping(instances, Instance::isUp).on(livingMembers());
            // A virtual machine may migrate live.
            case InstanceRequest.Move(_, var target) ->
                    needs(EDIT)
                            .stopping(instances, one -> one.isUp() && !one.isVirtualMachine())
                            .on(target)
                            .on(livingMembers());
            case InstanceRequest.Rename _, InstanceRequest.Revert _ -> inPlace(EDIT);
            case InstanceRequest.Snapshot _ -> inPlace(SNAPSHOTS);
            case InstanceRequest.DeleteSnapshot _ -> needs(SNAPSHOTS);
        };
    }

    private Footprint ofVolumes(VolumeRequest request) {
        return switch (request) {
            case VolumeRequest.Create _ -> inPlace(CREATE);
            case VolumeRequest.Copy(_, _, _, var target) -> inPlace(CREATE).on(target);
            case VolumeRequest.Move(_, var target) -> inPlace(EDIT).on(target);
            case VolumeRequest.Resize _, VolumeRequest.Revert _ -> inPlace(EDIT);
            case VolumeRequest.Snapshot _ -> inPlace(SNAPSHOTS);
            case VolumeRequest.DeleteSnapshot _ -> needs(SNAPSHOTS);
            case VolumeRequest.Delete _ -> needs(DELETE);
            case VolumeRequest.Batch(var kind, _, _) when kind == VolumeChange.Kind.DELETE ->
                    needs(DELETE);
            case VolumeRequest.Batch(var kind, _, var target) ->
                    inPlace(right(kind)).on(kind == VolumeChange.Kind.MOVE ? target : "");
            case VolumeRequest.Attach(_, var instance, _) -> edits(instance);
            case VolumeRequest.Detach(_, var instance) -> edits(instance);
        };
    }

    /// Returns the members that join or leave a group, which decides where instances may go.
    private List<String> members(GroupRequest request) {
        return switch (request) {
            case GroupRequest.Create(_, _, var members) -> members;
            case GroupRequest.Edit(_, _, _, var added, var removed) ->
                    Stream.concat(added.stream(), removed.stream()).toList();
            case GroupRequest.Delete(var name) ->
                    image.group(name).map(ClusterGroup::members).orElse(List.of());
        };
    }

    private Footprint needs(Right right) {
        return Footprint.of(right, subject);
    }

    private Footprint inPlace(Right right) {
        return needs(right).onMembersOf(subject, image);
    }

    private static Footprint edits(InstanceKey instance) {
        return Footprint.of(EDIT, new Entity.Instance(instance.project(), instance.name()));
    }

    /// Returns whether each member must take part, so that one that goes down leaves the pool or
    /// network half made.
    private static boolean existsOnEveryMember(Entity entity) {
        return entity instanceof Entity.StoragePool || entity instanceof Entity.Network;
    }

    private List<String> everyMember() {
        return image.members().stream().map(MemberImage::name).toList();
    }

    /// Returns the members of the subject's instances, except dead ones: a rescue does not involve
    /// them.
    private List<String> livingMembers() {
        return image.instancesOf(subject).stream()
                .flatMap(instance -> image.member(instance.location()).stream())
                .filter(member -> !member.isSilent())
                .map(MemberImage::name)
                .toList();
    }
}
