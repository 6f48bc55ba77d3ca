package dev.pileus.client;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Operation;
import dev.pileus.api.Product;
import dev.pileus.api.Project;
import dev.pileus.api.Server;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.api.VolumeSnapshot.NewVolumeSnapshot;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// `/1.0/storage-pools/POOL/volumes/custom`: custom storage volumes.
public final class VolumeCalls {
    private final Calls calls;

    VolumeCalls(Calls calls) {
        this.calls = calls;
    }

    /// The custom volumes of a pool, of all members.
    public List<StorageVolume> list(String project, String pool) {
        return read(volumes("GET", project, pool).query("recursion", "1"));
    }

    /// Lists a pool's custom volumes of all projects; only those of the default project on servers
    /// without `all-projects` support (LXD 5.0).
    public List<StorageVolume> listAll(String pool) {
        return AllProjects.orByProject(
                () -> listAtOnce(pool),
                () ->
                        new AllProjects(calls)
                                .shared(
                                        "features.storage.volumes",
                                        (asked, _) -> list(asked, pool),
                                        volume -> List.of(volume.name(), volume.location())));
    }

    private List<StorageVolume> listAtOnce(String pool) {
        return read(
                ApiRequest.of("GET", "storage-pools", pool, "volumes", StorageVolume.CUSTOM)
                        .query("recursion", "1")
                        .query("all-projects", "true"));
    }

    /// Lists the S3 buckets of a pool. On a local pool a bucket is on one member, like a volume.
    public List<StorageVolume> buckets(String project, String pool) {
        var request =
                ApiRequest.of("GET", "storage-pools", pool, "buckets")
                        .query("project", project)
                        .query("recursion", "1");
        return calls.send(request).listOf(StorageVolume.class).stream()
                .map(bucket ->
                        new StorageVolume(
                                bucket.config(),
                                bucket.description(),
                                bucket.name(),
                                StorageVolume.BUCKET,
                                List.of(),
                                bucket.location().equals("none") ? "" : bucket.location(),
                                "",
                                project,
                                bucket.createdAt()))
                .toList();
    }

    /// Reads a volume list, dropping the snapshots that Incus and LXD include as `VOLUME/SNAPSHOT`.
    /// The location `none` of a standalone server becomes empty, like that of a shared volume.
    private List<StorageVolume> read(ApiRequest request) {
        return calls.send(request).listOf(StorageVolume.class).stream()
                .filter(volume -> !volume.name().contains("/"))
                .map(volume -> volume.location().equals("none") ? volume.on("") : volume)
                .toList();
    }

    /// Creates an empty volume on the member that handles the request.
    public void create(String project, String pool, NewVolume volume) {
        calls.changeOnHosts(volumes("POST", project, pool).body(volume));
    }

    /// Creates an empty volume.
    ///
    /// @param member empty for the one that handles the request
    public void create(String project, String pool, String member, NewVolume volume) {
        calls.changeOnHosts(volumes("POST", project, pool).query("target", member).body(volume));
    }

    /// Creates a snapshot of a volume.
    public Accepted snapshot(String pool, StorageVolume volume, String name) {
        return snapshot(pool, volume, new NewVolumeSnapshot(name, "", null));
    }

    /// Creates a snapshot of a volume, with a description or an expiry.
    public Accepted snapshot(String pool, StorageVolume volume, NewVolumeSnapshot snapshot) {
        return calls.send(snapshots("POST", pool, volume).body(snapshot)).accepted();
    }

    /// Lists the names of a volume's snapshots, in the server's order.
    public List<String> snapshots(String pool, StorageVolume volume) {
        var request = snapshots("GET", pool, volume).query("recursion", "1");
        var names =
                ignoresTarget(volume)
                        ? snapshotsInPool(pool, volume)
                        : Children.list(
                                () ->
                                        calls.send(request).listOf(VolumeSnapshot.class).stream()
                                                .map(VolumeSnapshot::name)
                                                .toList(),
                                () -> snapshotsInPool(pool, volume));
        return names.stream().map(name -> name.replaceFirst("^.*/", "")).toList();
    }

