package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.Usage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The volumes of one storage pool, as this member's host sees them. `VolumeDriverContract` tests
/// every implementation.
///
/// Callers serialize the changes to one volume; different volumes are changed concurrently. The
/// daemon may die in any method: the caller then repeats it or deletes the volume. Failures are
/// thrown as [dev.pileus.api.ApiException].
///
/// A `snapshot` argument that may be [#CURRENT] selects the volume's own files.
public interface VolumeDriver {
    /// The value for a `snapshot` parameter that selects the volume's current files instead of a
    /// snapshot.
    String CURRENT = "";

    Set<PoolFeature> features();

    /// Returns the names of all volumes of a kind, each with the names of its snapshots in any
    /// order. Temporary names are included.
    Map<String, List<String>> list(VolumeName.Kind kind);

    boolean exists(VolumeName volume);

    /// Returns the names of a volume's snapshots in any order; empty if it does not exist.
    List<String> snapshots(VolumeName volume);

    /// Creates an empty volume that container users can traverse.
    ///
    /// @param volume must not exist
    void create(VolumeName volume, VolumeSettings settings);

    /// Creates a volume with the files of another volume or snapshot, and without snapshots. Source
    /// and clone can each be changed, renamed and deleted afterwards without affecting the other.
    ///
    /// @param snapshot may be [#CURRENT]
    /// @param to must not exist
    void clone(VolumeName from, String snapshot, VolumeName to) throws InterruptedException;

    /// Copies files between two existing volumes, with the effect of [#send] and [#receive].
    default void copy(VolumeName from, String snapshot, VolumeName to, String asSnapshot)
            throws InterruptedException {
        try (var stream = send(from, snapshot)) {
            receive(to, asSnapshot, stream);
        } catch (IOException e) {
            throw new ApiException(500, "Cannot copy the files: " + e.getMessage());
        }
    }

    /// Renames a volume with its snapshots, unmounting it first if necessary. If `from` or `to` is
    /// a temporary name and the daemon dies half way, a volume with the temporary name exists;
    /// renaming it to the permanent name puts the volume and all its snapshots under that name. Any
    /// other interrupted call can be repeated.
    ///
    /// @param to must not exist
    void rename(VolumeName from, VolumeName to);

    /// Replaces a volume's files with those of the volume `staged`, which is gone afterwards. The
    /// volume keeps its snapshots and its quota. An interrupted call can be repeated while `staged`
    /// exists.
    ///
    /// @param staged has a temporary name and no snapshots
    void replace(VolumeName volume, VolumeName staged) throws InterruptedException;

    /// Unmounts and deletes a volume with its snapshots, if it exists.
    void delete(VolumeName volume);

    /// Takes a snapshot, replacing one of that name. It holds one moment of a volume in use only if
    /// [#isAtomic].
    void snapshot(VolumeName volume, String name) throws InterruptedException;

    /// Returns whether a snapshot or clone of a volume holds one moment while it is written to.
    default boolean isAtomic(VolumeName volume) {
        return features().contains(PoolFeature.COPY_ON_WRITE);
    }

    /// Renames a snapshot atomically. Either name may be temporary.
    ///
    /// @param to must not exist
    void renameSnapshot(VolumeName volume, String from, String to);

    /// Deletes a snapshot, if it exists.
    void deleteSnapshot(VolumeName volume, String name);

    /// Makes an existing snapshot readable.
    OpenSnapshot openSnapshot(VolumeName volume, String name);

    /// Returns the directory that shows a volume's files while it is mounted. Does not access the
    /// host.
    Path path(VolumeName volume);

    /// Returns the name by which the host's own tools know an existing volume or snapshot, such as
    /// a path or a dataset.
    ///
    /// @param snapshot may be [#CURRENT]
    String location(VolumeName volume, String snapshot);

    /// Returns whether [#path] shows the volume's files now. Takes no more than a few system calls.
    boolean isMounted(VolumeName volume);

    /// Mounts a volume unless it is mounted, and returns [#path]. The mount outlasts the daemon.
    Path mount(VolumeName volume);

    /// Flushes and unmounts a volume and releases its host resources, so that another member may
    /// mount it. Does nothing if it is not mounted, or if its files are visible without a mount.
    void unmount(VolumeName volume);

