package dev.pileus.model.instances.copies;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.client.Accepted;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.power.MarkedStop.Purpose;
import dev.pileus.model.change.power.PauseMark.Work;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.resources.stored.StoredObjects;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Moves an instance to another project, where the names of its profiles, volumes and networks may
/// mean other things.
public record ProjectMove(String project, MoveLosses losses) implements DiskOperation {
    public static List<String> targets(ClusterImage cluster, Instance instance) {
        return cluster.definitions().projectNames().stream()
                .filter(name -> !name.equals(instance.project()))
                .toList();
    }

    public CopyPlan plan(InstanceKey instance, ClusterImage cluster, String remote) {
        var draft =
                new CopyDraft(
                        cluster, remote, instance, "copies.project.", instance.title(), project);
        var moved = new InstanceKey(project, instance.name());
        var name = draft.commands.named(instance.name());
        var command =
                draft.commands
                        .command("move")
                        .arguments(name, name)
                        .flag("--target-project", project)
                        .project(instance.project());
        return draft.complete(found -> {
            var target = cluster.definitions().project(project);
            draft.refuseIf(
                    !cluster.capabilities().instances().movesBetweenProjects(),
                    "copies.project.unsupported");
            draft.refuseIf(target.isEmpty(), "plan.missing", project);
            draft.refuseIf(
                    cluster.instance(moved).isPresent(), "instances.name.taken", moved.title());
            draft.requireInService(found.location());
            losses.addToProjectMove(draft, found);
            draft.whileStopped(found, this, command.line(), moved);
            checkReferences(draft, found);
            target.ifPresent(one -> draft.warnOfAny(limits(one), "copies.project.limits"));
        });
    }

    private void checkReferences(CopyDraft draft, Instance instance) {
        var definitions = draft.cluster.definitions();
        Predicate<String> differs =
                feature ->
                        !definitions
                                .home(project, feature)
                                .equals(definitions.home(instance.project(), feature));
        var devices = instance.expandedDevices();
        if (differs.test("features.profiles")) {
            compareProfiles(draft, instance);
        }
        if (differs.test("features.storage.volumes")) {
            draft.refuseAny(
                    DeviceFilters.names(devices, DeviceFilters::isVolume),
                    "copies.project.volumes");
        }
        if (differs.test("features.networks")) {
            draft.warnOfAny(
                    DeviceFilters.names(devices, device -> device.containsKey("network")),
                    "copies.project.networks");
        }
    }

    /// Expands the instance with the target's profiles, and names what differs. Servers keep the
    /// root disk as it is.
    private void compareProfiles(CopyDraft draft, Instance instance) {
        var definitions = draft.cluster.definitions();
        var home = definitions.home(project, "features.profiles");
        var config = new HashMap<>(keysOfServer(draft.cluster, instance));
        var devices = new HashMap<String, Map<String, String>>();
        var missing = new ArrayList<String>();
        for (var name : instance.profiles()) {
            definitions
                    .profile(home, name)
                    .ifPresentOrElse(
                            profile -> {
                                config.putAll(profile.config());
                                devices.putAll(profile.devices());
                            },
                            () -> missing.add(name));
        }
        draft.refuseAny(missing, "copies.project.profiles");
        if (!missing.isEmpty()) {
            return;
        }
        config.putAll(instance.config());
        devices.putAll(instance.devices());
        var before = new HashMap<>(instance.expandedDevices());
        before.values().removeIf(DeviceFilters::isRoot);
        devices.values().removeIf(DeviceFilters::isRoot);
        draft.warnOfAny(
                differences(before, devices).filter(name -> !devices.containsKey(name)).toList(),
                "copies.project.lost");
        draft.warnOfAny(
                Stream.concat(
                                differences(before, devices).filter(devices::containsKey),
                                differences(instance.expandedConfig(), config)
                                        .filter(key -> !key.startsWith("volatile.")))
                        .toList(),
                "copies.project.differs");
    }

    /// Returns what an instance inherits in every project from LXD's
    /// `instances.migration.stateful`. Decides by the profiles, since restricted clients cannot
    /// read that server key.
    private static Map<String, String> keysOfServer(ClusterImage cluster, Instance instance) {
        var key = "migration.stateful";
        var home = cluster.definitions().home(instance.project(), "features.profiles");
        boolean ofProfile =
                instance.profiles().stream()
                        .flatMap(name -> cluster.definitions().profile(home, name).stream())
                        .anyMatch(profile -> profile.config().containsKey(key));
        var value = instance.expandedConfig().get(key);
        return ofProfile || value == null ? Map.of() : Map.of(key, value);
    }

    private static <V> Stream<String> differences(Map<String, V> before, Map<String, V> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(before.get(key), after.get(key)))
                .sorted();
    }

    private static List<String> limits(Project target) {
        return target.config().entrySet().stream()
                .filter(one ->
                        one.getKey().startsWith("limits.")
                                || (one.getKey().equals("restricted")
                                        && Flags.isOn(one.getValue())))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    @Override
    public void check(ServerApi server, Instance now) {
        losses.check(server, now);
    }

    @Override
    public List<Postcondition> postconditions(InstanceKey instance) {
        return List.of(
                StoredObjects.instance(new InstanceKey(project, instance.name())).exists(),
                StoredObjects.instance(instance).isGone());
    }

    @Override
    public Purpose purpose() {
        return new Purpose(Work.MOVE, Optional.of(project));
    }

    @Override
    public Accepted begin(ServerApi server, InstanceKey instance) {
        return server.instances().moveToProject(instance.project(), instance.name(), project);
    }
}
