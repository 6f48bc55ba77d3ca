package dev.pileus.model.health.mutes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.HealthScene;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Opens the mutes that a release saved with [#main].
class ReleasedMutesTest {
    private static final Path FILE = Path.of("src/test/resources/released/fde26e25/mutes.json");
    private static final Instant UNTIL = HealthScene.NOW.plus(Duration.ofDays(1));

    private MuteBook book;

    /// Mutes the findings of the sample cluster in the given folder.
    static void main(String[] arguments) throws IOException {
        var file = Path.of(arguments[0], "mutes.json");
        new MuteBook(file).mute(degraded(81).findings(), HealthScene.NOW, UNTIL);
        Files.delete(Path.of(file + ".lock"));
    }

    private static HealthReport degraded(int poolPercent) {
        var cluster = HealthScene.ofThree();
        cluster.facts.put(
                "m2",
                HealthScene.facts(
                        "7.0.1", "9.0", "AuthenticAMD", 0, HealthScene.usage(poolPercent, 1)));
        cluster.scene.status("Evacuated", "m3").running("m1", "web");
        cluster.certificate = HealthScene.certificateEndingIn(Duration.ofDays(20));
        cluster.pools.add(HealthScene.pool("new", "dir", "Pending"));
        return cluster.report();
    }

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        book = new MuteBook(Files.copy(FILE, folder.resolve("mutes.json")));
    }

    @Test
    void hidesTheSameFindings() {
        var report = book.apply(degraded(81));

        assertThat(book.notice()).isEmpty();
        assertThat(report.findings()).isEmpty();
        assertThat(report.muted())
                .hasSize(Json.mapper().readTree(FILE).required("mutes").size())
                .allMatch(one -> one.until().equals(UNTIL));
    }

    @Test
    void showsAFindingThatHasGotWorse() {
        assertThat(book.apply(degraded(86)).findings())
                .map(Finding::code)
                .containsExactly(CheckCode.POOL_FULL);
    }
}
