package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pileus.testkit.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The scripts behind `./pileus test`.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The scripts need bash")
class TestScriptsTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final String PASSED = "  <testcase name=\"works\" classname=\"a.OneTest\"/>\n";
    private static final String SKIPPED =
            """
              <testcase name="joins" classname="a.JoinIT" time="0">
                <skipped message="No &quot;lxd&quot;: apt-get install lxd"/>
              </testcase>
              <testcase name="mounts" classname="a.MountTest" time="0">
                <skipped type="org.opentest4j.TestAbortedException"><![CDATA[org.opentest4j.TestAbortedException: needs root
            ]]></skipped>
              </testcase>
            """;

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    RequestWalkTest          | app/model/operations |
                    MapZoomIT                | app/desktop,engine/testkit | MapZoomIT.java
                    RepairIT#repairs         | engine/cli,engine/testkit,engine/server,engine/cli | RepairIT.java#repairs
                    SizesTest,raft.KillIT    | engine/base,engine/database,engine/testkit | KillIT.java
                    SizesTest RequestW*Test  | engine/base,app/model/operations |
                    """)
    void buildsWhatNamedTestsNeed(String names, String modules, @Nullable String queued) {
        var script =
                """
                set -ef; root=$0; . "$root/.ci/tests"; names=($1); set +f
                logged_maven() { echo "$*"; }
                run_queue() { echo "queue ${3##*/}"; }
                find_named_tests "${names[@]}" && run_named
                """;

        var calls =
                Command.of("bash", "-c", script, ROOT.toString(), names).output().lines().toList();

        assertThat(calls.getFirst()).contains("-Punchecked").endsWith("-pl " + modules + " -am");
        assertThat(calls.subList(1, calls.size()))
                .isEqualTo(queued == null ? List.of() : List.of("queue " + queued));
    }

    @ParameterizedTest
    @CsvSource({
        "--part, such as 3/5",
        "--part 0/5, such as 3/5",
        "--part 6/5, such as 3/5",
        "--share 3, --share takes a number",
        "--changed soon, --changed takes whole minutes",
        "SizesTest NoSuchIT, no test class called 'NoSuchIT'",
        "SizesTest --all, does not expect '--all'",
        "--fuzz soon, whole minutes",
        "--host lvm floppy, some of: install",
        "--all --quick, does not expect '--quick'",
        "--everything, does not know '--everything'",
    })
    void refusesWrongArguments(String arguments, String complaint) {
        var ended = run("", "pileus", ("test " + arguments).split(" ", -1));

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.errors()).contains(complaint);
    }

    @Test
    void namesSkippedTestsWithTheirReasons() throws IOException {
        var ended = report("", PASSED + SKIPPED);

        assertThat(ended.exitCode()).isZero();
        assertThat(ended.output())
                .contains("  No \"lxd\": apt-get install lxd\n    JoinIT (1)")
                .contains("  needs root\n    MountTest (1)", "1 passed, 0 failed, 2 skipped");
    }

    @Test
    void countsTheResultsOfTheQueueToo() throws IOException {
        var reports = Files.createDirectories(folder.resolve("target/queue-reports"));
        Files.writeString(
                reports.resolve("a.B.tsv"), "failed\ta.B\tx\t\nskipped\ta.B\ty\tno lxd\n");
        var message = "a line of the plan\n".repeat(40) + "wrong sum\n";
        Files.writeString(reports.resolve("a.B.txt"), "a.B.x <<< FAILURE!\n" + message);

        var ended = report("", PASSED);

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.output()).contains("no lxd", "wrong sum", "1 passed, 1 failed, 1 skipped");
    }

    @ParameterizedTest
    @CsvSource({
        "OneTest, 0",
        "a.One*#sleeps+works, 0",
        "OneTest#wor*, 0",
        "OneTest#wor, 1",
        "OneTest$Inner, 1",
        "neTest, 1"
    })
    void failsIfANameHasMatchedNoTest(String name, int status) throws IOException {
        assertThat(report("", PASSED).exitCode()).isZero();

        assertThat(run("", ".ci/test-report", folder.toString(), "OneTest", name).exitCode())
                .isEqualTo(status);
    }

    @Test
    void aSkipFailsInCi() throws IOException {
        assertThat(report("true", PASSED).exitCode()).isZero();
        assertThat(report("true", PASSED + SKIPPED).exitCode()).isEqualTo(1);
    }

    @Test
    void anOptionalTestMayBeSkippedInCi() throws IOException {
        var optional =
                "  <testcase name=\"x\" classname=\"a.B\">\n    <skipped message=\"Optional: qemu\"/>\n  </testcase>\n";

        assertThat(report("true", PASSED + optional).exitCode()).isZero();
        assertThat(report("true", PASSED + optional + SKIPPED).exitCode()).isEqualTo(1);
    }

    @Test
    void aFailureOrARunWithoutTestsFails() throws IOException {
        var failed = "  <testcase name=\"x\" classname=\"a.B\">\n    <failure/>\n  </testcase>\n";

        assertThat(report("", PASSED + failed).exitCode()).isEqualTo(1);
        assertThat(report("", "").errors()).contains("No test has run.");
        assertThat(report("", SKIPPED).exitCode()).isEqualTo(1);
    }

    @Test
    void lintsNewShellScriptsAndNotTheOldOnes() throws IOException {
        assumeTrue(
                Command.of("sh", "-c", "command -v shellcheck").run().exitCode() == 0,
                "shellcheck is not installed: apt-get install shellcheck");
        var unquoted = "#!/bin/sh\nrm $1\n";
        Files.writeString(folder.resolve("pileus"), unquoted);
        assertThat(run("", ".ci/lint-shell", folder.toString()).exitCode()).isZero();

        Files.writeString(folder.resolve("new"), unquoted);
        var ended = run("", ".ci/lint-shell", folder.toString());

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.output()).contains("In new line 2", "SC2086");
    }

    private Command.Result report(String ci, String testCases) throws IOException {
        var reports = Files.createDirectories(folder.resolve("target/surefire-reports"));
        Files.writeString(
                reports.resolve("TEST-a.xml"), "<testsuite>\n" + testCases + "</testsuite>\n");
        return run(ci, ".ci/test-report", folder.toString());
    }

    private static Command.Result run(String ci, String script, String... arguments) {
        var words = new ArrayList<>(List.of(ROOT.resolve(script).toString()));
        words.addAll(List.of(arguments));
        return Command.of(words).in(Map.of("PATH", System.getenv("PATH"), "CI", ci)).run();
    }
}
