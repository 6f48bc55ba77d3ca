package dev.pileus.model.instances.copies;

import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.NewImage;
import dev.pileus.client.Accepted;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.images.LocalImages;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Map;

/// Publishes an instance or a snapshot as a private image.
///
/// @param snapshot empty for the instance's current state
/// @param description empty to keep that of the instance's own image
public record ImagePublication(String snapshot, String alias, String description)
        implements DiskOperation {
    /// Returns whether all servers and stock clients accept an alias.
    public static boolean isAlias(String alias) {
        return alias.matches("[A-Za-z0-9]([\\w./-]{0,62}[A-Za-z0-9])?");
    }

    public CopyPlan plan(InstanceKey instance, ClusterImage cluster, String remote) {
        var draft =
                new CopyDraft(
                        cluster,
                        remote,
                        instance,
                        "copies.publish.",
                        source(instance.title()),
                        alias);
        return draft.complete(found -> {
            var images = new LocalImages(cluster.definitions(), instance.project());
            draft.refuseIf(!isAlias(alias), "copies.alias.bad");
            draft.refuseIf(images.named(alias).isPresent(), "instances.name.taken", alias);
            var command = command(instance, draft.commands);
            if (snapshot.isEmpty()) {
                draft.whileStopped(found, this, command, instance);
            } else {
                draft.onSnapshot(found, source(instance.title()), this, command);
            }
            draft.add(Remark.caution("copies.publish.secrets", images.home()));
            draft.warnOfAny(
                    DeviceFilters.names(found.expandedDevices(), DeviceFilters::isAttachedDisk),
                    "copies.publish.disks");
        });
    }

    private String source(String instance) {
        return snapshot.isEmpty() ? instance : instance + "/" + snapshot;
    }

    private String command(InstanceKey instance, StockCommands commands) {
        var command =
                commands.command("publish").arguments(commands.named(source(instance.name())));
        if (!commands.remote().isEmpty()) {
            command.arguments(commands.remote() + ":");
        }
        if (!description.isEmpty()) {
            command.arguments("description=" + description);
        }
        return command.flag("--alias", alias).project(instance.project()).line();
    }

    /// Checks the alias, which servers do only after they have stored the image.
    @Override
    public void check(ServerApi server, Instance now) {
        if (server.images().list(now.project()).stream()
                .flatMap(image -> image.aliases().stream())
                .anyMatch(taken -> taken.name().equals(alias))) {
            throw new StepPlan.FailedException(Phrase.of("instances.name.taken", alias));
        }
    }

    @Override
    public List<Postcondition> postconditions(InstanceKey instance) {
        return List.of(StoredObjects.alias(instance.project(), alias).exists());
    }

    @Override
    public Accepted begin(ServerApi server, InstanceKey instance) {
        var type = snapshot.isEmpty() ? "instance" : "snapshot";
        var source =
                new NewImage.Source(
                        type, source(instance.name()), "", "", "", "", "", "", "", "", "", "");
        var image =
                new NewImage(
                        "",
                        false,
                        false,
                        description.isEmpty() ? Map.of() : Map.of("description", description),
                        Image.NEVER,
                        List.of(),
                        List.of(new Image.Alias(alias, "")),
                        "",
                        source);
        return server.images().create(instance.project(), image);
    }
}
