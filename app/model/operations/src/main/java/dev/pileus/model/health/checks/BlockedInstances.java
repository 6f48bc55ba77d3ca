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
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The instances that cannot start, because their member lacks a pool or network.
///
/// @param running those that run, and would not come back after a stop
record BlockedInstances(List<InstanceKey> stopped, List<InstanceKey> running) {

    /// Finds the instances on some members that need one of the faulty pools or networks.
    ///
    /// @param faulty empty if the server has not said which; then the stopped instances count that
    ///   were last running
    static BlockedInstances on(ClusterImage image, Set<String> members, List<Entity> faulty) {
        var there =
                image.instances().stream()
                        .filter(instance ->
                                image.members().isEmpty()
                                        ? !members.isEmpty()
                                        : members.contains(instance.location()))
                        .toList();
        var candidates = image.withInstances(there);
        var blocked =
                faulty.isEmpty()
                        ? there.stream().filter(BlockedInstances::wasRunning).toList()
                        : faulty.stream().flatMap(entity -> users(candidates, entity)).toList();
        return new BlockedInstances(
                keys(blocked, BlockedInstances::isStopped), keys(blocked, Instance::isUp));
    }

    private static boolean isStopped(Instance instance) {
        return instance.statusCode() == StatusCode.STOPPED;
    }

    private static boolean wasRunning(Instance instance) {
        return isStopped(instance) && instance.volatileKey(Instance.LAST_POWER).equals("RUNNING");
    }

    private static List<InstanceKey> keys(List<Instance> instances, Predicate<Instance> wanted) {
        return instances.stream().filter(wanted).map(InstanceKey::of).distinct().toList();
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

    /// Returns the evidence of the cause, after the sentences that name the instances.
    Phrase describe(Phrase cause) {
        return before("health.blocked", stopped, before("health.blocked.running", running, cause));
    }

    private static Phrase before(String key, List<InstanceKey> keys, Phrase rest) {
        var names = CheckRun.names(keys.stream().map(InstanceKey::title).toList());
        return keys.isEmpty() ? rest : Phrase.of(key, keys.size(), names, rest);
    }

    void addTo(FindingDraft finding) {
        stopped.forEach(key -> finding.onInstance(key, Phrase.of("health.blocked.brief")));
        running.forEach(key -> finding.onInstance(key, Phrase.of("health.blocked.running.brief")));
    }
}