    /// LXD 5.0 lists the snapshots on the member that is asked, whichever the request names.
    private boolean ignoresTarget(StorageVolume volume) {
        if (volume.location().isEmpty()) {
            return false;
        }
        var environment = calls.send(ApiRequest.root("GET")).as(Server.class).environment();
        return environment.server().equals("lxd")
                && environment.serverVersion().startsWith("5.0.")
                && !environment.serverName().equals(volume.location());
    }

    private List<String> snapshotsInPool(String pool, StorageVolume volume) {
        var request = volumes("GET", volume.project(), pool).query("recursion", "1");
        return calls.send(request).listOf(StorageVolume.class).stream()
                .filter(one -> one.name().startsWith(volume.name() + "/"))
                .filter(one ->
                        volume.location().isEmpty() || volume.location().equals(one.location()))
                .sorted(Comparator.comparing(StorageVolume::createdAt))
                .map(StorageVolume::name)
                .toList();
    }

    /// Restores a snapshot. Sends no config, since servers would replace the volume's config with
    /// it.
    public void restore(String pool, StorageVolume volume, String snapshot) {
        calls.changeOnHosts(
                volume("PUT", volume.project(), pool, volume.name())
                        .query("target", volume.location())
                        .body(Map.of("restore", snapshot)));
    }

    /// Sets the size of a volume, such as `10GiB`. Sends the current description too, since a
    /// `PATCH` without one erases it.
    public void resize(String pool, StorageVolume volume, String size) {
        var description = current(pool, volume).description();
        change(
                volume.project(),
                pool,
                volume.location(),
                volume.name(),
                new ConfigUpdate(description, Map.of("size", size)));
    }

    private StorageVolume current(String pool, StorageVolume listed) {
        var request =
                volume("GET", listed.project(), pool, listed.name())
                        .query("target", listed.location());
        var read = calls.send(request).as(StorageVolume.class);
        return new StorageVolume(
                read.config(),
                read.description(),
                listed.name(),
                listed.type(),
                read.usedBy(),
                listed.location(),
                listed.contentType(),
                listed.project(),
                listed.createdAt());
    }

    public Accepted deleteSnapshot(String pool, StorageVolume volume, String snapshot) {
        return calls.send(snapshots("DELETE", pool, volume, snapshot)).accepted();
    }

    private static ApiRequest snapshots(
            String method, String pool, StorageVolume volume, String... name) {
        var path =
                Stream.concat(
                                Stream.of(
                                        pool,
                                        "volumes",
                                        StorageVolume.CUSTOM,
                                        volume.name(),
                                        "snapshots"),
                                Stream.of(name))
                        .toArray(String[]::new);
        return ApiRequest.of(method, "storage-pools", path)
                .query("project", volume.project())
                .query("target", volume.location());
    }

    /// Copies a volume with its snapshots, as the stock clients do. Rereads its config first, since
    /// a stale one would undo a resize.
    ///
    /// @param volume as listed, with the member that holds it
    /// @param place the pool of the copy
    /// @param name of the copy
    /// @param target the member that gets it
    public Accepted copy(
            String pool, StorageVolume volume, String place, String name, String target) {
        boolean leavesMember = !volume.location().isEmpty() && !volume.location().equals(target);
        var destination = new Destination(place, name, target, false);
        return copy(
                pool,
                volume,
                destination,
                leavesMember && !volume.project().equals(Project.DEFAULT));
    }

    /// Copies a volume to another member under its own name, also on LXD 5.0.
    ///
    /// @param refresh whether the copy exists, so that only the changes are sent
    public Accepted send(String pool, StorageVolume volume, String target, boolean refresh) {
        return copy(pool, volume, new Destination(pool, volume.name(), target, refresh), true);
    }

    private record Destination(String pool, String name, String member, boolean refresh) {}

