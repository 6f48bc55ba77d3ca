package dev.pileus.model.backup.run;

import dev.pileus.api.Flags;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.store.ArchiveFormat;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.text.Phrase;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What sets storage buckets apart from custom volumes in a backup.
final class Buckets {
    /// Excludes a bucket, or all buckets of a pool. The bucket's own value wins.
    static final String SKIP_KEY = "user.pileus.backup.skip-bucket";

    private Buckets() {}

    /// Lists the buckets of a project; blocks. A list that fails is an omission only if the project
    /// is in the scope.
    static Stream<BackupCandidate> list(
            ServerApi api,
            String project,
            List<StoragePool> pools,
            BackupScope scope,
            SurveyReads reads) {
        var found = new ArrayList<BackupCandidate>();
        for (var pool : pools) {
            try {
                api.volumes()
                        .buckets(project, pool.name())
                        .forEach(bucket ->
                                found.add(BackupCandidate.of(project, pool.name(), bucket)));
            } catch (ClientException failed) {
                boolean unsupported = failed.isRefusal(HttpURLConnection.HTTP_BAD_REQUEST);
                if (!unsupported && scope.includesProject(project)) {
                    var path = "/1.0/storage-pools/" + pool.name() + "/buckets?project=" + project;
                    reads.omit(Reason.UNREAD, path, failed.reason());
                }
            }
        }
        return found.stream();
    }

    /// Returns why a candidate is not exported, if it is a bucket.
    static Optional<Reason> hindrance(
            BackupCandidate candidate, Server server, List<StoragePool> pools) {
        var bucket = candidate.volume();
        if (bucket == null || !candidate.isBucket()) {
            return Optional.empty();
        }
        var ofPool =
                pools.stream()
                        .filter(pool -> pool.name().equals(candidate.pool()))
                        .map(pool -> pool.config().getOrDefault(SKIP_KEY, ""))
                        .findFirst()
                        .orElse("");
        if (Flags.isOn(bucket.config().getOrDefault(SKIP_KEY, ofPool))) {
            return Optional.of(Reason.BUCKET);
        }
        return Capabilities.of(server).archives().exportsBuckets()
                ? Optional.empty()
                : Optional.of(Reason.UNEXPORTABLE);
    }

    /// Returns the format in which a server exports buckets. Incus ignores the request's
    /// compression.
    ///
    /// @throws FailedException if a truncated archive of that format would not be recognized
    static ArchiveFormat format(Server server) {
        var command = server.config().getOrDefault("backups.compression_algorithm", "gzip");
        return switch (command.split(" ", 2)[0]) {
            case "gzip", "pigz" -> ArchiveFormat.GZIP;
            case "zstd" -> ArchiveFormat.ZSTD;
            case "xz" -> ArchiveFormat.XZ;
            case "none" -> ArchiveFormat.NONE;
            default -> throw new FailedException(Phrase.of("backup.bucket.compression", command));
        };
    }
}
