package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Flags;
import dev.pileus.api.Project;
import dev.pileus.api.StorageVolume;
import dev.pileus.base.Sizes;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.cluster.state.MemberConfigs;
import dev.pileus.model.forecast.VolumeMove;
import dev.pileus.model.forecast.maintenance.RemovalObstacle.Cause;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds what a server would refuse only after the first steps of a removal have changed the
/// cluster. None of it blocks a removal by force.
///
/// @param pools the custom volumes of all members, by the name of their pool
record RemovalConditions(
        ClusterImage image, String member, Map<String, List<StorageVolume>> pools) {
    private static final String REPLICAS = "cluster.images_minimal_replica";
    private static final String DISK_LIMIT = "limits.disk";

    List<RemovalObstacle> unmet(MemberData data) {
        var images = data.images();
        var found = new ArrayList<RemovalObstacle>();
        data.volumes().forEach(move -> volume(move).ifPresent(found::add));
        // Incus and LXD copy images before a removal only up to this number.
        if ("1".equals(image.server().config().get(REPLICAS))
                && !image.capabilities().cluster().savesImagesOnRemoval()) {
            if (!image.definitions().tellsHolders()) {
                found.add(new RemovalObstacle(Cause.UNLOCATED_IMAGES, member, "", REPLICAS));
            } else if (!images.isEmpty()) {
                found.add(
                        new RemovalObstacle(
                                Cause.IMAGES, member, String.join(", ", images), REPLICAS));
            }
        }
        image.definitions().projects().forEach(project -> group(project).ifPresent(found::add));
        return found;
    }

    private Optional<RemovalObstacle> volume(VolumeMove move) {
        var key = MemberConfigs.keyNaming(image, move.pool(), move.volume());
        if (key.isPresent()) {
            return Optional.of(
                    new RemovalObstacle(Cause.DAEMON_VOLUME, member, move.title(), key.get()));
        }
        if (new Availability.Lookup(image).ofPool(member, move.pool())
                == Availability.State.UNAVAILABLE) {
            return Optional.of(new RemovalObstacle(Cause.POOL, member, move.title(), move.pool()));
        }
        var owner =
                move.target().flatMap(_ -> image.definitions().project(move.volume().project()));
        if (owner.filter(one -> isRestricted(one) && !one.name().equals(Project.DEFAULT))
                        .isPresent()
                && !image.capabilities().storage().movesRestrictedVolumes()) {
            return owner.map(
                    one -> new RemovalObstacle(Cause.RESTRICTED, member, move.title(), one.name()));
        }
        return owner.flatMap(project -> exceededLimit(project, move))
                .map(limit -> new RemovalObstacle(Cause.DISK_LIMIT, member, move.title(), limit));
    }

    /// Returns the disk limit that leaves no room for the copy by which a volume moves.
    private Optional<String> exceededLimit(Project project, VolumeMove move) {
        return Stream.of(DISK_LIMIT, DISK_LIMIT + ".pool." + move.pool())
                .filter(key -> {
                    var limit = Sizes.parse(project.config().getOrDefault(key, ""));
                    Predicate<String> counts =
                            pool -> key.equals(DISK_LIMIT) || move.pool().equals(pool);
                    return limit.isPresent()
                            && allocated(project.name(), counts)
                                            + size(move.volume().config(), "size")
                                    > limit.getAsLong();
                })
                .findFirst();
    }

    /// Returns the bytes that the root disks and custom volumes of a project take of its limit.
    private long allocated(String project, Predicate<String> counts) {
        long roots =
                image.instances().stream()
                        .filter(one -> one.project().equals(project))
                        .flatMap(one -> one.expandedDevices().values().stream())
                        .filter(disk -> "/".equals(disk.get("path")))
                        .filter(disk -> counts.test(disk.getOrDefault("pool", "")))
                        .mapToLong(disk -> size(disk, "size") + size(disk, "size.state"))
                        .sum();
        return roots
                + pools.entrySet().stream()
                        .filter(pool -> counts.test(pool.getKey()))
                        .flatMap(pool -> pool.getValue().stream())
                        .filter(one -> one.project().equals(project))
                        .filter(one -> one.type().equals(StorageVolume.CUSTOM))
                        .mapToLong(one -> size(one.config(), "size"))
                        .sum();
    }

    private static boolean isRestricted(Project project) {
        return Flags.isOn(project.config().getOrDefault("restricted", ""));
    }

    private static long size(Map<String, String> config, String key) {
        return Sizes.parse(config.getOrDefault(key, "")).orElse(0);
    }

    /// Returns the obstacle if the member is the only one in the groups of a restricted project.
    private Optional<RemovalObstacle> group(Project project) {
        var allowed = project.config().getOrDefault("restricted.cluster.groups", "");
        var groups = List.of(allowed.split("\\s*,\\s*"));
        var usable =
                image.members().stream()
                        .filter(one -> !Collections.disjoint(one.member().groups(), groups))
                        .map(MemberImage::name)
                        .toList();
        return isRestricted(project) && usable.equals(List.of(member))
                ? Optional.of(new RemovalObstacle(Cause.GROUP, member, project.name(), allowed))
                : Optional.empty();
    }
}
