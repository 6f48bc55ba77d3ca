package dev.pileus.model.backup.run;

import dev.pileus.api.MemberState.Usage;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.cluster.Reads;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// The free space where a member stores archives before their download.
///
/// @param free in bytes
/// @param inferred whether it is that of a pool which is only likely to be on the same disk
record StagingSpace(long free, boolean inferred) {
    /// The share that archives may take; the rest is for their growth and for the database.
    private static final double USABLE = 0.9;

    boolean holds(long bytes) {
        return bytes < free * USABLE;
    }

    /// Asks for the free space of the volume for exports, or else of a `dir` pool in the daemon's
    /// directory. No request tells that of the directory itself.
    static Optional<StagingSpace> read(ServerApi api, BackupSurvey survey, String member) {
        var volume =
                survey.reachable()
                        .getOrDefault(member, Map.of())
                        .getOrDefault(BackupSurvey.STAGING_VOLUME, "")
                        .split("/", 2);
        if (volume.length == 2) {
            var path =
                    ExportSource.volume(Project.DEFAULT, volume[0], member, volume[1])
                            .path("state");
            return Reads.attempt(() ->
                            api.collections()
                                    .at(member)
                                    .get(path, Project.DEFAULT, JsonNode.class)
                                    .value()
                                    .path("usage"))
                    .flatMap(usage -> {
                        long quota = usage.path("total").asLong(0);
                        long left =
                                quota > 0 ? quota - usage.path("used").asLong(0) : Long.MAX_VALUE;
                        return poolFree(api, member, volume[0])
                                .map(free -> new StagingSpace(Math.min(free, left), false));
                    });
        }
        return survey.inventory().pools().stream()
                .filter(pool -> pool.driver().equals("dir"))
                .map(StoragePool::name)
                .filter(pool ->
                        Reads.attempt(() -> api.storagePools().getAt(member, pool))
                                .filter(own ->
                                        own.config()
                                                .getOrDefault("source", "")
                                                .endsWith("/storage-pools/" + pool))
                                .isPresent())
                .findFirst()
                .flatMap(pool -> poolFree(api, member, pool))
                .map(free -> new StagingSpace(free, true));
    }

    static Optional<Long> poolFree(ServerApi api, String member, String pool) {
        return ofPool(api, member, pool).map(space -> space.total() - space.used());
    }

    static Optional<Usage> ofPool(ServerApi api, String member, String pool) {
        return Reads.attempt(() -> api.storagePools().usage(member, pool).space())
                .filter(space -> space.total() > 0);
    }
}
