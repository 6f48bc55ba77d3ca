package dev.pileus.model.definitions;

import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Reads when a snapshot was taken, which tells it from a later one of the same name. Empty if it
/// cannot be read, or the server does not report that.
public record SnapshotTime(ExportSource owner, String snapshot) implements Need<Optional<Instant>> {

    public static SnapshotTime of(InstanceKey instance, String snapshot) {
        var owner = ExportSource.instance(instance.project(), instance.name());
        return new SnapshotTime(owner, snapshot);
    }

    public static SnapshotTime of(Entity.Volume volume, String snapshot) {
        var owner =
                ExportSource.volume(
                        volume.project(), volume.pool(), volume.location(), volume.name());
        return new SnapshotTime(owner, snapshot);
    }

    @Override
    public Optional<Instant> read(Sources sources, ClusterImage image) {
        var calls = sources.connection().api().collections().at(owner.member());
        var path = owner.path("snapshots", snapshot);
        return Reads.attempt(() -> calls.get(path, owner.project(), JsonNode.class).value())
                .flatMap(found -> found.path("created_at").stringValueOpt())
                .map(text -> OffsetDateTime.parse(text).toInstant());
    }
}
