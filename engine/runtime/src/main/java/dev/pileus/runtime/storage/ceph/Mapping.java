package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.storage.PathLocks;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/// This member's connection to one RBD image, and the lock that keeps other members from writing to
/// it. Not thread-safe.
///
/// The client connects first, takes the lock under its address, and only then touches the data. So
/// the lock always names the only client that can write. It is freed after that client has ended in
/// good order, or has been blocklisted.
final class Mapping {
    private static final String IMAGE = "image";

    /// Holds the image's ID and the cookie. It is written before the lock is taken.
    private static final String LOCK = "lock";

    private final RbdImages images;
    private final ImageMapper mapper;
    private final Path pool;
    private final String image;
    private final Path state;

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

    /// Returns whether the client runs and has its lock, which it loses when it is fenced.
    boolean isHeld() {
        return mapper.isConnected(state) && ownLock().isPresent();
    }

    /// Returns whether the client runs, and has not lost a lock.
    boolean isUsable() {
        return Files.exists(state.resolve(LOCK)) ? isHeld() : mapper.isConnected(state);
    }

    /// Connects without the lock, to an image that no other member can know of.
    void connect() {
        record();
        mapper.connect(image, state);
    }

    /// Connects and takes the lock.
    ///
    /// @throws ApiException 409 if another member has the lock, or another client has the image
    ///   open
    void hold() {
        var id = images.known(image).id();
        // outlasts the 30 s for which Ceph remembers a client that has died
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
        demandFree(id);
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
        // two members that connect at once must not meet again
        LockSupport.parkNanos(
                Duration.ofMillis(ThreadLocalRandom.current().nextInt(500)).toNanos());
        return false;
    }

    /// Fails with 409 if another member has the lock. Frees a lock that this member has lost track
    /// of.
    void demandFree(String id) {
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

    /// Cuts off a client that is not usable, so that [#disconnect] neither waits for it nor leaves
    /// its last writes under way.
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
