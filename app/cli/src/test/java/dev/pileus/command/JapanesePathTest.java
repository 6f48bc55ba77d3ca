package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A real JVM without a locale, as under cron.
@EnabledOnOs(value = OS.LINUX, disabledReason = "Only there does the locale decide on file names")
class JapanesePathTest {
    /// Makes the folder 東京 from its bytes, whatever the locale of this JVM is.
    private static final String SCRIPT =
            """
            folder=$HOME/$(printf '\\346\\235\\261\\344\\272\\254') && mkdir "$folder"
            "$0/bin/java" -XX:TieredStopAtLevel=1 -cp "$1" "$2" backup list --from "$folder" 2>&1
            """;

    @TempDir Path home;

    @Test
    void worksWithTheLocaleThatTheLaunchersChoose() {
        assertThat(list(". ../../installers/options").output())
                .contains("東京")
                .doesNotContain("locale");
    }

    @Test
    void namesTheCauseAndTheRemedyWithoutALauncher() {
        var ended = list("true");

        assertThat(ended.exitCode()).isEqualTo(2);
        assertThat(ended.output())
                .contains("encoding of this locale", "LC_ALL=C.UTF-8")
                .doesNotContain("Exception");
    }

    private Command.Result list(String preparation) {
        return Command.of(
                        "bash",
                        "-c",
                        preparation + "\n" + SCRIPT,
                        System.getProperty("java.home"),
                        System.getProperty("java.class.path"),
                        CommandMain.class.getName())
                .in(
                        Map.of(
                                "PATH",
                                System.getenv("PATH"),
                                "HOME",
                                home.toString(),
                                "XDG_CONFIG_HOME",
                                home.toString()))
                .run();
    }
}
