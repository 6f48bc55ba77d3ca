package dev.pileus.model.connections;

import dev.pileus.base.Retry;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.KnownClusters.Entry;
import dev.pileus.model.files.DamagedFiles;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives each cluster its [ClusterIdentity], and recognizes it again by its [ClusterTraits]. Keeps
/// both in `clusters.json`, which all consoles on this computer share, and writes nothing to a
/// cluster. If that file cannot be used, a cluster has the names that earlier releases gave it.
/// Methods block.
///
/// @param configuration the console's configuration directory, which need not exist
public record ClusterRegistry(Path configuration) {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterRegistry.class);
    private static final int VERSION = 1;
    private static final JsonFormat<Content> FORMAT =
            JsonFormat.ofRecord(VERSION, Content.class, JsonFormat::indented);
    private static final Retry WHILE_LOCKED =
            Retry.every(Duration.ofMillis(20)).within(Duration.ofSeconds(10)).uninterruptibly();

    private record Content(int version, List<Entry> clusters) {
        Content {
            clusters = List.copyOf(clusters);
            JsonFormat.requireIntact(clusters.stream().allMatch(Entry::isIntact));
        }
    }

    /// Returns what is known now. Writes nothing.
    public KnownClusters read() {
        return new KnownClusters(configuration, entries());
    }

    /// Records that a connection has reached a cluster, whose image must hold its certificates.
    public ClusterIdentity register(SavedConnection connection, ClusterImage image) {
        return register(
                ClusterTraits.of(image).through(connection),
                KnownConnection.of(
                        connection, Route.ENVIRONMENT, KnownClusters.restrictedAs(image)));
    }

    ClusterIdentity register(ClusterTraits now, KnownConnection connection) {
        var before = entries();
        var after = new KnownClusters(configuration, before).after(now, connection);
        if (!Set.copyOf(after).equals(Set.copyOf(before))) {
            try (var _ = file().lock(WHILE_LOCKED).orElseThrow(() -> new IOException("Locked"))) {
                after = new KnownClusters(configuration, readOrSetAside()).after(now, connection);
                file().write(new Content(VERSION, after));
            } catch (IOException unusable) {
                LOG.warn("Cannot record a cluster in {}: {}", file().path(), unusable.toString());
            }
        }
        return after.getFirst().identity(connection.restrictedAs());
    }

    private List<Entry> entries() {
        return file().readIfUsable().map(Content::clusters).orElse(List.of());
    }

    private List<Entry> readOrSetAside() throws IOException {
        try {
            return file().read().map(Content::clusters).orElse(List.of());
        } catch (JsonFormat.DamagedException damaged) {
            LOG.warn("The list of clusters is damaged: {}", DamagedFiles.setAside(file().path()));
            return List.of();
        }
    }

    private JsonFile<Content> file() {
        return new JsonFile<>(configuration.resolve("clusters.json"), FORMAT);
    }
}
