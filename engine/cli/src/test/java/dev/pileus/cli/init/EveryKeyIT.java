package dev.pileus.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.ImageAlias;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Json;
import dev.pileus.api.MemberUpdate;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.cli.CommandException;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.ServerClient;
import dev.pileus.domain.options.KeyCatalog;
import dev.pileus.domain.options.KeyDescription;
import dev.pileus.server.Daemon;
import dev.pileus.server.DaemonOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.FreePorts;
import dev.pileus.testkit.GuestImage;
import dev.pileus.testkit.RealContainers;
import java.io.IOException;
import java.io.UncheckedIOException;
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
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends the samples of every key through a creation, a repeated preseed and an update, and starts
/// an instance with them. Round N takes the Nth sample of each key.
@RealContainers
class EveryKeyIT {
    private static final String DEFAULT = "default";
    private static final String BRIDGE = "pltbr8";
    private static final String LINK = "pltlink8";

    /// The parent of macvlan and physical networks, which no bridge advertises addresses to.
    private static final String CARD = "pltcard8";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Map<String, Map<String, String>> ROOT =
            Map.of("root", Map.of("type", "disk", "path", "/", "pool", DEFAULT));

    private final List<String> faults = new ArrayList<>();
    private final String self = "127.0.0.1:" + FreePorts.free();

    @TempDir Path folder;
    private ServerSocket own;
    private Daemon daemon;
    private ServerClient server;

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

    @Test
    void noAcceptedValueEndsInAnInternalError() {
        var rounds =
                KeyCatalog.all().stream()
                        .mapToInt(key -> KeySamples.of(key).size())
                        .max()
                        .orElseThrow();
        for (var round = 0; round < rounds; round++) {
            round(round);
        }
        devices();
        assertThat(faults).isEmpty();
    }

    private void round(int round) {
        var name = "r" + round;
        var settings = config(round, KeyDescription::isSupported, "instance", "kernel");
        var preseed =
                Json.mapper()
                        .writeValueAsString(
                                Map.of(
                                        "config",
                                                config(
                                                        round,
                                                        KeyDescription::isSupported,
                                                        "server"),
                                        "projects", List.of(seed(round, name, "project", Map.of())),
                                        "storage_pools",
                                                List.of(
                                                        seed(
                                                                round,
                                                                name,
                                                                "storage_dir",
                                                                Map.of("driver", "dir"))),
                                        "storage_volumes",
                                                List.of(
                                                        seed(
                                                                round,
                                                                name,
                                                                "storage_volume_dir",
                                                                Map.of("pool", name))),
                                        "networks",
                                                List.of(
                                                        seed(
                                                                round,
                                                                BRIDGE,
                                                                "network_bridge",
                                                                Map.of()),
                                                        seed(
                                                                round,
                                                                "mv" + name,
                                                                "network_macvlan",
                                                                Map.of("type", "macvlan")),
                                                        seed(
                                                                round,
                                                                "ph" + name,
                                                                "network_physical",
                                                                Map.of("type", "physical"))),
                                        "profiles",
                                                List.of(Map.of("name", name, "config", settings)),
                                        "cluster", Map.of("enabled", true, "server_name", "m1")));
        succeeds(name + " preseed", () -> preseed(preseed));
        succeeds(name + " preseed again", () -> preseed(preseed));
        succeeds(
                name + " member",
                () ->
                        server.members()
                                .change(
                                        "m1",
                                        member ->
                                                new MemberUpdate(
                                                        member.roles(),
                                                        member.failureDomain(),
                                                        "",
                                                        config(round, key -> true, "cluster"),
                                                        member.groups())));

        var devices = new TreeMap<>(ROOT);
        devices.put("eth0", Map.of("type", "nic", "network", BRIDGE));
        devices.put("data", Map.of("type", "disk", "path", "/mnt", "pool", name, "source", name));
        succeeds(name + " launch", () -> launch(DEFAULT, settings, devices));

        // the next round's values, as changes to what exists and runs
        var next = round + 1;
        var later = config(next, KeyDescription::isSupported, "instance", "kernel");
        succeeds(name + " instance", () -> update(DEFAULT, later, devices));
        succeeds(
                name + " profile",
                () ->
                        server.profiles()
                                .change(DEFAULT, name, new ProfileUpdate("", later, Map.of())));
        succeeds(
                name + " network",
                () -> server.networks().change(DEFAULT, BRIDGE, changes(next, "network_bridge")));
        succeeds(name + " restart", () -> change(DEFAULT, "restart"));
        if (round == 0) {
            unsupportedKeys();
        }
        deleteInstances();

        // whether a project's limits and restrictions allow this depends on the round
        answers(
                name + " launch in project",
                () ->
                        launch(
                                name,
                                Map.of(
                                        "limits.cpu",
                                        "1",
                                        "limits.memory",
                                        "64MiB",
                                        "limits.processes",
                                        "100"),
                                ROOT));
        deleteInstances();
        answers(name + " project", () -> server.projects().change(name, changes(next, "project")));
        succeeds(
                name + " volume",
                () ->
                        server.volumes()
                                .change(
                                        DEFAULT,
                                        name,
                                        "",
                                        name,
                                        changes(next, "storage_volume_dir")));
        succeeds(name + " network deletion", () -> server.networks().delete(DEFAULT, BRIDGE));
    }

