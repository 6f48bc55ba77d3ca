package dev.pileus.model.change;

import dev.pileus.api.Instance;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// Identifies something that a plan can destroy and a backup can hold.
///
/// @param name qualified by project, and for a volume by pool and member
/// @param origin the UUID, or else the creation time, which tells it from a later namesake
public record DataIdentity(Kind kind, String name, String origin) {
    /// What is identified. Of a pool or project, only the definition is meant. A bucket counts as a
    /// volume.
    public enum Kind {
        INSTANCE,
        VOLUME,
        POOL,
        PROJECT
    }

    public static DataIdentity of(Instance instance) {
        return new DataIdentity(
                Kind.INSTANCE,
                instance.project() + "/" + instance.name(),
                origin(instance.config(), instance.createdAt()));
    }

    public static DataIdentity of(String pool, StorageVolume volume) {
        var member = List.of("", "none").contains(volume.location()) ? "" : "@" + volume.location();
        var folder = volume.type().equals(StorageVolume.BUCKET) ? "/buckets/" : "/";
        return new DataIdentity(
                Kind.VOLUME,
                volume.project() + "/" + pool + folder + volume.name() + member,
                origin(volume.config(), volume.createdAt()));
    }

    /// Returns those of the instances that exist.
    public static List<DataIdentity> of(List<InstanceKey> instances, ClusterImage image) {
        return instances.stream()
                .flatMap(key -> image.instance(key).stream())
                .map(DataIdentity::of)
                .toList();
    }

    public static DataIdentity pool(String name) {
        return new DataIdentity(Kind.POOL, name, "");
    }

    public static DataIdentity project(String name) {
        return new DataIdentity(Kind.PROJECT, name, "");
    }

    /// Lists the first few names, and counts the rest.
    public static Phrase names(List<DataIdentity> all) {
        return Phrase.firstOf(all.stream().map(DataIdentity::title).toList(), 3, ", ");
    }

    /// Returns the name for users, such as `web (team)` or `fast/data · node1`.
    public String title() {
        var parts = name.split("/", 2);
        return parts.length == 1
                ? name
                : new InstanceKey(parts[0], parts[1].replaceFirst("@([^@]*)$", " · $1")).title();
    }

    /// Returns an empty text if the server reports neither value: LXD 5.0 for volumes, and older
    /// servers for the instances of an offline member.
    private static String origin(Map<String, String> config, Instant created) {
        return config.getOrDefault(
                "volatile.uuid", created.isAfter(Instant.EPOCH) ? created.toString() : "");
    }
}
