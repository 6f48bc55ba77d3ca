package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What `./pileus test` prints, logs and returns, with a stand-in for Maven.
@EnabledOnOs(value = OS.LINUX, disabledReason = "Runs the scripts with bash 4 or newer")
class TestOutputTest {
    private static final String SCRIPT =
            """
            set -eo pipefail
            root=$0 output=$1 ending=$2
            . "$root/.ci/tests"
            for step in need_jdk need_drawing need_unit_tests satisfy; do eval "$step() { :; }"; done
            die() { echo "$*" >&2; exit 1; }
            cd "$root"
            maven() {
                cd "$root" && mkdir surefire-reports
                echo '  <testcase name="works" classname="a.OneTest"/>' >surefire-reports/a.xml
                printf %s "$output"
                eval "$ending"
            }
            run_tests --quick
            """;
    private static final String PASSED =
            """
            [INFO] Building Pileus engine: api 0.1.0-SNAPSHOT                        [3/23]
            [INFO] Running a.OneTest
            a daemon's log
            [INFO] Tests run: 1, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 0.1 s -- in a.OneTest
            [INFO] Running a.JoinIT
            [INFO] Tests run: 1, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 8.5 s -- in a.JoinIT
            """;
    private static final String FAILED =
            """
            [WARNING] /a/One.java:[3,9] [UnusedVariable] The field 'x' is never read.
              Did you mean to remove this line?
            [ERROR] a.TwoTest.adds -- Time elapsed: 0.1 s <<< FAILURE!
            expected: 2
             but was: 3
            """;

    @TempDir private Path root;

    @BeforeEach
    void linkTheScripts() throws IOException {
        Files.createSymbolicLink(root.resolve(".ci"), Path.of("../../.ci").toRealPath());
    }

    @Test
    void printsProgressAndLogsTheRest() {
        var ended = run("true", PASSED, "true");

        assertThat(ended.exitCode()).isZero();
        assertThat(ended.output())
                .contains("Pileus engine: api", "JoinIT, 8 s", "1 passed, 0 failed")
                .doesNotContain("a daemon's log", "OneTest");
        assertThat(root.resolve("target/test.log")).hasContent(PASSED);
    }

    @Test
    void printsFailuresWithTheirDetails() {
        var ended = run("", FAILED + PASSED, "false");

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.output()).contains(FAILED, "FAILED in").doesNotContain("a daemon's log");
    }

    @Test
    void printsAllOutputOfAFailureInCi() {
        var ended = run("true", FAILED + PASSED, "false");

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.output()).contains(FAILED + PASSED);
    }

    @Test
    void printsTheLastLinesOfAMavenThatDied() {
        var ended = run("", PASSED + "Out of memory", "exit 137");

        assertThat(ended.exitCode()).isEqualTo(137);
        assertThat(ended.output()).contains("Out of memory");
    }

    @Test
    void aSkipFailsInCiAlthoughMavenPasses() {
        var skip = "printf '  <testcase name=\"x\">\\n    <skipped/>\\n' >>surefire-reports/a.xml";

        var ended = run("true", PASSED, skip);

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.errors()).contains("No test may be skipped");
    }

    @ParameterizedTest
    @CsvSource({"spotless:check, 7", "verify, 7", "default, 7", "none, 0"})
    void aRunFailsWithTheFormatterTheBuildOrTheQueue(String failingGoal, int status) {
        var script =
                """
                set -eo pipefail
                root=$0 failing=$1 JAVA_HOME=$2 CI=
                . "$root/.ci/tests"
                mkdir "$root/target" && touch "$test_log"
                maven() { [[ " $* " != *" $failing "* ]] || return 7; }
                run_queue() { maven "$@"; }
                run_checked default
                """;

        var ended =
                Command.of(
                                "bash",
                                "-c",
                                script,
                                root.toString(),
                                failingGoal,
                                System.getProperty("java.home"))
                        .run();

        assertThat(ended.exitCode()).as(ended.errors()).isEqualTo(status);
        assertThat(Files.exists(root.resolve("target/checked")))
                .as("the record that the checks have passed")
                .isEqualTo(List.of("default", "none").contains(failingGoal));
    }

    @Test
    void saysThatNoLxdWasChosen() {
        assertThat(run("", PASSED, "true").output()).contains("PILEUS_LXD is not set");
    }

    @Test
    void namesTheChosenLxdAndPassesItsAbsolutePathOn() throws IOException {
        var folder = Files.createDirectory(root.resolve("newer")).toRealPath();
        for (var name : List.of("lxd", "lxc")) {
            var program = Files.writeString(folder.resolve(name), "#!/bin/sh\necho 6.9\n");
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        }

        var ended = run("", PASSED, "printenv PILEUS_LXD", "newer");

        assertThat(ended.output()).contains("version 6.9, from PILEUS_LXD=" + folder);
        assertThat(root.resolve("target/test.log")).hasContent(PASSED + folder);
    }

    @Test
    void refusesAFolderWithoutLxd() {
        var ended = run("", PASSED, "true", "absent");

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.errors()).contains("no working lxd and lxc in PILEUS_LXD=absent");
        assertThat(root.resolve("target/test.log")).doesNotExist();
    }

    @Test
    void namesATestThatHangs() {
        var script =
                """
                coproc ../../.ci/test-progress 0 1
                echo "$0[INFO] Running a.HungTest" >&"${COPROC[1]}"
                grep -m 1 HungTest <&"${COPROC[0]}"
                """;

        assertThat(Command.of("bash", "-c", script, PASSED).output())
                .contains("still running HungTest");
    }

    private Command.Result run(String ci, String output, String ending) {
        return run(ci, output, ending, "");
    }

    private Command.Result run(String ci, String output, String ending, String lxd) {
        return Command.of("bash", "-c", SCRIPT, root.toString(), output, ending)
                .in(Map.of("PATH", System.getenv("PATH"), "CI", ci, "PILEUS_LXD", lxd))
                .run();
    }
}
