package dev.pileus.model.health.mutes;

import static dev.pileus.model.health.HealthScene.NOW;
import static dev.pileus.model.health.HealthScene.said;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.HealthScene;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MuteBookTest {
    private static final Instant TOMORROW = NOW.plus(Duration.ofDays(1));

    @TempDir private Path directory;
    private final HealthScene cluster = HealthScene.ofThree();

    private Path file() {
        return directory.resolve("mutes/one.json");
    }

    private HealthReport filled(int percent) {
        cluster.facts.put(
                "m1", HealthScene.facts("7.0.2", "10.0", "x", 0, HealthScene.usage(percent, 1)));
        return cluster.report();
    }

    private void muteAt(int percent) throws IOException {
        new MuteBook(file()).mute(filled(percent).findings(), NOW, TOMORROW);
    }

    private boolean isMuted(HealthReport report) {
        return !new MuteBook(file()).apply(report).muted().isEmpty();
    }

    @Test
    void aMutedFindingStaysVisibleButDoesNotCount() throws IOException {
        muteAt(81);

        var report = new MuteBook(file()).apply(filled(83));

        assertThat(report.verdict()).isEqualTo(HealthReport.Verdict.FINE);
        assertThat(report.passed()).doesNotContain(CheckCode.POOL_FULL);
        assertThat(said(report.tally())).endsWith("1 muted until 2026-11-21 15:42");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
                .isEqualTo("rw-------");
    }

    @Test
    void coversOnlyItsSubject() throws IOException {
        muteAt(81);
        cluster.facts.put("m2", cluster.facts.get("m1"));

        assertThat(new MuteBook(file()).apply(cluster.report()).findings())
                .extracting(Finding::subject)
                .containsExactly("default@m2");
    }

    @ParameterizedTest
    @ValueSource(ints = {86, 95, 10})
    void endsForGoodWhenTheFindingGetsWorseOrClears(int percent) throws IOException {
        muteAt(81);

        assertThat(isMuted(filled(percent))).isFalse();
        assertThat(isMuted(filled(81))).isFalse();
    }

    @Test
    void outlastsAnImprovementAndAFailedCheck() throws IOException {
        muteAt(95);
        assertThat(isMuted(filled(81))).isTrue();
        cluster.facts.remove("m1");
        assertThat(isMuted(cluster.report())).isFalse();
        assertThat(isMuted(filled(95))).isTrue();
    }

    @Test
    void expires() throws IOException {
        muteAt(81);
        assertThat(isMuted(cluster.report(TOMORROW.minusSeconds(1)))).isTrue();
        assertThat(isMuted(cluster.report(TOMORROW))).isFalse();
    }

    @Test
    void canBeEnded() throws IOException {
        muteAt(81);
        new MuteBook(file()).unmute(filled(81).findings());
        assertThat(isMuted(filled(81))).isFalse();
    }

    @Test
    void writesNothingWithoutMutes() {
        assertThat(isMuted(filled(81))).isFalse();
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{\"version\":1,\"mutes\":[{\"co",
                "[]",
                "{\"version\":1,\"mutes\":[{\"code\":null}]}"
            })
    void setsADamagedFileAside(String content) throws IOException {
        muteAt(81);
        Files.writeString(file(), content);
        var book = new MuteBook(file());

        assertThat(book.apply(filled(81)).findings()).hasSize(1);
        assertThat(said(book.notice().orElseThrow())).contains("one.json.damaged-1");
        assertThat(Path.of(file() + ".damaged-1")).hasContent(content);
    }

    @Test
    void leavesANewerFileUntouched() throws IOException {
        muteAt(81);
        Files.writeString(file(), "{\"version\":2}");
        var book = new MuteBook(file());

        assertThat(book.apply(filled(81)).findings()).hasSize(1);
        assertThat(said(book.notice().orElseThrow())).contains("newer version");
        assertThatThrownBy(() -> muteAt(81)).isInstanceOf(IOException.class);
        assertThat(file()).hasContent("{\"version\":2}");
    }
}
