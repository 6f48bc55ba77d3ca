package dev.pileus.domain.instances.rules;

import dev.pileus.api.ApiException;
import dev.pileus.base.Sizes;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.projects.StoredProject;
import dev.pileus.domain.storage.ImportQuota;
import dev.pileus.domain.storage.PoolDefaults;
import dev.pileus.domain.storage.VolumeSettings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Enforces a project's `limits.disk` and `limits.disk.pool.NAME`: the sum of the sizes of its root
/// disks and custom volumes and, for the first key, of its images. Snapshots do not count. Refusals
/// are 400.
public final class DiskLimits {
    private static final String TOTAL = "limits.disk";
    private static final String OF_POOL = "limits.disk.pool.";
    private static final String VOLUMES =
            """
            SELECT v.id, v.name, p.name AS pool, coalesce(c.value, '') AS size FROM storage_volumes v
            JOIN storage_pools p ON p.id = v.storage_pool_id
            LEFT JOIN storage_volumes_config c ON c.storage_volume_id = v.id AND c.key = 'size'
            WHERE v.project_id = ? AND v.id <> ?\
            """;
    private static final String IMAGES =
            "SELECT coalesce(sum(size), 0) AS size FROM images WHERE project_id = ?";

    private final Reader reader;
    private final StoredProject project;
    private final Map<String, String> limits = new TreeMap<>();

    /// A root disk or custom volume as counted against the limits.
    ///
    /// @param what names it in messages
    /// @param size empty if it has none
    record Claim(String what, String pool, String size) {
        static Claim root(String instance, Map<String, Map<String, String>> devices) {
            var pool =
                    InstanceVolumes.rootDevice(devices)
                            .map(devices::get)
                            .map(keys -> keys.get("pool"))
                            .orElse("");
            return new Claim(
                    "Instance \"%s\"".formatted(instance), pool, InstanceVolumes.rootSize(devices));
        }

        static Claim volume(String name, String pool, String size) {
            return new Claim("Custom volume \"%s\"".formatted(name), pool, size);
        }
    }

    /// Creates a checker for the disk limits in a project's configuration.
    ///
    /// @param config the project's current or proposed configuration
    DiskLimits(Reader reader, StoredProject project, Map<String, String> config) {
        this.reader = reader;
        this.project = project;
        config.forEach((key, value) -> {
            if (key.equals(TOTAL) || key.startsWith(OF_POOL)) {
                limits.put(key, value);
            }
        });
    }

    public static DiskLimits of(Reader reader, StoredProject project) {
        return new DiskLimits(reader, project, project.config());
    }

    /// Checks the project's current disk usage against its limits.
    void check() {
        check(() -> roots(""), 0, List.of(), 0);
    }

    /// Checks that the project stays within its disk limits with the root disk of a new or changed
    /// instance.
    void checkInstance(String name, Map<String, Map<String, String>> devices) {
        check(() -> roots(name), 0, List.of(Claim.root(name, devices)), 0);
    }

    /// Checks that the project stays within its disk limits if the given root disks replace all
    /// current ones.
    void checkRoots(List<Claim> roots) {
        check(() -> roots, 0, List.of(), 0);
    }

    /// Checks that the project stays within its disk limits with a new or changed custom volume.
    ///
    /// @param replaced the row ID of the volume before the change; 0 for a new one
    /// @param size the volume's size; empty if it has none
    /// @return the statements to write with the volume, so that a concurrent allocation conflicts
    public Batch checkVolume(long replaced, String name, String pool, String size) {
        check(() -> roots(""), replaced, List.of(Claim.volume(name, pool, size)), 0);
        return limits.isEmpty() ? Batch.empty() : Batch.builder().add(project.claimRoom()).build();
    }

    /// Checks that a pool can enforce the size of a disk that is new to it or to the project, if
    /// the disk counts against a limit. Existing disks are not checked, so that they stay editable.
    public void requireEnforced(String pool) {
        var key = limits.containsKey(TOTAL) ? TOTAL : OF_POOL + pool;
        var defaults = PoolDefaults.of(reader, pool);
        if (limits.containsKey(key) && !defaults.hasQuotas()) {
            throw new ApiException(
                    400,
                    "Storage pool \"%s\" (%s) has no quotas, so it cannot enforce \"%s\" of project \"%s\". Choose a pool with quotas, such as btrfs, or unset that limit"
                            .formatted(pool, defaults.driver(), key, project.name()));
        }
    }

    /// Checks that the project stays within `limits.disk` with one more image of the given size.
    public void checkImage(long bytes) {
        check(() -> roots(""), 0, List.of(), bytes);
    }

    /// Returns the quota for files that arrive from outside the cluster in a project's volume.
    public static ImportQuota importQuota(
            Reader reader, String project, String pool, VolumeSettings settings) {
        var config = Projects.known(reader, project).config();
        return new ImportQuota(
                settings,
                Stream.of(TOTAL, OF_POOL + pool)
                        .filter(config::containsKey)
                        .map(config::get)
                        .mapToLong(VolumeSizes::bytes)
                        .min());
    }

    /// Returns the bytes that count against `limits.disk`; a disk without a size counts as 0.
    long usage() {
        return Stream.concat(roots("").stream(), volumes(0).stream())
                .map(claim -> Sizes.parse(claim.size()).orElse(0))
                .reduce(images(), DiskLimits::plus);
    }

    private void check(Supplier<List<Claim>> roots, long replaced, List<Claim> added, long image) {
        if (limits.isEmpty()) {
            return;
        }
        var claims =
                Stream.of(roots.get(), volumes(replaced), added).flatMap(List::stream).toList();
        limits.forEach((key, limit) -> {
            var sum =
                    claims.stream()
                            .filter(claim ->
                                    key.equals(TOTAL) || key.equals(OF_POOL + claim.pool()))
                            .map(this::bytes)
                            .reduce(key.equals(TOTAL) ? images() + image : 0, DiskLimits::plus);
            if (sum > VolumeSizes.bytes(limit)) {
                throw new ApiException(
                        400,
                        "Reached maximum aggregate value \"%s\" for \"%s\" in project \"%s\""
                                .formatted(limit, key, project.name()));
            }
        });
    }

    private long bytes(Claim claim) {
        var bytes = Sizes.parse(claim.size()).orElse(0);
        if (bytes == 0) {
            var reason =
                    claim.size().isEmpty()
                            ? "has no \"size\" config set"
                            : "needs a \"size\" above 0, since 0 means no limit";
            throw new ApiException(
                    400, "%s in project \"%s\" %s".formatted(claim.what(), project.name(), reason));
        }
        return bytes;
    }

    /// Adds without overflow, which would turn a huge sum into a small one.
    private static long plus(long one, long other) {
        return one + other < 0 ? Long.MAX_VALUE : one + other;
    }

    private List<Claim> roots(String except) {
        return Instances.in(reader, project.name()).stream()
                .filter(instance -> !instance.name().equals(except))
                .map(instance -> Claim.root(instance.name(), instance.expandedDevices()))
                .toList();
    }

    private List<Claim> volumes(long except) {
        return reader.select(VOLUMES, project.id(), except)
                .list(row -> Claim.volume(row.text("name"), row.text("pool"), row.text("size")));
    }

    private long images() {
        return reader.select(IMAGES, project.id()).list(row -> row.number("size")).getFirst();
    }
}
