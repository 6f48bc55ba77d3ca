package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.Json;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.storage.MountPoints;
import dev.pileus.runtime.storage.StorageTool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// Maps RBD images on kernels without the module `rbd`: one `qemu-storage-daemon` exports an image
/// as a FUSE file, which backs a loop device. Neither caches writes. Decision 0041 explains why
/// `rbd-fuse` is not used.
final class FuseMapper implements ImageMapper {
    static final StorageTool DAEMON =
            new StorageTool(
                    "qemu-storage-daemon",
                    "qemu-utils or, in Debian 12, qemu-system-common (with qemu-block-extra)");
    private static final StorageTool LOSETUP = new StorageTool("losetup", "mount");
    private static final StorageTool TRUNCATE = new StorageTool("truncate", "coreutils");

    /// The state file that holds the path of the FUSE export. The path is new for each mapping, and
    /// so identifies its loop device and its `qemu-storage-daemon`.
    private static final String EXPORT = "export";

    private static final String PID = "pid";
    private static final Duration RELEASED_WITHIN = Duration.ofSeconds(15);

    private final HostFiles kernel = HostFiles.ofThisHost();
    private final RbdImages images;
    private final CephHost host;

    FuseMapper(RbdImages images) {
        this.images = images;
        this.host = images.client().host();
    }

    @Override
    public void connect(String image, Path state) {
        var file = StateFiles.realPath(state).resolve(UUID.randomUUID() + ".disk");
        StateFiles.write(file, "");
        StateFiles.write(state.resolve(EXPORT), file.toString());
        var source =
                Json.mapper()
                        .createObjectNode()
                        .put("driver", "rbd")
                        .put("node-name", "image")
                        .put("pool", images.pool())
                        .put("image", image)
                        .put("user", images.client().user())
                        .put("discard", "unmap");
        source.putObject("cache").put("direct", true);
        images.client().configurationFile().ifPresent(conf -> source.put("conf", conf));
        var export =
                Json.mapper()
                        .createObjectNode()
                        .put("type", "fuse")
                        .put("id", "export")
                        .put("node-name", "image")
                        .put("mountpoint", file.toString())
                        .put("writable", true)
                        .put("allow-other", "off");
        host.run(
                DAEMON,
                "--daemonize",
                "--pidfile",
                state.resolve(PID).toString(),
                "--blockdev",
                source.toString(),
                "--export",
                export.toString());
    }

    @Override
    public boolean isConnected(Path state) {
        return process(state).isPresent();
    }

    @Override
    public Path device(Path state) {
        return loop(state)
                .orElseGet(() ->
                        Path.of(
                                host.run(
                                                LOSETUP,
                                                "--find",
                                                "--show",
                                                "--direct-io=on",
                                                "--sector-size=512",
                                                export(state).orElseThrow())
                                        .strip()));
    }

    /// Resizes an RBD image by truncating its FUSE export, since `qemu-storage-daemon` does not
    /// notice a resize by another Ceph client.
    @Override
    public void resize(String image, Path state, long bytes) {
        CephHost.output(
                TRUNCATE,
                host.attempt(
                        TRUNCATE,
                        List.of("--no-create", "--size=" + bytes, export(state).orElseThrow()),
                        CephHost.LONG_WORK));
        host.run(LOSETUP, "--set-capacity", device(state).toString());
    }

    @Override
    public boolean disconnect(Path state) {
        detach(state);
        if (!CephHost.await(RELEASED_WITHIN, () -> loop(state).isEmpty())) {
            return false;
        }
        process(state).ifPresent(ProcessHandle::destroy);
        if (!CephHost.await(host.patience(), () -> !isConnected(state))) {
            throw host.silence(DAEMON);
        }
        removeExport(state);
        return true;
    }

    @Override
    public void abort(Path state) {
        process(state).ifPresent(ProcessHandle::destroyForcibly);
    }

    @Override
    public void tieToMount(Path state) {
        detach(state);
    }

    /// Detaches the loop device, which the kernel defers while it is in use. Never does so twice,
    /// since the device may by then serve another program.
    private void detach(Path state) {
        loop(state)
                .filter(device ->
                        !kernel.flag("/sys/block/" + device.getFileName() + "/loop/autoclear"))
                .ifPresent(device ->
                        host.attempt(
                                LOSETUP, List.of("--detach", device.toString()), host.patience()));
    }

    private void removeExport(Path state) {
        export(state)
                .filter(file -> MountPoints.isMounted(Path.of(file)))
                .ifPresent(
                        file -> host.run(ImageMounts.UMOUNT, "--lazy", "--no-canonicalize", file));
    }

    private static Optional<String> export(Path state) {
        return StateFiles.read(state.resolve(EXPORT));
    }

    private Optional<Path> loop(Path state) {
        return export(state)
                .flatMap(file ->
                        kernel.names("/sys/block").stream()
                                .filter(name -> name.startsWith("loop"))
                                .filter(name ->
                                        kernel.text("/sys/block/" + name + "/loop/backing_file")
                                                .filter(file::equals)
                                                .isPresent())
                                .map(name -> Path.of("/dev", name))
                                .findFirst());
    }

    /// Finds a mapping's `qemu-storage-daemon`, and checks its command line, since the recorded PID
    /// may date from before a reboot.
    private Optional<ProcessHandle> process(Path state) {
        return export(state)
                .map(file -> String.valueOf(Path.of(file).getFileName()))
                .flatMap(file ->
                        StateFiles.read(state.resolve(PID))
                                .map(String::strip)
                                .filter(pid -> pid.matches("\\d{1,9}"))
                                .filter(pid ->
                                        kernel.text("/proc/" + pid + "/cmdline")
                                                .filter(line -> line.contains(file))
                                                .isPresent())
                                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid))));
    }
}