    private Accepted copy(String pool, StorageVolume volume, Destination to, boolean mayNeedPull) {
        var current = current(pool, volume);
        var creation = volumes("POST", volume.project(), to.pool()).query("target", to.member());
        if (mayNeedPull) {
            var server = calls.send(ApiRequest.root("GET")).as(Server.class);
            if (needsPull(server, volume.project())) {
                return pull(pool, current, creation, to, server.environment().certificate());
            }
        }
        var source =
                new NewVolume.Source(
                        "copy", volume.name(), pool, volume.location(), "", false, to.refresh());
        var copy =
                new NewVolume(
                        to.name(),
                        StorageVolume.CUSTOM,
                        volume.contentType(),
                        current.description(),
                        current.config(),
                        source);
        return calls.send(creation.body(copy)).accepted();
    }

    /// LXD 5.0 has no plain copy between members. Incus 7 reads one from the right project, and
    /// lets no restricted project pull.
    private static boolean needsPull(Server server, String project) {
        if (server.product() == Product.PILEUS) {
            return false;
        }
        if (project.equals(Project.DEFAULT)) {
            return !server.has("cluster_internal_custom_volume_copy");
        }
        return server.product() != Product.INCUS
                || server.environment().serverVersion().matches("[0-6]\\..*");
    }

    /// Copies a volume between members by a pull migration, as between separate servers. On Incus
    /// 6.0.4, a plain copy between members reads from the default project if the source names no
    /// project, and is refused if it names one.
    ///
    /// @param certificate of the cluster, as PEM
    private Accepted pull(
            String pool,
            StorageVolume volume,
            ApiRequest creation,
            Destination to,
            String certificate) {
        var home =
                calls.send(ApiRequest.of("GET", "cluster", "members", volume.location()))
                        .as(ClusterMember.class);
        var offer =
                volume("POST", volume.project(), pool, volume.name())
                        .query("target", volume.location())
                        .body(Map.of("name", volume.name(), "pool", pool, "migration", true));
        var sending = calls.send(offer).as(Operation.class);
        var source =
                Map.of(
                        "type",
                        "migration",
                        "mode",
                        "pull",
                        "operation",
                        home.url() + "/1.0/operations/" + sending.id(),
                        "certificate",
                        certificate,
                        "secrets",
                        sending.metadata(),
                        "refresh",
                        to.refresh());
        var copy =
                Map.of(
                        "name",
                        to.name(),
                        "type",
                        StorageVolume.CUSTOM,
                        "content_type",
                        volume.contentType(),
                        "description",
                        volume.description(),
                        "config",
                        volume.config(),
                        "source",
                        source);
        return calls.send(creation.body(copy)).accepted();
    }

    /// Renames a volume. Incus and LXD change the devices that attach it; our engine refuses an
    /// attached one.
    ///
    /// @param member that holds the volume; empty in a shared pool
    public void rename(String project, String pool, String member, String name, String newName) {
        calls.changeOnHosts(
                volume("POST", project, pool, name)
                        .query("target", member)
                        .body(Map.of("name", newName)));
    }

    /// Deletes a volume on the member that holds it.
    public void delete(String pool, StorageVolume volume) {
        calls.changeOnHosts(
                volume("DELETE", volume.project(), pool, volume.name())
                        .query("target", volume.location()));
    }

    /// Patches the non-empty fields and the config keys in `changes`, keeping all others.
    ///
    /// @param member that holds the volume; may be empty if only one volume has that name
    public void change(
            String project, String pool, String member, String name, ConfigUpdate changes) {
        calls.changeOnHosts(
                volume("PATCH", project, pool, name).query("target", member).changes(changes));
    }

    private static ApiRequest volume(String method, String project, String pool, String name) {
        return ApiRequest.of(method, "storage-pools", pool, "volumes", StorageVolume.CUSTOM, name)
                .query("project", project);
    }

    private static ApiRequest volumes(String method, String project, String pool) {
        return ApiRequest.of(method, "storage-pools", pool, "volumes", StorageVolume.CUSTOM)
                .query("project", project);
    }
}
