package dev.pileus.cloud.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.DaemonSetup;
import dev.pileus.cloud.daemon.PoolDaemon.Patches;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TwoPhasesTest {
    private static final Map<String, String> FORMATTED = Map.of("source", "some-uuid");

    private final PoolDaemon daemon;
    private final ServerClient client;

    TwoPhasesTest(@TempDir Path folder) throws IOException {
        var socket = folder.resolve("unix.socket");
        daemon = new PoolDaemon(socket);
        client = ServerClient.open(ClientSettings.unix(socket));
        daemon.stored.putAll(Map.of("a", FORMATTED, "b", disk("/dev/sdb")));
        daemon.created.add("a");
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        daemon.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Errored", "Pending"})
    void retriesWithTheSourceOfThisRun(String status) {
        daemon.status = status;

        createWith(disk("/dev/sdc"));

        assertThat(daemon.stored).containsEntry("b", disk("/dev/sdc"));
        assertThat(daemon.created).contains("b");
    }

    @Test
    void dropsTheSourceOfADiskThatIsNoLongerChosen() {
        createWith(Map.of());

        assertThat(daemon.stored).isEqualTo(Map.of("a", FORMATTED, "b", Map.of()));
    }

    @Test
    void changesNoKeysThatAreTheSame() {
        daemon.patches = Patches.REFUSED;

        createWith(disk("/dev/sdb"));

        assertThat(daemon.created).contains("b");
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSED", "IGNORED"})
    void doesNotRetryIfTheEarlierSourceStays(Patches patches) {
        daemon.patches = patches;

        assertRefused(disk("/dev/sdc"));
    }

    @Test
    void doesNotRetryOnAMemberOutsideThisRun() {
        daemon.stored.put("c", disk("/dev/sdb"));

        assertRefused(disk("/dev/sdb"));
    }

    private void assertRefused(Map<String, String> keysOfB) {
        assertThatThrownBy(() -> createWith(keysOfB))
                .isInstanceOf(CloudException.class)
                .hasMessageContaining("storage delete local");
        assertThat(daemon.created).containsExactly("a");
    }

    private void createWith(Map<String, String> keysOfB) {
        var members = Map.of("a", disk("/dev/sdb"), "b", keysOfB);
        new ApiDaemon(client)
                .createPool(new DaemonSetup.Definition("local", "btrfs", Map.of(), members));
    }

    private static Map<String, String> disk(String path) {
        return Map.of("source", path, "source.wipe", "true");
    }
}
