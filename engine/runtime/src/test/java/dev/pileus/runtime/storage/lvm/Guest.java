package dev.pileus.runtime.storage.lvm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.runtime.HostPipe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Debian's kernel under qemu's software emulation, running a [GuestRunner] on this JVM's class
/// path. The guest has one processor, no network, one disk in a temporary file, and this host's
/// files read-only. It boots on demand, and powers off when this JVM ends.
final class Guest implements AutoCloseable {
    static final Path KERNEL = Path.of("/opt/pileus-kernel/vmlinuz");

    private static final long ANSWER_MINUTES = 15;

    private static final Pattern NEEDED =
            Pattern.compile(
                    "/(pileus|junit|opentest4j|assertj-core|slf4j-api|jackson-annotations)-[^/]*$");

    private final Path folder;
    private @Nullable Process qemu;

    Guest() {
        try {
            folder = Files.createTempDirectory("pileus-guest-");
            // for a run that is cancelled
            Stream.of("", "init", "java", "arguments", "disk", "console", "errors")
                    .forEach(name -> folder.resolve(name).toFile().deleteOnExit());
            try (var script =
                    Objects.requireNonNull(Guest.class.getResourceAsStream("guest-init"))) {
                Files.copy(script, folder.resolve("init"));
            }
            Files.writeString(
                    folder.resolve("java"), System.getProperty("java.home") + "/bin/java");
            Files.write(
                    folder.resolve("arguments"),
                    List.of(
                            "-ea -Xmx400m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData",
                            "-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote",
                            "--enable-native-access=ALL-UNNAMED -Djava.io.tmpdir=/mnt",
                            "-D" + GuestRunner.PROPERTY + "=true",
                            "-cp \"" + classPath() + "\"",
                            GuestRunner.class.getName()));
            HostPipe.run(List.of("mkfs.ext4", "-q", folder.resolve("disk").toString(), "16g"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Leaves out the libraries that the tests do not need, since opening each takes the guest
    /// long.
    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(":", -1))
                .filter(entry -> !entry.endsWith(".jar") || NEEDED.matcher(entry).find())
                .collect(Collectors.joining(":"));
    }

    /// Sends a line to the runner, and returns its answer.
    String ask(String line) throws IOException, InterruptedException {
        var running = qemu;
        if (running == null) {
            running = boot();
            qemu = running;
            readLine(running);
        }
        var requests = running.outputWriter(UTF_8);
        requests.write(line + "\n");
        requests.flush();
        return readLine(running);
    }

    private Process boot() throws IOException {
        return new ProcessBuilder(
                        "qemu-system-x86_64",
                        "-accel",
                        "tcg",
                        "-smp",
                        "1",
                        "-m",
                        "1536",
                        "-nodefaults",
                        "-nic",
                        "none",
                        "-display",
                        "none",
                        "-no-reboot",
                        "-kernel",
                        KERNEL.toString(),
                        "-initrd",
                        KERNEL.resolveSibling("initrd").toString(),
                        "-append",
                        "console=ttyS0 quiet panic=-1 mitigations=off nokaslr norandmaps init_on_alloc=0"
                                + " audit=0 apparmor=0 script="
                                + folder.resolve("init"),
                        "-virtfs",
                        "local,path=/,mount_tag=host,security_model=none,readonly=on,multidevs=remap",
                        "-drive",
                        "if=virtio,format=raw,cache=unsafe,discard=unmap,file="
                                + folder.resolve("disk"),
                        "-serial",
                        "file:" + folder.resolve("console"),
                        "-chardev",
                        "stdio,id=tests",
                        "-device",
                        "virtio-serial-pci",
                        "-device",
                        "virtserialport,chardev=tests")
                .redirectError(folder.resolve("errors").toFile())
                .start();
    }

    private String readLine(Process running) throws IOException, InterruptedException {
        var watchdog = new CompletableFuture<Boolean>();
        var _ =
                watchdog.orTimeout(ANSWER_MINUTES, TimeUnit.MINUTES)
                        .exceptionally(_ -> running.toHandle().destroyForcibly());
        var line = running.inputReader(UTF_8).readLine();
        watchdog.complete(true);
        if (line == null) {
            cutPower();
            throw new IOException(
                    "The guest does not answer:\n"
                            + Files.readString(folder.resolve("errors"))
                            + Files.readString(folder.resolve("console"), ISO_8859_1));
        }
        return line;
    }

    /// Ends the guest at once, which loses all that it has not written to its disk.
    void cutPower() throws InterruptedException {
        if (qemu != null) {
            qemu.destroyForcibly().waitFor();
            qemu = null;
        }
    }

    @Override
    public void close() throws IOException {
        if (qemu != null) {
            qemu.destroyForcibly().onExit().join();
        }
        try (var files = Files.list(folder)) {
            for (var file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }
}
