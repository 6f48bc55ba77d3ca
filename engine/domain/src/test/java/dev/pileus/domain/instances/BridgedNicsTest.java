package dev.pileus.domain.instances;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.InstanceUpdate;
import dev.pileus.domain.instances.rules.BridgedNics;
import dev.pileus.domain.instances.rules.InstanceRules;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BridgedNicsTest {
    private static final String TAKEN =
            "Device validation failed for \"eth0\": MAC address \"02:00:00:00:00:0a\" already defined on another NIC";

    @TempDir Path folder;

    @Test
    void aMacAddressIsUsedOnceOnEachBridgeOfAMember() {
        try (var server = TestServer.standalone(folder)) {
            var first = server.create("c1", Map.of());
            var second = server.create("c2", Map.of());
            store(server, first, Map.of("eth0", nic("br0")));
            assertRefused(409, TAKEN, () -> store(server, second, Map.of("eth0", nic("br0"))));
            assertRefused(
                    409,
                    TAKEN,
                    () -> store(server, second, Map.of("eth0", nic("br1"), "eth1", nic("br1"))));
            store(server, second, Map.of("eth0", nic("br1")));
            assertThat(server.again(second).expandedDevices()).containsEntry("eth0", nic("br1"));

            var wanted = new Expansion(Map.of(), Map.of("eth0", nic("br0")));
            assertRefused(409, TAKEN, () -> checkNew(server, first.member(), wanted, false));
            checkNew(server, first.member(), wanted, true);
            checkNew(server, first.member() + 1, wanted, false);
        }
    }

    @Test
    void findsTheOneConflictAmongThousandsOfNics() {
        try (var server = TestServer.standalone(folder)) {
            var first = server.create("c1", Map.of());
            store(server, first, Map.of("eth0", nic("br0")));
            var many = new TreeMap<>(Map.of("eth0", nic("br0")));
            for (var i = 1; i <= 5_000; i++) {
                many.put("a" + i, nic("br" + i));
            }
            var wanted = new Expansion(Map.of(), many);
            assertRefused(409, TAKEN, () -> checkNew(server, first.member(), wanted, false));
        }
    }

    private static void checkNew(TestServer server, long member, Expansion wanted, boolean isCopy) {
        server.database.read(reader -> {
            BridgedNics.checkNew(reader, "default", member, wanted, isCopy);
            return true;
        });
    }

    private static Map<String, String> nic(String bridge) {
        return Map.of(
                "type",
                "nic",
                "nictype",
                "bridged",
                "parent",
                bridge,
                "hwaddr",
                "02:00:00:00:00:0A");
    }

    private static void store(
            TestServer server, StoredInstance instance, Map<String, Map<String, String>> nics) {
        var now = server.again(instance);
        var own = now.own();
        var devices = new TreeMap<>(own.devices());
        devices.putAll(nics);
        var wanted =
                new InstanceUpdate("", own.config(), devices, false, own.profiles(), false, "", "");
        server.database.change(
                reader -> InstanceRules.forChange(reader, server.checks, now, wanted));
    }
}
