package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// `./pileus check-release` in a clone of its own, with a stand-in for `./pileus test`.
@EnabledOnOs(value = OS.LINUX, disabledReason = "Runs the script with bash and git")
class ReleaseCheckTest {
    private static final String CLONE =
            """
            mkdir .ci target
            cp "$0" .ci/
            cat >pileus <<'END'
            #!/bin/sh
            echo "${CI:+CI }$*" >>target/calls
            echo '9 passed, 0 failed, 0 skipped'
            eval "$BEHAVIOUR"
            END
            printf '#!/bin/sh\\nexit 1\\n' >.ci/install-guest-kernel
            echo './pileus zfs' >.ci/check-zfs
            chmod +x pileus .ci/*
            echo target/ >.gitignore
            git init -q && git config user.name Test && git config user.email test@example.org
            git add . && git commit -qm first
            """;

    private static final String CHANGE_CODE = "touch Code.java; git add .; git commit -qm second";

    @TempDir private Path root;

    @BeforeEach
    void createTheClone() throws IOException {
        shell(CLONE, Path.of("../../.ci/check-release").toRealPath().toString(), "").output();
    }

    @Test
    void runsEveryPartOncePerCommit() throws IOException {
        var ended = check("", "");

        assertThat(ended.exitCode()).isZero();
        assertThat(ended.output()).contains("windows  passed", "Every part has passed.");
        assertThat(takeCalls())
                .containsExactly(
                        "CI test",
                        "CI test --part 1/5",
                        "CI test --share 2/5",
                        "CI test --share 3/5",
                        "CI test --share 4/5",
                        "CI test --share 5/5",
                        "test --host",
                        "test --windows",
                        "zfs");
        assertThat(check("", "").exitCode()).isZero();
        assertThat(takeCalls()).isEmpty();

        shell(CHANGE_CODE, "bash", "").output();
        var next = check("--status", "");

        assertThat(next.exitCode()).isEqualTo(1);
        assertThat(next.output()).contains("default  not run").doesNotContain("passed");
        assertThat(takeCalls()).isEmpty();
    }

    @Test
    void keepsTheResultsWhenOnlyTheManualChanges() {
        check("", "");
        var manual = "mkdir -p app/docs/en; touch README.md app/docs/en/map.md app/docs/en/map.png";
        shell(manual + "; git add .; git commit -qm second", "bash", "").output();

        assertThat(check("--status", "").output()).contains("Every part has passed.");

        shell("touch app/docs/script; git add .; git commit -qm third", "bash", "").output();

        assertThat(check("--status", "").output()).doesNotContain("passed");
    }

    @Test
    void goesOnAfterAFailureAndResumesWithWhatFailed() throws IOException {
        var ended = check("", "[ \"$3\" != 2/5 ] && [ \"$2\" != --host ]");

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.output())
                .contains("part2    FAILED", "windows  passed", "Still to pass: part2 host");
        assertThat(takeCalls()).hasSize(9);

        assertThat(check("", "").exitCode()).isZero();
        assertThat(takeCalls()).containsExactly("CI test --share 2/5", "test --host");
    }

    @Test
    void aPartWithASkippedTestHasNotPassed() {
        var ended = check("part3", "echo '9 passed, 0 failed, 10 skipped'");

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.output()).contains("part3    SKIPPED tests");
    }

    @Test
    void aNamedPartRunsAloneAndAgain() throws IOException {
        var ended = check("host", "");

        assertThat(ended.exitCode()).isZero();
        assertThat(ended.output()).contains("host     passed", "NOT ready for release");
        assertThat(check("host", "false").output()).contains("host     FAILED");
        assertThat(takeCalls()).containsExactly("test --host", "test --host");
    }

    @Test
    void refusesUncommittedFilesAndUnknownParts() throws IOException {
        assertThat(check("host part6", "").errors()).contains("some of: default part1");
        Files.createFile(root.resolve("forgotten"));

        var ended = check("", "");

        assertThat(ended.exitCode()).isEqualTo(2);
        assertThat(ended.errors()).contains("only what is committed", "forgotten");
        assertThat(takeCalls()).isEmpty();
    }

    @Test
    void aPartDuringWhichTheCheckoutChangedLosesItsEarlierPass() throws IOException {
        check("host", "");

        assertThat(check("host", "touch edited").exitCode()).isEqualTo(2);
        Files.delete(root.resolve("edited"));

        assertThat(check("--status", "").output()).contains("host     unfinished");
        assertThat(check("host", CHANGE_CODE).errors()).contains("has left commit");
    }

    private List<String> takeCalls() throws IOException {
        var file = root.resolve("target/calls");
        var calls = Files.exists(file) ? Files.readAllLines(file) : List.<String>of();
        Files.deleteIfExists(file);
        return calls;
    }

    private Command.Result check(String arguments, String behaviour) {
        return shell(".ci/check-release " + arguments, "bash", behaviour).run();
    }

    private Command shell(String script, String argument, String behaviour) {
        return Command.of("bash", "-ec", "cd \"$1\"\n" + script, argument, root.toString())
                .in(Map.of("PATH", System.getenv("PATH"), "BEHAVIOUR", behaviour));
    }
}
