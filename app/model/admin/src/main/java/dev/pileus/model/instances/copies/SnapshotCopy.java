package dev.pileus.model.instances.copies;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.NewInstance;
import dev.pileus.client.Accepted;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.twins.TwinDevices;
import dev.pileus.model.archives.twins.Twins;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.apart.ApartLaunch;
import dev.pileus.model.instances.files.InstanceNameRule;
import dev.pileus.model.resources.stored.StoredObjects;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Creates an instance from a snapshot, in the project of its instance.
///
/// @param target a member; empty for automatic placement
/// @param devices the expanded devices of the snapshot
public record SnapshotCopy(
        String snapshot, String name, String target, Map<String, Map<String, String>> devices) {
    public SnapshotCopy {
        devices = Map.copyOf(devices);
    }

    public CopyPlan plan(
            InstanceKey instance, boolean starts, ClusterImage cluster, String remote) {
        var copy = new InstanceKey(instance.project(), name);
        var draft =
                new CopyDraft(
                        cluster,
                        remote,
                        instance,
                        "copies.snapshot.",
                        instance.title() + "/" + snapshot,
                        copy.title());
        var commands = draft.commands;
        var command =
                commands.command("copy")
                        .arguments(
                                commands.named(instance.name() + "/" + snapshot),
                                commands.named(name))
                        .flag("--target", target)
                        .project(instance.project());
        return draft.complete(found -> {
            draft.requireInService(target);
            draft.refuseIf(!InstanceNameRule.accepts(name), "instances.name.bad");
            draft.refuseIf(cluster.instance(copy).isPresent(), "instances.name.taken", name);
            draft.refuseAny(
                    DeviceFilters.names(devices, DeviceFilters::isDependent), "copies.dependent");
            draft.warnOfAny(
                    DeviceFilters.names(devices, DeviceFilters::isAttachedDisk),
                    "copies.snapshot.disks");
            var withProfiles = new TreeMap<>(found.expandedDevices());
            withProfiles.keySet().removeAll(found.devices().keySet());
            withProfiles.putAll(devices);
            TwinDevices.losses(copy.title(), withProfiles).ifPresent(draft::add);
            ApartLaunch.ofCopy(cluster, found, name).cautions(target).forEach(draft::add);
            draft.onSnapshot(found, copy.title(), new Creation(this, starts), command.line());
            if (starts) {
                draft.start(copy);
            }
        });
    }

    private record Creation(SnapshotCopy copy, boolean starts) implements DiskOperation {
        @Override
        public void check(ServerApi server, Instance now) {
            if (!read(server, now).expandedDevices().equals(copy.devices)) {
                throw OfflineTask.changed(now);
            }
        }

        @Override
        public List<Postcondition> postconditions(InstanceKey instance) {
            return List.of(
                    StoredObjects.instance(new InstanceKey(instance.project(), copy.name))
                            .isCreatedWith(Map.of("location", copy.target)));
        }

        private InstanceSnapshot read(ServerApi server, Instance now) {
            return server.instances().snapshots(now.project(), now.name()).stream()
                    .filter(one -> one.name().equals(copy.snapshot))
                    .findFirst()
                    .orElseThrow(() -> OfflineTask.changed(now));
        }

        /// Sends the snapshot's configuration along, as the stock clients do: a server that copies
        /// from another member takes it from the request alone. Without the volatile keys, the copy
        /// gets MAC addresses of its own.
        @Override
        public Accepted begin(ServerApi server, InstanceKey instance) {
            var now = server.instances().get(instance.project(), instance.name()).value();
            var taken = read(server, now);
            var config = new TreeMap<>(taken.config());
            config.keySet()
                    .removeIf(key ->
                            key.startsWith("volatile.") && !key.equals("volatile.base_image"));
            // The copy gets the profiles as they are now, not as the snapshot has recorded them.
            var expandedConfig = new TreeMap<String, String>();
            var expandedDevices = new TreeMap<String, Map<String, String>>();
            for (var name : taken.profiles()) {
                var profile = server.profiles().get(instance.project(), name).value();
                expandedConfig.putAll(profile.config());
                expandedDevices.putAll(profile.devices());
            }
            expandedConfig.putAll(config);
            expandedDevices.putAll(taken.devices());
            config.putAll(Twins.ofCopy(config, expandedConfig, starts));
            var devices = new TreeMap<>(taken.devices());
            devices.putAll(TwinDevices.overrides(expandedDevices));
            var source =
                    InstanceSource.copy(instance.name() + "/" + copy.snapshot, instance.project());
            var wanted =
                    new NewInstance(
                            copy.name,
                            now.type(),
                            taken.architecture(),
                            source,
                            config,
                            devices,
                            taken.profiles(),
                            false,
                            false,
                            "",
                            false);
            return server.instances().create(instance.project(), wanted, copy.target);
        }
    }
}
