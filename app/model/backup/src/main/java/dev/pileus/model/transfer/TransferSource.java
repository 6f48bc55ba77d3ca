package dev.pileus.model.transfer;

import dev.pileus.api.Server;
import dev.pileus.model.cluster.ties.ProjectRules;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What was read about the original's cluster.
///
/// @param rules of the original's project
/// @param driver of the original's pool
/// @param bytes the used size of the root disk; 0 if the server does not tell it
/// @param volumes those that are sent with the original
/// @param volumeBackups their stored backups, by title; lacks a volume whose list was not read
record TransferSource(
        String name,
        Server server,
        ProjectRules rules,
        String driver,
        long bytes,
        List<VolumeReading> volumes,
        Map<String, List<String>> volumeBackups) {
    static TransferSource read(
            ClusterConnection source, InstanceReading original, long bytes, boolean withVolumes) {
        var api = source.api();
        var instance = original.instance();
        List<VolumeReading> volumes =
                withVolumes ? VolumeReading.attached(api, instance) : List.of();
        var backups = new HashMap<String, List<String>>();
        volumes.forEach(
                one -> one.storedBackups(api).ifPresent(names -> backups.put(one.title(), names)));
        return new TransferSource(
                ConnectionNames.obvious(source),
                source.server(),
                new ProjectRules(api.projects().get(instance.project()).value().config()),
                api.storagePools().get(original.pool()).value().driver(),
                bytes,
                volumes,
                backups);
    }
}
