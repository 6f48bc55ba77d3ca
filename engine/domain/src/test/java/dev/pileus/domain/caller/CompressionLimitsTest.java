package dev.pileus.domain.caller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompressionLimitsTest {
    private static final Caller ADMIN = Caller.local("root");
    private static final Caller TENANT = restricted("tenant");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "xz -9 -T99",
                " xz  -7",
                "xz -1 --best",
                "xz -6e",
                "xz -19",
                "xz -T0",
                "zstd -10",
                "zstd --threads=10"
            })
    void onlyAnAdministratorChoosesCostlyArguments(String algorithm) {
        assertThatThrownBy(() -> choose(TENANT, algorithm, "gzip"))
                .hasMessageContaining("one thread");
        assertThat(choose(ADMIN, algorithm, "gzip")).isEqualTo(algorithm);
        assertThat(choose(TENANT, "", algorithm)).isEqualTo(algorithm);
        assertThat(choose(TENANT, algorithm, algorithm)).isEqualTo(algorithm);
    }

    @ParameterizedTest
    @CsvSource({
        "xz, xz -T1",
        "xz -6, xz -6 -T1",
        "zstd -9, zstd -9 -T1",
        "gzip -9, gzip -9",
        "none, none"
    })
    void givesARestrictedClientOneThread(String requested, String used) {
        assertThat(choose(TENANT, requested, "gzip")).isEqualTo(used);
    }

    @Test
    @Timeout(30)
    void aThirdCompressorWaitsWithoutDelayingOtherClients() throws Exception {
        var limits = new CompressionLimits();
        var first = TENANT.call(limits::acquire);
        for (var caller : List.of(TENANT, restricted("other"), ADMIN, ADMIN, ADMIN)) {
            caller.call(limits::acquire);
        }
        var third = new FutureTask<>(() -> TENANT.call(limits::acquire));
        var thread = Thread.startVirtualThread(third);
        await().until(() -> thread.getState() == Thread.State.WAITING);

        first.close();

        assertThat(third).succeedsWithin(Duration.ofSeconds(10));
    }

    private static String choose(Caller caller, String requested, String configured) {
        return caller.call(() -> CompressionLimits.choose(requested, configured));
    }

    private static Caller restricted(String name) {
        return new Caller(name, "tls", "", new Caller.Trust.Restricted(Set.of("p")));
    }
}