    /// These keys may be refused when they are set, or when an instance relies on them.
    private void unsupportedKeys() {
        each("server", keys -> server.server().set(keys));
        each(
                "storage_volume_dir",
                keys ->
                        server.volumes()
                                .change(DEFAULT, "r0", "", "r0", new ConfigUpdate("", keys)));
        each(
                "network_bridge",
                keys -> server.networks().change(DEFAULT, BRIDGE, new ConfigUpdate("", keys)));
        succeeds(
                "defaults of volumes",
                () -> server.storagePools().change("r0", changes(0, "storage_all")));
        answers("start with unsupported keys", () -> change(DEFAULT, "restart"));
    }

    private void each(String entity, Consumer<Map<String, String>> set) {
        for (var key : KeyCatalog.of(entity)) {
            for (var value : key.isSupported() ? List.<String>of() : KeySamples.of(key)) {
                answers(key.name(), () -> set.accept(Map.of(KeySamples.name(key), filled(value))));
            }
        }
    }

    private void devices() {
        var devices = new TreeMap<>(ROOT);
        for (var sample : KeySamples.devices()) {
            var keys = new TreeMap<>(sample);
            keys.replaceAll((key, value) -> filled(value));
            devices.put("/".equals(keys.get("path")) ? "root" : "d" + devices.size(), keys);
        }
        var preseed =
                Json.mapper()
                        .writeValueAsString(
                                Map.of(
                                        "profiles",
                                        List.of(Map.of("name", "all", "devices", devices))));
        succeeds("devices in a preseed", () -> List.of(preseed, preseed).forEach(this::preseed));
        succeeds("launch with devices", () -> launch(DEFAULT, Map.of(), devices));
        succeeds("unplug", () -> update(DEFAULT, Map.of(), ROOT));
        succeeds("plug", () -> update(DEFAULT, Map.of(), devices));
        for (var kind : List.of("macvlan", "physical")) {
            var more = new TreeMap<>(ROOT);
            more.put("nic", Map.of("type", "nic", "nictype", kind, "parent", LINK + "b"));
            // the kernel may lack macvlan
            answers(kind, () -> update(DEFAULT, Map.of(), more));
        }
        succeeds("unplug again", () -> update(DEFAULT, Map.of(), ROOT));
        server.profiles().delete(DEFAULT, "all");
    }

    private Map<String, Object> seed(
            int round, String name, String entity, Map<String, String> more) {
        var seed = new TreeMap<String, Object>(more);
        seed.put("name", name);
        seed.put("config", config(round, KeyDescription::isSupported, entity));
        return seed;
    }

    private ConfigUpdate changes(int round, String entity) {
        return new ConfigUpdate(
                "", config(round, key -> key.isSupported() && !key.memberSpecific(), entity));
    }

    private Map<String, String> config(
            int round, Predicate<KeyDescription> selected, String... entities) {
        var config = new TreeMap<String, String>();
        for (var key :
                Stream.of(entities)
                        .map(KeyCatalog::of)
                        .flatMap(List::stream)
                        .filter(selected)
                        // they exclude most other keys of a bridge, and FanIT has them
                        .filter(one -> !one.group().equals("fan"))
                        .toList()) {
            var samples = KeySamples.of(key);
            config.put(KeySamples.name(key), filled(samples.get(round % samples.size())));
        }
        // the pools of this test have no quotas; StorageScenario sets sizes
        config.keySet().removeIf(key -> key.matches("size|volume\\.size|limits\\.disk.*"));
        return config;
    }

    private String filled(String sample) {
        var value =
                sample.replace("{self}", self)
                        .replace("{link}", LINK)
                        .replace("{card}", CARD)
                        .replace("{own}", "127.0.0.1:" + own.getLocalPort());
        if (value.contains("{free}")) {
            return value.replace("{free}", "127.0.0.1:" + FreePorts.free());
        }
        try {
            return value.contains("{dir}")
                    ? value.replace("{dir}", Files.createTempDirectory(folder, "dir").toString())
                    : value;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void preseed(String text) {
        new PreseedRun(server, PreseedFormat.read(text)).run();
    }

    private void launch(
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

    private void update(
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

    private void change(String project, String action) {
        done(
                server.instances()
                        .change(project, "c1", new InstanceStateChange(action, -1, true, false)));
    }

    private void deleteInstances() {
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

    private void succeeds(String step, Runnable request) {
        record(step, request, refusal -> true);
    }

    /// Allows a refusal that gives a reason.
    private void answers(String step, Runnable request) {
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
