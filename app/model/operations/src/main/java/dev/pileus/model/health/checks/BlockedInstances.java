package dev.pileus.model.health.checks;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.networks.acl.AttachedNic;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The stopped instances that cannot start, because their member lacks a pool or network.
record BlockedInstances(List<InstanceKey> keys) {
    /// Finds the instances on some members that need one of the faulty pools or networks.
    ///
    /// @param faulty empty if the server has not said which; then the instances count that were
    ///   last running
    static BlockedInstances on(ClusterImage image, Set<String> members, List<Entity> faulty) {
        var stopped =
                image.instances().stream()
                        .filter(instance -> instance.statusCode() == StatusCode.STOPPED)
                        .filter(instance ->
                                image.members().isEmpty()
                                        ? !members.isEmpty()
                                        : members.contains(instance.location()))
                        .toList();
        var candidates = image.withInstances(stopped);
        var blocked =
                faulty.isEmpty()
                        ? stopped.stream()
                                .filter(instance ->
                                        instance.volatileKey(Instance.LAST_POWER).equals("RUNNING"))
                        : faulty.stream().flatMap(entity -> users(candidates, entity));
        return new BlockedInstances(blocked.map(InstanceKey::of).distinct().toList());
    }

    private static Stream<Instance> users(ClusterImage image, Entity entity) {
        if (entity instanceof Entity.StoragePool(var pool)) {
            return image.instances().stream().filter(instance -> hasDiskOn(instance, pool));
        }
        return image.definitions().network(entity.project(), entity.name()).stream()
                .flatMap(network -> AttachedNic.on(network, image).stream())
                .map(AttachedNic::instance);
    }

    private static boolean hasDiskOn(Instance instance, String pool) {
        return instance.expandedDevices().values().stream()
                .anyMatch(device ->
                        pool.equals(device.get("pool")) && !"false".equals(device.get("required")));
    }

    /// Returns the evidence of the cause, after a sentence that names the instances.
    Phrase describe(Phrase cause) {
        var names = CheckRun.names(keys.stream().map(InstanceKey::title).toList());
        return keys.isEmpty() ? cause : Phrase.of("health.blocked", keys.size(), names, cause);
    }

    void addTo(FindingDraft finding) {
        keys.forEach(key -> finding.onInstance(key, Phrase.of("health.blocked.brief")));
    }
}
