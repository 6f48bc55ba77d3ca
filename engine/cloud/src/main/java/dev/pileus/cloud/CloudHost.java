package dev.pileus.cloud;

/// One server, this computer or a remote one. Thread-safe.
///
/// Every call of its parts blocks, ends when the thread is interrupted, and throws
/// [CloudException]. Every call that changes something may be repeated, also after it was cut off:
/// it does what is still missing.
public interface CloudHost extends AutoCloseable {
    HostSetup host();

    DaemonSetup daemon();

    CephSetup ceph();

    CephAdmin cephAdmin();

    /// Drops the connection. A server that waits in `cloud join` goes on waiting.
    @Override
    void close();
}
