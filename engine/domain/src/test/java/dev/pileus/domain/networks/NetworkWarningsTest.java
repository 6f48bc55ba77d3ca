package dev.pileus.domain.networks;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.warnings.WarningType;
import dev.pileus.domain.warnings.WarningsService;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NetworkWarningsTest extends NetworksFixture {
    private NetworksService networks;
    private NetworkHost host;
    private WarningsService warnings;
    private NetworkWarnings reporter;

    @BeforeEach
    void createBridge() {
        networks = standalone();
        create(networks, "br0", Map.of());
        host = host(networks, List.of());
        warnings =
                new WarningsService(
                        requireNonNull(database),
                        InstantSource.system(),
                        UUID::randomUUID,
                        TestDatabase.silence());
        reporter = new NetworkWarnings(host, ThisMember.standalone(), warnings);
    }

    @Test
    void namesAStoredKeyUntilItIsUnset() {
        store("dns.zone.forward", "old");
        reporter.reconcile();
        assertThat(warnings.list())
                .singleElement()
                .matches(warning -> warning.lastMessage().endsWith(": dns.zone.forward"));
        assertThat(status()).isEqualTo("Created");

        networks.update(HERE, "br0", set("dns.zone.forward", ""));
        reporter.reconcile();
        assertThat(warnings.unresolved(WarningType.NETWORK_KEY_IGNORED)).isEmpty();
    }

    @Test
    void aNetworkIsUnavailableUntilARetrySucceeds() {
        bridges.broken = true;
        host.follow();
        reporter.reconcile();
        assertThat(warnings.unresolved(WarningType.NETWORK_UNAVAILABLE))
                .containsExactly("/1.0/networks/br0");
        assertThat(status()).isEqualTo("Unavailable");

        bridges.broken = false;
        host.retry();
        reporter.reconcile();
        assertThat(status()).isEqualTo("Created");
    }

    private String status() {
        return reporter.withStatus(networks.get(HERE, "br0"), "").status();
    }
}
