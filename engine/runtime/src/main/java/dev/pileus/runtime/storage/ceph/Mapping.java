package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.ApiException;
import dev.pileus.base.Retry;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.storage.PathLocks;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// This member's connection to one RBD image, and the lock that keeps other members from writing to
/// it. Not thread-safe.
///
/// The client connects first, takes the lock under its address, and only then touches the data. So
/// the lock always names the only client that can write. It is freed after that client has ended in
/// good order, or has been blocklisted.
final class Mapping {
    private static final String IMAGE = "image";

    /// The state file with the RBD image's ID and the lock's cookie. It is written before the lock
    /// is taken.
    private static final String LOCK = "lock";

    private final RbdImages images;
    private final ImageMapper mapper;
    private final Path pool;
    private final String image;
    private final Path state;

    /// Refers to this member's mapping of an RBD image, without connecting to it.
    ///
    /// @param pool the pool's directory on this member
    Mapping(RbdImages images, ImageMapper mapper, Path pool, String image) {
        this.images = images;
        this.mapper = mapper;
        this.pool = pool;
        this.image = image;
        this.state =
                states(pool)
                        .resolve(
                                UUID.nameUUIDFromBytes(image.getBytes(StandardCharsets.UTF_8))
                                        .toString());
    }

    /// Returns the images that this member has, or had before a crash, a connection to.
    static List<String> recorded(Path pool) {
        return StateFiles.list(states(pool)).stream()
                .flatMap(state -> StateFiles.read(state.resolve(IMAGE)).stream())
                .toList();
    }

    private static Path states(Path pool) {
        return pool.resolve(".mappings");
    }

    boolean isRecorded() {
        return Files.exists(state.resolve(IMAGE));
    }

    void record() {
        StateFiles.write(state.resolve(IMAGE), image);
    }

    /// Returns whether the Ceph client is connected and holds the RBD image's lock, which it loses
    /// when it is fenced.
    boolean isHeld() {
        return mapper.isConnected(state) && ownLock().isPresent();
    }

    /// Returns whether the Ceph client is connected and, if it took the RBD image's lock, still
    /// holds it.
    boolean isUsable() {
        return Files.exists(state.resolve(LOCK)) ? isHeld() : mapper.isConnected(state);
    }

    /// Connects to an RBD image without taking its lock; only for an image that no other member can
    /// know of.
    void connect() {
        record();
        mapper.connect(image, state);
    }

    /// Connects to the RBD image and takes its lock.
    ///
    /// @throws ApiException 409 if another member has the lock, or another client has the image
    ///   open
    void hold() {
        var id = images.known(image).id();
        // Retries for longer than the 30 s for which Ceph lists a dead client as a watcher.
        if (!CephHost.await(
                images.client().host().patience().plusSeconds(5), () -> tryToHold(id))) {
            throw new ApiException(
                    409,
                    "The RBD image %s is in use by the Ceph client %s"
                            .formatted(
                                    images.spec(image), String.join(", ", images.watchers(image))));
        }
    }

    private boolean tryToHold(String id) {
        requireFree(id);
        connect();
        var watchers = images.watchers(image);
        if (watchers.size() == 1 && mapper.isConnected(state)) {
            var cookie = new ImageHolder(member(), watchers.getFirst()).cookie();
            StateFiles.write(state.resolve(LOCK), id + "\n" + cookie);
            if (images.lock(id).acquire(cookie, hostName())) {
                return true;
            }
        }
        disconnect();
        forget();
        // Backs off for a random time, so that two members that connected at once do not collide
        // again.
        Retry.pauseUpTo(Duration.ofMillis(500));
        return false;
    }

    /// Fails with 409 if another member has the RBD image's lock. A stale lock of this member is
    /// released, after blocklisting its client.
    void requireFree(String id) {
        var lock = images.lock(id);
        lock.holder()
                .ifPresent(held -> {
                    var holder = ImageHolder.of(held.cookie());
                    if (!holder.member().equals(member())) {
                        throw new ApiException(
                                409,
                                "The RBD image %s is in use by another member (host %s, Ceph client %s)"
                                        .formatted(
                                                images.spec(image),
                                                held.description(),
                                                holder.address()));
                    }
                    new Blocklist(images.client()).add(holder.address());
                    lock.release(held);
                });
    }

    Path device() {
        return mapper.device(state);
    }

    void tieToMount() {
        mapper.tieToMount(state);
    }

    void resize(long bytes) {
        mapper.resize(image, state, bytes);
    }

    /// Ends the client after its last write, and frees its lock.
    ///
    /// @return false if the device is in use, and nothing has changed
    boolean disconnect() {
        if (!mapper.disconnect(state)) {
            return false;
        }
        ownLock().ifPresent(own -> own.lock().release(own.holder()));
        return true;
    }

    /// Aborts a Ceph client that has died or lost its lock, and blocklists it if it had taken the
    /// lock, so that [#disconnect] neither waits for it nor leaves its last writes in flight.
    void abort() {
        StateFiles.read(state.resolve(LOCK))
                .map(text -> ImageHolder.of(text.lines().toList().getLast()))
                .ifPresent(own -> new Blocklist(images.client()).add(own.address()));
        mapper.abort(state);
    }

    /// Deletes the record of a mapping that has ended.
    void forget() {
        StateFiles.list(state).stream()
                .filter(file -> !file.endsWith(IMAGE))
                .forEach(StateFiles::delete);
        StateFiles.delete(state.resolve(IMAGE));
        StateFiles.delete(state);
    }

    private record OwnLock(RadosLock lock, RadosLock.Holder holder) {}

    private Optional<OwnLock> ownLock() {
        return StateFiles.read(state.resolve(LOCK))
                .map(text -> text.lines().toList())
                .flatMap(lines -> {
                    var lock = images.lock(lines.getFirst());
                    return lock.holder()
                            .filter(holder -> holder.cookie().equals(lines.getLast()))
                            .map(holder -> new OwnLock(lock, holder));
                });
    }

    private String member() {
        var file = pool.resolve(".holder");
        return PathLocks.call(
                file,
                () ->
                        StateFiles.read(file)
                                .orElseGet(() -> {
                                    var id = UUID.randomUUID().toString();
                                    StateFiles.write(file, id);
                                    return id;
                                }));
    }

    private static String hostName() {
        return HostFiles.ofThisHost().text("/proc/sys/kernel/hostname").orElse("unknown");
    }
}
