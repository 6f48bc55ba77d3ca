package dev.pileus.model.instances.copies;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.client.Accepted;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.images.ImageRemotes;
import dev.pileus.model.definitions.images.LocalImages;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Map;

/// Replaces the root disk of an instance with an image. Incus checks neither the protection of the
/// instance nor the architecture of the image before it deletes the disk, so the plan does.
public record InstanceRebuild(InstanceSource source, boolean keepsSnapshots)
        implements DiskOperation {
    /// Plans a rebuild.
    ///
    /// @param snapshots the names of the instance's snapshots
    public static CopyPlan plan(
            InstanceKey instance,
            InstanceSource source,
            List<String> snapshots,
            ClusterImage cluster,
            String remote) {
        var name = source.alias().isEmpty() ? source.fingerprint() : source.alias();
        var draft =
                new CopyDraft(
                        cluster,
                        remote,
                        instance,
                        "copies.rebuild.",
                        instance.title(),
                        name.replaceFirst("^([0-9a-f]{12})[0-9a-f]{52}$", "$1"));
        var commands = draft.commands;
        boolean keeps = cluster.capabilities().instances().rebuildsWithSnapshots();
        return draft.complete(found -> {
            draft.refuseIf(
                    !cluster.capabilities().instances().rebuildsInstances(),
                    "copies.rebuild.unsupported");
            draft.refuseIf(isProtected(found), "copies.rebuild.protected", instance.title());
            draft.refuseAny(keeps ? List.of() : snapshots, "copies.rebuild.snapshots");
            draft.loses(
                    List.of(
                            Effect.of(
                                    Effect.Kind.DATA_LOST,
                                    Affected.of(instance),
                                    "copies.rebuild.effect")),
                    Remark.danger("copies.rebuild.loses", instance.title()),
                    Phrase.of("copies.rebuild.consent", instance.title()));
            var command =
                    ImageRemotes.command(
                            source,
                            commands,
                            image ->
                                    commands.command("rebuild")
                                            .arguments(image, commands.named(instance.name()))
                                            .project(instance.project())
                                            .line());
            var pinned = source.isElsewhere() ? source : localImage(draft, found, name);
            draft.whileStopped(found, new InstanceRebuild(pinned, keeps), command, instance);
            draft.warnIf(
                    source.isElsewhere(),
                    "copies.rebuild.download",
                    source.server(),
                    found.architecture());
        });
    }

    /// Checks a local image, and names it by fingerprint, since its alias may move.
    private static InstanceSource localImage(CopyDraft draft, Instance instance, String name) {
        var image = new LocalImages(draft.cluster.definitions(), instance.project()).named(name);
        draft.refuseIf(image.isEmpty(), "instances.image.unknown", instance.project());
        image.ifPresent(one -> {
            draft.refuseIf(
                    !one.type().equals(instance.type()),
                    "copies.rebuild.type",
                    instance.isVirtualMachine() ? 1 : 0);
            draft.refuseIf(
                    !one.architecture().equals(instance.architecture()),
                    "copies.rebuild.architecture",
                    one.architecture(),
                    instance.architecture());
        });
        return InstanceSource.fingerprint(image.map(one -> one.fingerprint()).orElse(name));
    }

    private static boolean isProtected(Instance instance) {
        return Flags.isOn(instance.setting("security.protection.delete"));
    }

    @Override
    public void check(ServerApi server, Instance now) {
        if (isProtected(now)
                || (!keepsSnapshots
                        && !server.instances().snapshots(now.project(), now.name()).isEmpty())) {
            throw OfflineTask.changed(now);
        }
    }

    @Override
    public List<Postcondition> postconditions(InstanceKey instance) {
        var image = Map.of("volatile.base_image", source.isElsewhere() ? "" : source.fingerprint());
        return List.of(StoredObjects.instance(instance).isCreatedWith(image));
    }

    @Override
    public Accepted begin(ServerApi server, InstanceKey instance) {
        return server.instances().rebuild(instance.project(), instance.name(), source);
    }
}
