package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.domain.options.Options;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A storage driver: creates pools on this member's host, and gives access to their volumes. Each
/// method may be repeated after a failure. A `config` argument holds the global keys merged with
/// this member's. Failures are thrown as [dev.pileus.api.ApiException].
public interface PoolDriver {
    /// The key that identifies this member in the `config` of an active pool with
    /// [PoolFeature#MULTI_MOUNT]. Its value is a number that no other member of the cluster ever
    /// has. It is not stored.
    String MEMBER = "volatile.member";

    /// Returns the driver's name in the API, such as `dir`.
    String name();

    /// Returns the version that the server announces for the driver.
    default String version() {
        return "1";
    }

    /// Returns why the driver cannot work on this host, with the remedy; empty if it can. Called
    /// for every `GET /1.0`, so it must not start a program.
    default Optional<String> obstacle() {
        return Optional.empty();
    }

    Set<PoolFeature> features();

    /// Returns the keys that the driver's pools accept.
    Options keys();

    /// Returns the global keys of a new pool, with the defaults that the server chooses. For a
    /// shared pool, `config` also has the `source` that the members name.
    default Map<String, String> complete(String pool, Map<String, String> config) {
        return config;
    }

    /// Creates the pool's storage on the host.
    ///
    /// @return the member-specific keys to store, including the location of the storage
    Map<String, String> create(String pool, Map<String, String> config);

    /// Sets up a pool's storage on a server that joins the cluster; by default the same as
    /// [#create]. The storage of a shared pool already exists and must be found, not created.
    default Map<String, String> join(String pool, Map<String, String> config) {
        return create(pool, config);
    }

    /// Finds and activates the storage of a pool that the database does not know. Never creates,
    /// formats or erases anything.
    ///
    /// @return the keys to store in place of the given ones, in the form that [#create] gives them
    default Map<String, String> recover(String pool, Map<String, String> config) {
        throw new ApiException(
                400,
                "A %s pool can only be recovered while the database lists it".formatted(name()));
    }

    /// Removes a pool from this member's host while the other members keep it. The data of a shared
    /// pool stays.
    default void leave(String pool, Map<String, String> config) {
        if (features().contains(PoolFeature.SHARED)) {
            deactivate(pool, config);
        } else {
            delete(pool, config);
        }
    }

    /// Makes a created pool usable, for example by mounting it, and applies its keys. Called before
    /// the daemon first uses the pool, and again when a key has changed.
    default void activate(String pool, Map<String, String> config) {}

    /// Releases the host resources of a pool and its volumes, such as mounts, after the instances
    /// have stopped for a host shutdown. Keeps all data.
    default void deactivate(String pool, Map<String, String> config) {}

    /// Removes the storage that [#create] set up for a pool, and nothing else. The pool may be
    /// inactive.
    void delete(String pool, Map<String, String> config);

    /// Returns the space and inodes of an active pool.
    PoolUsage usage(String pool, Map<String, String> config);

    /// Returns the driver for the volumes of an active pool. Called for each use, so it must not
    /// access the host.
    VolumeDriver volumes(String pool, Map<String, String> config);
}
