package dev.pileus.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Json;
import dev.pileus.api.MemberUpdate;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.domain.options.KeyCatalog;
import dev.pileus.domain.options.KeyDescription;
import dev.pileus.testkit.FreePorts;
import dev.pileus.testkit.RealContainers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Sends the samples of every key through a creation, a repeated preseed and an update, and starts
/// an instance with them. Round N takes the Nth sample of each key.
@RealContainers
class EveryKeyIT extends SampleServer {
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
        var settings = config(round, _ -> true, "instance", "kernel");
        var preseed =
                Json.mapper()
                        .writeValueAsString(
                                Map.of(
                                        "config", config(round, _ -> true, "server"),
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
        var later = config(next, _ -> true, "instance", "kernel");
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
            succeeds(
                    "defaults of volumes",
                    () -> server.storagePools().change("r0", changes(0, "storage_all")));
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
        seed.put("config", config(round, _ -> true, entity));
        return seed;
    }

    private ConfigUpdate changes(int round, String entity) {
        return new ConfigUpdate("", config(round, key -> !key.memberSpecific(), entity));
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
}
