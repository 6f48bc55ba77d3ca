package dev.pileus.cli.init;

import dev.pileus.api.ImageAlias;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import dev.pileus.cli.base.CommandException;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.ServerClient;
import dev.pileus.server.Daemon;
import dev.pileus.server.DaemonOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.FreePorts;
import dev.pileus.testkit.GuestImage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// A member with an image and links of its own, which collects the faults of the requests that it
/// gets.
abstract class SampleServer {
    static final String DEFAULT = "default";
    static final String BRIDGE = "pltbr8";
    static final String LINK = "pltlink8";

    /// The parent of macvlan and physical networks, which no bridge advertises addresses to.
    static final String CARD = "pltcard8";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    static final Map<String, Map<String, String>> ROOT =
            Map.of("root", Map.of("type", "disk", "path", "/", "pool", DEFAULT));

    final List<String> faults = new ArrayList<>();
    final String self = "127.0.0.1:" + FreePorts.free();

    @TempDir Path folder;
    ServerSocket own;
    private Daemon daemon;
    ServerClient server;

    @BeforeEach
    void start() throws IOException {
        // containers' users have to get through to their files
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
        own = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        daemon = Daemon.start(DaemonOptions.in(folder.resolve("m1")));
        server = ServerClient.open(ClientSettings.unix(daemon.socket()));
        Command.of("ip", "link", "add", LINK, "type", "veth", "peer", "name", LINK + "b").output();
        Command.of("ip", "link", "add", CARD, "type", "veth", "peer", "name", CARD + "b").output();
        preseed(
                """
                config: {core.https_address: "%s"}
                storage_pools: [{name: default, driver: dir}]
                storage_volumes: [{name: v1, pool: default}]
                networks:
                - name: pltbr7
                  config: {ipv4.address: 10.211.15.1/24, ipv6.address: "fd42:211:15::1/64", ipv6.dhcp.stateful: true}
                cluster: {enabled: true, server_name: m1}
                """
                        .formatted(self));
        var image = done(server.images().upload(GuestImage.write(folder))).text("fingerprint");
        server.images().name(new ImageAlias("busybox", "", image, "container"));
    }

    @AfterEach
    void stop() throws IOException {
        try {
            deleteInstances();
            server.networks().listAll().stream()
                    .filter(network -> network.managed())
                    .forEach(
                            network -> server.networks().delete(network.project(), network.name()));
        } finally {
            server.close();
            daemon.close();
            own.close();
            Command.of("ip", "link", "delete", LINK).output();
            Command.of("ip", "link", "delete", CARD).output();
        }
    }

    void preseed(String text) {
        new PreseedRun(server, PreseedFormat.read(text)).run();
    }

    void launch(
            String project, Map<String, String> config, Map<String, Map<String, String>> devices) {
        var instance =
                new NewInstance(
                        "c1",
                        "",
                        "",
                        InstanceSource.image("busybox"),
                        config,
                        devices,
                        List.of(),
                        false,
                        false,
                        "",
                        false);
        done(server.instances().create(project, instance, "m1"));
        change(project, "start");
    }

    void update(
            String project, Map<String, String> config, Map<String, Map<String, String>> devices) {
        var keys = new TreeMap<>(server.instances().get(project, "c1").value().config());
        keys.keySet().removeIf(key -> !key.startsWith("volatile."));
        keys.putAll(config);
        done(
                server.instances()
                        .update(
                                project,
                                "c1",
                                new InstanceUpdate(
                                        "", keys, devices, false, List.of(), false, "", ""),
                                ""));
    }

    void change(String project, String action) {
        done(
                server.instances()
                        .change(project, "c1", new InstanceStateChange(action, -1, true, false)));
    }

    void deleteInstances() {
        for (var instance : server.instances().list()) {
            answers("stop", () -> change(instance.project(), "stop"));
            // ends the protection against deletion
            answers("reset", () -> update(instance.project(), Map.of(), ROOT));
            done(server.instances().delete(instance.project(), instance.name()));
        }
    }

    private Operation done(Accepted accepted) {
        var outcome = server.operations().await(((Accepted.Running) accepted).operation(), TIMEOUT);
        return switch (outcome) {
            case OperationOutcome.Succeeded succeeded -> succeeded.operation();
            case OperationOutcome.Failed failed -> throw new CommandException(failed.error());
            default -> throw new AssertionError(outcome);
        };
    }

    void succeeds(String step, Runnable request) {
        record(step, request, refusal -> true);
    }

    /// Allows a refusal that gives a reason.
    void answers(String step, Runnable request) {
        record(
                step,
                request,
                refusal -> refusal.contains("Internal error") || refusal.contains("Exception"));
    }

    private void record(String step, Runnable request, Predicate<String> isFault) {
        try {
            request.run();
        } catch (ClientException | CommandException e) {
            if (isFault.test(String.valueOf(e.getMessage()))) {
                faults.add(step + ": " + e.getMessage());
            }
        }
    }
}
