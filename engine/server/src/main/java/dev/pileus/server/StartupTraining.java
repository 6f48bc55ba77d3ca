package dev.pileus.server;

import dev.pileus.api.ImageAlias;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ClusterCalls.ClusterJoin;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.ServerClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/// The training run for the JVM's AOT cache, modelled on a member's first minutes: three members in
/// one process form a cluster, run a container if possible, serve typical first requests, and stop.
/// The build runs it with `-XX:AOTCacheOutput`; members never do.
public final class StartupTraining {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int ROUNDS = 5;
    private static final String PROJECT = "default";
    private static final Path BUSYBOX = Path.of("/bin/busybox");

    private StartupTraining() {}

    /// Runs the workload.
    ///
    /// @param arguments an empty folder, which the caller deletes afterwards
    public static void main(String[] arguments) throws IOException, InterruptedException {
        DaemonMain.main(new String[] {"--version"});
        var folder = Path.of(arguments[0]);
        // Makes the next start of m1 a restart, which reads its key and log.
        Daemon.start(DaemonOptions.in(folder.resolve("m1"))).close();
        try (var first = Daemon.start(DaemonOptions.in(folder.resolve("m1")));
                var second = Daemon.start(DaemonOptions.in(folder.resolve("m2")));
                var third = Daemon.start(DaemonOptions.in(folder.resolve("m3")));
                var cluster = ServerClient.open(ClientSettings.unix(first.socket()));
                var joiner = ServerClient.open(ClientSettings.unix(second.socket()))) {
            var address = freeAddress();
            cluster.server()
                    .change(cluster.server().get(""), Map.of("core.https_address", address), "");
            finish(cluster, cluster.cluster().bootstrap("m1"));
            join(cluster, address, second, "m2");
            join(cluster, address, third, "m3");
            cluster.groups().create("web", "", List.of());
            cluster.members()
                    .change(
                            "m2",
                            member -> member.withFailureDomain("rack").withGroups(List.of("web")));
            var pool = new NewStoragePool("default", "dir", "", Map.of());
            List.of("m1", "m2", "m3")
                    .forEach(member -> cluster.storagePools().define(member, pool));
            cluster.storagePools().create(pool);
            if (Files.isExecutable(BUSYBOX) && System.getProperty("user.name").equals("root")) {
                importImage(cluster, folder.resolve("image.tar"));
                runInstance(cluster, "m1");
                runInstance(cluster, "m2");
            }
            for (var round = 0; round < ROUNDS; round++) {
                read(cluster);
                read(joiner);
            }
        }
    }

    private static void join(ServerClient cluster, String address, Daemon daemon, String name)
            throws IOException {
        var token = cluster.joinTokens().create(name).encode();
        var certificate = cluster.server().get().environment().certificate();
        var join = new ClusterJoin(name, freeAddress(), address, certificate, token, List.of());
        try (var joiner = ServerClient.open(ClientSettings.unix(daemon.socket()))) {
            finish(joiner, joiner.cluster().join(join));
        }
    }

    /// Imports a minimal image with busybox as its init, and gives the default profile a root disk.
    private static void importImage(ServerClient cluster, Path tarball) throws IOException {
        var architecture = cluster.server().get().environment().architectures().getFirst();
        var metadata = "architecture: %s%ncreation_date: 1%n".formatted(architecture);
        try (var tar = new TarArchiveOutputStream(Files.newOutputStream(tarball))) {
            add(tar, "metadata.yaml", metadata.getBytes(StandardCharsets.UTF_8));
            add(tar, "rootfs/sbin/init", Files.readAllBytes(BUSYBOX));
        }
        var image = finish(cluster, cluster.images().upload(tarball)).orElseThrow();
        cluster.images()
                .name(new ImageAlias("busybox", "", image.text("fingerprint"), "container"));
        var root = Map.of("type", "disk", "path", "/", "pool", "default");
        cluster.profiles()
                .change(PROJECT, "default", new ProfileUpdate("", Map.of(), Map.of("root", root)));
    }

    private static void add(TarArchiveOutputStream tar, String name, byte[] content)
            throws IOException {
        var entry = new TarArchiveEntry(name);
        entry.setMode(0755);
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
    }

    /// Creates, starts, stops and deletes an instance. If containers cannot start, this trains the
    /// failure path instead.
    private static void runInstance(ServerClient cluster, String member) {
        var name = "on-" + member;
        var instance =
                new NewInstance(
                        name,
                        "",
                        "",
                        InstanceSource.image("busybox"),
                        Map.of(),
                        Map.of(),
                        null,
                        false,
                        false,
                        "",
                        false);
        finish(cluster, cluster.instances().create(PROJECT, instance, member));
        for (var action : List.of("start", "stop")) {
            var change = new InstanceStateChange(action, -1, true, false);
            if (cluster.instances().change(PROJECT, name, change)
                    instanceof Accepted.Running(var operation)) {
                cluster.operations().await(operation, TIMEOUT);
            }
            cluster.instances().listWithStates();
        }
        finish(cluster, cluster.instances().delete(PROJECT, name));
    }

    /// Sends the requests that the console makes when it opens.
    private static void read(ServerClient client) {
        var members = client.members().list();
        members.forEach(member -> client.members().state(member.serverName()));
        members.forEach(member -> client.server().resources(member.serverName()));
        client.groups().list();
        client.storagePools().list();
        client.networks().listAll();
        client.images().listAll();
        client.internal().imageHolders();
        client.profiles().listAll();
        client.projects().list();
        client.instances().list();
        client.certificates().list();
        client.warnings().list();
        client.operations().list();
    }

    private static Optional<Operation> finish(ServerClient client, Accepted accepted) {
        if (!(accepted instanceof Accepted.Running(var operation))) {
            return Optional.empty();
        }
        return switch (client.operations().await(operation, TIMEOUT)) {
            case OperationOutcome.Failed(var _, var reason) ->
                    throw new IllegalStateException(reason);
            case OperationOutcome.Succeeded(var done) -> Optional.of(done);
            default -> Optional.empty();
        };
    }

    private static String freeAddress() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }
}
