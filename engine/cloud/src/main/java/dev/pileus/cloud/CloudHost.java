package dev.pileus.cloud;

/// A server on which a cluster is set up or Ceph is administered: this computer or a remote one.
/// Thread-safe.
///
/// Every call on its host, daemon and Ceph interfaces blocks, ends when the thread is interrupted,
/// and throws [CloudException]. Every modifying call may be repeated, also after it was cut off: it
/// does only what is still missing.
public interface CloudHost extends AutoCloseable {
    HostSetup host();

    DaemonSetup daemon();

    CephSetup ceph();

    CephAdmin cephAdmin();

    /// Drops the connection. A server that waits in `cloud join` goes on waiting.
    @Override
    void close();
}
