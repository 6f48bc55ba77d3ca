package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.base.DirectoryMounts;
import dev.pileus.domain.storage.PoolDriver;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.testkit.CephCluster;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// One member's view of a pool on a real Ceph, with a state directory of its own.
///
/// @param config the pool's global keys
public record CephMember(PoolDriver driver, Path stateDir, Map<String, String> config) {
    private static final String POOL = "remote";
    private static final AtomicInteger IDS = new AtomicInteger();

    /// Returns the first member of a new pool, which is not created yet.
    public static CephMember first(
            CephCluster ceph,
            BiFunction<Path, CephHost, PoolDriver> drivers,
            Map<String, String> config) {
        var member = of(ceph, drivers, config, Duration.ofMinutes(1));
        return new CephMember(
                member.driver, member.stateDir, member.driver.complete(POOL, member.config));
    }

    /// Returns a further member of a pool.
    public static CephMember of(
            CephCluster ceph,
            BiFunction<Path, CephHost, PoolDriver> drivers,
            Map<String, String> config,
            Duration patience) {
        var stateDir = ceph.newDirectory();
        var own = new TreeMap<>(config);
        own.put(PoolDriver.MEMBER, Integer.toString(IDS.incrementAndGet()));
        return new CephMember(
                drivers.apply(
                        stateDir,
                        new CephHost(ceph.clientEnvironment(), patience, CephHost.DEFAULT.clock())),
                stateDir,
                own);
    }

    public String id() {
        return SharedKeys.required(config, PoolDriver.MEMBER);
    }

    public CephMember create() {
        driver.create(POOL, config);
        return this;
    }

    public CephMember join() {
        driver.join(POOL, config);
        return this;
    }

    public void leave() {
        driver.leave(POOL, config);
    }

    public void delete() {
        driver.delete(POOL, config);
    }

    public PoolUsage usage() {
        return driver.usage(POOL, config);
    }

    public VolumeDriver volumes() {
        driver.activate(POOL, config);
        return driver.volumes(POOL, config);
    }

    /// Returns the FUSE clients of this member.
    public List<ProcessHandle> clients() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(stateDir + "/"))
                .toList();
    }

    /// Returns the mounts, loop devices and processes that this member has on the host.
    public List<String> traces() throws IOException {
        var mounts = new DirectoryMounts(stateDir);
        return Stream.of(mounts.mountPoints(), mounts.loopDevices(), clients())
                .flatMap(List::stream)
                .map(Object::toString)
                .toList();
    }

    /// Writes a file durably.
    public static void store(Path file, String text) throws IOException {
        try (var out = new FileOutputStream(file.toFile())) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
            out.getFD().sync();
        }
    }

    /// Does the same on several members at once.
    public static void together(Consumer<CephMember> work, CephMember... members) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Stream.of(members)
                    .map(member -> CompletableFuture.runAsync(() -> work.accept(member), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }
}
