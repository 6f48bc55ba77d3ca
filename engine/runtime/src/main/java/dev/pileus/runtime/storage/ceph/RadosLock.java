package dev.pileus.runtime.storage.ceph;

import static dev.pileus.runtime.storage.ceph.CephClient.RADOS;

import java.util.Optional;

/// An exclusive lock on an object of an OSD pool. It has no expiry, and outlasts the program that
/// took it.
record RadosLock(CephClient client, String pool, String object, String name) {
    /// The current owner of the lock, as Ceph reports it.
    ///
    /// @param locker Ceph's name for the program that took the lock
    /// @param cookie identifies the holder
    record Holder(String locker, String cookie, String description) {}

    /// Takes the lock if it is free, and returns whether it is held under this cookie.
    boolean acquire(String cookie, String description) {
        var ended =
                client.attempt(
                        RADOS,
                        "-p",
                        pool,
                        "lock",
                        "get",
                        object,
                        name,
                        "--lock-cookie",
                        cookie,
                        "--lock-description",
                        description);
        if (ended.errors().contains("failed locking: (16)")) {
            return isHeldBy(cookie);
        }
        CephHost.output(RADOS, ended);
        return true;
    }

    boolean isHeldBy(String cookie) {
        return holder().filter(holder -> holder.cookie().equals(cookie)).isPresent();
    }

    Optional<Holder> holder() {
        var ended =
                client.attempt(RADOS, "-p", pool, "lock", "info", object, name, "--format=json");
        if (ended.errors().contains("get_lock_info(): (2)")) {
            return Optional.empty();
        }
        return CephClient.parse(CephHost.output(RADOS, ended))
                .required("lockers")
                .valueStream()
                .map(locker ->
                        new Holder(
                                locker.required("name").asString(),
                                locker.required("cookie").asString(),
                                locker.path("description").asString()))
                .findFirst();
    }

    /// Frees the lock if this holder still has it.
    void release(Holder holder) {
        var ended =
                client.attempt(
                        RADOS,
                        "-p",
                        pool,
                        "lock",
                        "break",
                        object,
                        name,
                        holder.locker(),
                        "--lock-cookie",
                        holder.cookie());
        if (!ended.errors().contains("failed breaking lock: (2)")) {
            CephHost.output(RADOS, ended);
        }
    }
}
