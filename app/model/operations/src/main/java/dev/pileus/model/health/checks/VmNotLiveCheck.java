package dev.pileus.model.health.checks;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.Network;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;

/// Finds virtual machines that restart when they move, for lack of `migration.stateful`, and those
/// that were started before it was set.
final class VmNotLiveCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        for (var machine : machines(run)) {
            if (run.image().capabilities().instances().needsRestartToMigrateLive(machine)) {
                run.found(
                        Severity.WARNING,
                        machine,
                        "health.notLive",
                        Phrase.of("health.notLive.late"),
                        Phrase.of("health.notLive.restart"));
            } else if (!Flags.isOn(machine.setting("migration.stateful"))) {
                var devices =
                        machine.expandedDevices().entrySet().stream()
                                .filter(one -> conflicts(run, machine, one.getValue()))
                                .map(Map.Entry::getKey)
                                .sorted()
                                .toList();
                run.found(
                        Severity.NOTE,
                        machine,
                        "health.notLive",
                        Phrase.of("health.notLive.evidence"),
                        devices.isEmpty()
                                ? Phrase.of("health.notLive.advice")
                                : Phrase.of("health.notLive.devices", String.join(", ", devices)));
            }
        }
    }

    /// Returns whether a device makes the server refuse `migration.stateful`, or the next start.
    private static boolean conflicts(CheckRun run, Instance machine, Map<String, String> device) {
        return switch (device.getOrDefault("type", "")) {
            case "gpu", "pci", "usb", "infiniband" -> true;
            case "tpm" -> !run.image().capabilities().instances().migratesTpmState();
            case "nic" -> isPassedThrough(run, machine, device);
            case "disk" -> isLocal(run, device);
            default -> false;
        };
    }

    private static boolean isPassedThrough(
            CheckRun run, Instance machine, Map<String, String> nic) {
        var type = nic.getOrDefault("nictype", "");
        var network = nic.getOrDefault("network", "");
        if (!network.isEmpty() && run.has(Part.NETWORKS)) {
            var definitions = run.image().definitions();
            var project = definitions.home(machine.project(), "features.networks");
            type = definitions.network(project, network).map(Network::type).orElse(type);
        }
        return type.equals("sriov") || type.equals("physical");
    }

    /// Returns whether a disk is a host path or a custom volume of a local pool.
    private static boolean isLocal(CheckRun run, Map<String, String> disk) {
        var pool = disk.getOrDefault("pool", "");
        if (pool.isEmpty()) {
            return disk.getOrDefault("source", "").startsWith("/");
        }
        return !disk.getOrDefault("path", "").equals("/")
                && run.has(Part.POOLS)
                && run.image()
                        .definitions()
                        .pool(pool)
                        .filter(run.image().capabilities().storage()::isShared)
                        .isEmpty();
    }

    /// Returns the virtual machines of a cluster with several members. If there are none, records
    /// why the check does not apply.
    static List<Instance> machines(CheckRun run) {
        if (!run.hasSeveralMembers(Part.INSTANCES)) {
            return List.of();
        }
        var machines = run.instances().stream().filter(Instance::isVirtualMachine).toList();
        if (machines.isEmpty()) {
            run.doesNotApply(Phrase.of("health.exempt.noMachines"));
        }
        return machines;
    }
}
