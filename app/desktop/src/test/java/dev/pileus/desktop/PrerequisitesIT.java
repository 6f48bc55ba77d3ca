package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pileus.testkit.Command;
import dev.pileus.testkit.PileusScript;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What `./pileus` says on computers that lack something: parts of this one are covered in a mount
/// namespace.
class PrerequisitesIT {
    private static final Path DOOR = Path.of("..", "..", "pileus").toAbsolutePath().normalize();
    private static final String WITHOUT_JDK = "mount -t tmpfs none /usr/lib/jvm";
    private static final String WITHOUT_LIBRARIES = "mount --bind /dev/null /etc/ld.so.cache";

    @TempDir private Path home;

    @BeforeEach
    void needsRoot() {
        assumeTrue("root".equals(System.getProperty("user.name")), "mounting needs root");
    }

    @Test
    void saysEverythingThatIsMissingBeforeItBuilds() {
        var ended = run(List.of(WITHOUT_JDK, WITHOUT_LIBRARIES), "--sandbox");

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.errors())
                .startsWith("pileus: JDK 25 is missing.")
                .contains("apt-get install openjdk-25-jdk", "apt-get install libpangoft2-1.0-0")
                .doesNotContain("Building");
    }

    @Test
    void aWindowNeedsADisplayAndPicturesDoNot() {
        var ended = run(List.of("true"), "--lang", "en");

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.errors())
                .startsWith("pileus: there is no display.")
                .contains("--shot", "--sandbox");
    }

    private Command.Result run(List<String> mounts, String... arguments) {
        var script = String.join(" && ", mounts) + " && exec \"$0\" \"$@\"";
        var words =
                new ArrayList<String>(
                        List.of("unshare", "--mount", "sh", "-c", script, DOOR.toString()));
        words.addAll(List.of(arguments));
        var environment =
                Map.of(
                        "PATH",
                        System.getenv("PATH"),
                        "HOME",
                        home.toString(),
                        "PILEUS_BUILD",
                        PileusScript.BUILD);
        return Command.of(words).in(environment).within(Duration.ofSeconds(20)).run();
    }
}
