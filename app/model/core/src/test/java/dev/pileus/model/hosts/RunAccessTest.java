package dev.pileus.model.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunAccessTest {
    private static final String RUN =
            """
            {"version": 2, "run": {"request": {
              "access": {
                "usual": {"way": "SSH", "destination": "me@{address}"},
                "exceptions": {"M1": {"way": "THIS_COMPUTER", "destination": ""}}},
              "commands": {"stateDirectory": "/state"}}}}
            """;

    @TempDir private Path folder;

    private Optional<RunAccess> read(String content) throws IOException {
        return RunAccess.read(Files.writeString(folder.resolve("run.json"), content));
    }

    @Test
    void readsTheAccessWithItsExceptions() throws IOException {
        var access = HostAccess.ssh("me@{address}").with("M1", HostAccess.Host.THIS_COMPUTER);

        assertThat(read(RUN)).contains(new RunAccess(access, "/state"));
    }

    @ParameterizedTest
    @CsvSource({
        "2,3",
        "version,other",
        "SSH,TELNET",
        "way,other",
        "usual,other",
        "stateDirectory,other",
        "}}}},}"
    })
    void ignoresANewerOrDamagedRun(String part, String replacement) throws IOException {
        assertThat(read(RUN.replace(part, replacement))).isEmpty();
    }
}
