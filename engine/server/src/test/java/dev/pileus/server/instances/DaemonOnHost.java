package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ImageAlias;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.ServerClient;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.GuestImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A daemon that is a process with mounts of its own: [#change] makes another host of this one, for
/// the daemon alone. It has a pool and one instance, `c1`, that is not started.
final class DaemonOnHost implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String PROJECT = "default";
    private static final String INSTANCE = "c1";

    /// It gets a copy of `/etc`; nothing that it mounts is seen elsewhere.
    private static final String START =
            """
            set -e
            mkdir "$0/etc"
            mount -t tmpfs none "$0/etc"
            cp --archive /etc/. "$0/etc"
            mount --move "$0/etc" /etc
            preparation=$1
            shift
            eval "$preparation"
            exec "$@"
            """;

    private final Process process;
    private final ServerClient client;
    private final Path stateDir;

    private DaemonOnHost(Process process, Path stateDir) {
        this.process = process;
        this.stateDir = stateDir;
        this.client = ServerClient.open(ClientSettings.unix(stateDir.resolve("unix.socket")));
    }

    /// Starts it.
    ///
    /// @param folder of the test alone
    /// @param preparation lines of shell; `$0` is the folder, `$@` the command of the daemon
    static DaemonOnHost start(Path folder, Path stateDir, String preparation) throws IOException {
        // containers' users have to get through to their files
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
        var process =
                new ProcessBuilder(
                                "unshare",
                                "--mount",
                                "sh",
                                "-c",
                                START,
                                folder.toString(),
                                preparation,
                                ProcessHandle.current().info().command().orElseThrow(),
                                "--enable-native-access=ALL-UNNAMED",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                "dev.pileus.server.DaemonMain",
                                "--state-dir",
                                stateDir.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("log").toFile())
                        .start();
        var daemon = new DaemonOnHost(process, stateDir);
        try {
            daemon.prepare(folder);
            return daemon;
        } catch (RuntimeException | Error e) {
            e.addSuppressed(new IOException(Files.readString(folder.resolve("log"))));
            // No instance runs yet, and the daemon may have no socket to be shut down through.
            process.destroyForcibly();
            daemon.client.close();
            throw e;
        }
    }

    private void prepare(Path folder) {
        await().atMost(TIMEOUT)
                .failFast(() -> !process.isAlive())
                .ignoreExceptionsInstanceOf(ClientException.class)
                .until(() -> client.server().get("").value().auth().equals("trusted"));
        client.storagePools().create(new NewStoragePool("default", "dir", "", Map.of()));
        var root = Map.of("type", "disk", "path", "/", "pool", "default");
        client.profiles()
                .change(PROJECT, "default", new ProfileUpdate("", Map.of(), Map.of("root", root)));
        var image = done(client.images().upload(GuestImage.write(folder))).text("fingerprint");
        client.images().name(new ImageAlias("busybox", "", image, "container"));
        var source = InstanceSource.image("busybox");
        done(
                client.instances()
                        .create(
                                PROJECT,
                                new NewInstance(
                                        INSTANCE, "", "", source, Map.of(), Map.of(), null, false,
                                        false, "", false),
                                ""));
    }

    /// Runs a line of shell as root where the daemon lives.
    void change(String line) {
        Command.of("nsenter", "--mount", "--target=" + process.pid(), "sh", "-ec", line).output();
    }

    /// Sets keys for all instances.
    void configure(Map<String, String> config) {
        client.profiles().change(PROJECT, "default", new ProfileUpdate("", config, Map.of()));
    }

    /// Starts the instance, looks at it and stops it.
    ///
    /// @return its `/proc/PID/uid_map` with single blanks
    String startAndStop() throws IOException {
        done(change(new InstanceStateChange("start", -1, false, false)));
        var pid = client.instances().state(PROJECT, INSTANCE).pid();
        var ids = Files.readString(Path.of("/proc", Long.toString(pid), "uid_map"));
        done(change(new InstanceStateChange("stop", -1, true, false)));
        return ids.strip().replaceAll(" +", " ");
    }

    private Accepted change(InstanceStateChange change) {
        return client.instances().change(PROJECT, INSTANCE, change);
    }

    private Operation done(Accepted accepted) {
        assertThat(accepted).isInstanceOf(Accepted.Running.class);
        var outcome = client.operations().await(((Accepted.Running) accepted).operation(), TIMEOUT);
        assertThat(outcome).isInstanceOf(OperationOutcome.Succeeded.class);
        return ((OperationOutcome.Succeeded) outcome).operation();
    }

    /// What the host's users may change below the state directory.
    List<Path> filesThatOthersMayChange() throws IOException {
        try (var files = Files.walk(stateDir)) {
            return files.filter(file -> !Files.isSymbolicLink(file))
                    .filter(DaemonOnHost::mayOthersChange)
                    .toList();
        }
    }

    private static boolean mayOthersChange(Path file) {
        try {
            return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Ends it, and its instance.
    @Override
    public void close() {
        if (process.isAlive()) {
            client.internal().shutdown(true);
        }
        client.close();
        await().atMost(TIMEOUT).until(() -> !process.isAlive());
    }
}