    /// Announces a [#rename], so that the driver can begin in the background the writes that the
    /// rename would wait for. Has no other effect, and never fails.
    default void expectRename(VolumeName volume) {}

    /// Returns whether [#rename] works while a volume's directory is open, and leaves it readable
    /// through that descriptor.
    default boolean renamesWhileOpen() {
        return false;
    }

    /// Returns why a mounted volume cannot be idmapped into an unprivileged container; empty if no
    /// reason is known.
    default Optional<String> idmapObstacle(boolean readOnly) {
        return Optional.empty();
    }

    /// Permanently revokes the access of any other member that has a volume of a shared pool
    /// mounted. Does nothing if there is none, or if the volume does not exist. The fenced member
    /// can still [#unmount] the volume, losing its unwritten data, and mount it anew once it is
    /// free.
    ///
    /// @param confirm runs after the clients to revoke are identified and before any is revoked,
    ///   and throws to abort. However long the call stalls, it spares clients that connect later.
    /// @throws dev.pileus.api.ApiException unless it is proved that the other member cannot write
    default void fence(VolumeName volume, Runnable confirm) {
        throw new ApiException(500, "The storage driver cannot revoke another member's access");
    }

    /// Revokes one member's access to a volume of a shared pool, without affecting other members.
    /// Pools with [PoolFeature#MULTI_MOUNT] must implement it, and may revoke that member's access
    /// to all of their volumes.
    ///
    /// @param member that member's value of [PoolDriver#MEMBER]
    /// @param confirm as in [#fence(VolumeName, Runnable)]
    default void fence(VolumeName volume, String member, Runnable confirm) {
        if (features().contains(PoolFeature.MULTI_MOUNT)) {
            throw new ApiException(500, "The storage driver cannot revoke one member's access");
        }
        fence(volume, confirm);
    }

    /// Fails the requests that wait for this member's client of a shared pool, if that client was
    /// fenced. Leaves a client that still has access alone.
    ///
    /// @throws dev.pileus.api.ApiException if it cannot tell whether the client was fenced
    default void abortFencedClient() {}

    /// Changes a volume's quota, also while it is mounted.
    ///
    /// @param bytes 0 for no quota
    /// @throws dev.pileus.api.ApiException 400 if the driver cannot apply that size
    void resize(VolumeName volume, long bytes);

    /// Returns whether the driver can create a volume without a quota, and set a quota later even
    /// if the volume already exceeds it. If so, a copy gets its quota only after it is filled, so
    /// that a full volume always fits.
    default boolean hasSoftQuotas() {
        return false;
    }

    /// Returns whether a volume can hold subvolumes, which [#send] turns into directories.
    default boolean hasSubvolumes() {
        return false;
    }

    /// Returns the used bytes of a volume and its quota, which is 0 if it has none. May walk all
    /// files.
    ///
    /// @param snapshot may be [#CURRENT]
    Usage usage(VolumeName volume, String snapshot);

    /// Returns the free bytes of the pool's file system. Only a driver whose snapshots are full
    /// copies must implement it.
    default long freeSpace() {
        return Long.MAX_VALUE;
    }

    /// Returns the bytes that a full copy of a volume's current files would take.
    default long sizeOfCopy(VolumeName volume) {
        return usage(volume, CURRENT).used();
    }

    /// Returns the bytes that count against a volume's quota, without its nested subvolumes; 0 if
    /// they are not counted. Takes no more than a few system calls.
    default long countedUsage(VolumeName volume) {
        return 0;
    }

    /// Opens a stream of a volume's or snapshot's files, which the [#receive] of every driver
    /// accepts. It preserves owners, modes, links, attributes and devices, and fails before its end
    /// if a file is unreadable.
    ///
    /// @param snapshot may be [#CURRENT]
    InputStream send(VolumeName volume, String snapshot);

    /// Stores a stream of [#send] in an existing volume, durably, and fails if it is cut off or
    /// damaged. Snapshots arrive first, oldest first, since receiving one may overwrite the
    /// volume's own files. A failure may leave those incomplete.
    ///
    /// @param snapshot the snapshot to create or replace, or [#CURRENT] to replace the volume's
    ///   files
    void receive(VolumeName volume, String snapshot, InputStream stream);

    /// Completes deletions that were interrupted or had to wait. Called once a minute.
    void tidy();
}
