package dev.pileus.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.pileus.base.Retry;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@RealIncus
class SlowArchiveIT {
    /// Longer than the three seconds that Incus waits for the headers of a request.
    private static final Duration FIRST_BYTE = Duration.ofSeconds(4);

    @Test
    void theServerJudgesAnArchiveThatIsSlowToBegin(IncusCluster cluster) {
        BackupCalls.ArchiveWriter slow =
                output -> {
                    Retry.pause(FIRST_BYTE);
                    output.write(new byte[1024]);
                };
        try (var client = Peers.trusted(cluster, "m1")) {
            // The first handshake of a busy JVM can itself outlast that limit.
            assertThat(client.server().get().isTrusted()).isTrue();
            assertThatExceptionOfType(ClientException.class)
                    .isThrownBy(
                            () -> client.backups().importInstance("default", "slow", "", "", slow))
                    .satisfies(refused ->
                            assertThat(refused.failure()).isInstanceOf(Failure.Refused.class));
        }
    }
}
