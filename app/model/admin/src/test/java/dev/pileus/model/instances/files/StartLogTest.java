package dev.pileus.model.instances.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Uses the `lxc.log` that LXD 5.0 served for a container whose init is missing.
class StartLogTest {
    private static final Path RECORDED = Path.of("src/test/resources/instances/failed-start.txt");

    @Test
    void beginsWithTheCauseAndLeavesOutWarnings() throws IOException {
        assertThat(StartLog.failure(Files.readString(RECORDED)).orElseThrow())
                .startsWith("No such file or directory - Failed to exec \"/missing\"\n")
                .doesNotContain("rename")
                .hasLineCount(3);
    }

    @Test
    void takesOtherErrorsForNoFailedStart() throws IOException {
        var lostQuery = Files.readAllLines(RECORDED).getLast();

        assertThat(StartLog.errors(lostQuery)).isNotEmpty();
        assertThat(StartLog.failure(lostQuery)).isEmpty();
    }

    @Test
    void consultsTheLogOnlyIfTheRuntimeWasLaunched() {
        assertThat(StartLog.explaining("Failed to run: incusd forklxc web")).contains("lxc.log");
        assertThat(StartLog.explaining("Failed to run: lxd forkstart web")).contains("lxc.log");
        assertThat(StartLog.explaining("Missing source path")).isEmpty();
    }
}
