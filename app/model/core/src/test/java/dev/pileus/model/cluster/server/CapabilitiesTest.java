package dev.pileus.model.cluster.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapabilitiesTest {
    /// The extensions are those of LXD 5.0, 5.21 and 6, of Incus, and of our engine.
    @ParameterizedTest
    @CsvSource({
        "event_hub, true",
        "event_hub explicit_trust_token access_management, true",
        "explicit_trust_token access_management auth_bearer_devlxd, false",
        "event_hub auth_tls_jwt, false",
        "explicit_trust_token, false"
    })
    void offersTheTrustPasswordUpToLxd521(String extensions, boolean offered) {
        var answer = Map.of("api_extensions", List.of(extensions.split(" ")));
        var server = Json.mapper().convertValue(answer, Server.class);

        assertThat(Capabilities.of(server).access().mayTakeTrustPassword()).isEqualTo(offered);
    }

    @ParameterizedTest
    @CsvSource({
        "pileus, zfs lvm ceph dir btrfs, btrfs dir zfs lvm",
        "pileus, zfs lvm dir, dir zfs lvm",
        "incus, dir cephfs lvm btrfs zfs, zfs btrfs lvm dir"
    })
    void ordersTheLocalDriversByPreference(String product, String announced, String ordered) {
        var drivers = Stream.of(announced.split(" ")).map(name -> Map.of("Name", name)).toList();
        var environment = Map.of("server", product, "storage_supported_drivers", drivers);
        var server = Json.mapper().convertValue(Map.of("environment", environment), Server.class);

        assertThat(Capabilities.of(server).storage().localStorageDrivers())
                .containsExactly(ordered.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "powerstore, true", // unknown to the console, remote by the server's word
        "truenas, false", // the server's word beats the list of names
        "zfs, false",
        "cephfs, true", // described without the flag
        "ceph, true", // not described
        "btrfs, false"
    })
    void poolIsSharedWhenTheServerCallsItsDriverRemote(String driver, boolean shared) {
        var server =
                Json.mapper()
                        .readValue(
                                """
                                {"environment": {"storage_supported_drivers": [
                                  {"Name": "powerstore", "Version": "4", "Remote": true},
                                  {"Name": "truenas", "Remote": false},
                                  {"Name": "zfs", "Remote": false},
                                  {"Name": "cephfs"}]}}
                                """,
                                Server.class);
        var pool = new StoragePool(Map.of(), "", "p", driver, List.of(), "Created", List.of());

        assertThat(Capabilities.of(server).storage().isShared(pool)).isEqualTo(shared);
    }
}
