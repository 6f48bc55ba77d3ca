package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.repair.report.ConsoleLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiagnoseReportTest {
    @TempDir private Path home;

    @Test
    void savesTheDiagnosisWithTheLogOfTheWindow() throws IOException {
        try (var log = ConsoleLog.open(home)) {
            log.append("The window has failed");
        }
        var file = home.resolve("report.txt");

        var result = diagnose(file, "text");

        assertThat(result.status()).as("%s", result).isEqualTo(2);
        assertThat(result.err()).contains(file.toString(), "names and addresses");
        assertThat(file).content().contains("refuses connections", "The window has failed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "json"})
    void printsTheDiagnosisIfTheReportCannotBeWritten(String format) throws IOException {
        var file = home.resolve("missing/report.txt");

        var result = diagnose(file, format);

        assertThat(result.status()).isEqualTo(3);
        assertThat(result.out()).contains("refuses connections").doesNotContain("report.txt");
        assertThat(result.err())
                .contains("could not be saved as " + file, "The folder does not exist.");
    }

    private InProcessCommand.Result diagnose(Path file, String format) throws IOException {
        try (var refusing = new Socket()) {
            refusing.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            return InProcessCommand.in(home)
                    .run(
                            "diagnose",
                            "--connect=https://127.0.0.1:" + refusing.getLocalPort(),
                            "--report=" + file,
                            "--format=" + format);
        }
    }
}
