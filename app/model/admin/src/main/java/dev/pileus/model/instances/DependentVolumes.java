package dev.pileus.model.instances;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// Finds the custom volumes that are attached with `dependent=true` (Incus 6.23 and newer). The
/// server deletes them with their instance, and treats their snapshots like the instance's.
final class DependentVolumes {
    private DependentVolumes() {}

    /// Returns the dependent volumes of an instance as `POOL/NAME`, sorted.
    static List<String> of(Instance instance) {
        return instance.expandedDevices().values().stream()
                .filter(device -> "disk".equals(device.get("type")))
                .filter(device -> Flags.isOn(device.getOrDefault("dependent", "")))
                .filter(device -> !device.getOrDefault("pool", "").isEmpty())
                .filter(device -> !"/".equals(device.get("path")))
                .map(device -> device.get("pool") + "/" + device.get("source"))
                .distinct()
                .sorted()
                .toList();
    }

    /// Checks an instance that was just read against the confirmed plan.
    ///
    /// @throws StepPlan.FailedException if it has a dependent volume that the plan did not show
    static void requireShown(Instance now, List<String> shown) {
        var unseen = of(now).stream().filter(volume -> !shown.contains(volume)).toList();
        if (!unseen.isEmpty()) {
            throw new StepPlan.FailedException(
                    Phrase.of("instances.dependent.unseen", String.join(", ", unseen)));
        }
    }
}
