package dev.pileus.testkit;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Lets one test JVM of this machine at a time run tests on btrfs or Ceph. `mkfs.btrfs` examines
/// the file behind every mounted loop device, and fails while one is the FUSE export of a Ceph
/// client that another test has killed.
final class LoopMountLock implements BeforeAllCallback, BeforeEachCallback {
    private static final Path FILE =
            Path.of(System.getProperty("java.io.tmpdir"), "pileus-loop-mounts.lock");

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        holdDuring(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        holdDuring(context);
    }

    /// Takes the lock unless an enclosing class or the parent JVM holds it. JUnit releases it by
    /// closing the channel when the context ends.
    private static void holdDuring(ExtensionContext context) throws IOException {
        var store = context.getStore(ExtensionContext.Namespace.create(LoopMountLock.class));
        if (store.get(FILE) == null && !IsolatedJvm.isCurrent()) {
            var channel =
                    FileChannel.open(FILE, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            store.put(FILE, channel);
            var _ = channel.lock();
        }
    }
}
