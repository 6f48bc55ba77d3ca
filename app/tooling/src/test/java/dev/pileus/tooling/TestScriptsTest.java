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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    @ValueSource(
            strings = {
                "for n in 1 2 3 4 5; do classes_of_part $n 5; done",
                "slow_classes; for n in 1 2 3 4 5; do classes_of_share $n 5; done"
            })
    void dealsOutEveryIntegrationTestClassOnce(String dealing) throws IOException {
        var script = "root=$0; . \"$root/.ci/tests\"; " + dealing;
        var dealt = Command.of("bash", "-c", script, ROOT.toString()).output().lines().toList();

        try (var files = Files.walk(ROOT)) {
            assertThat(dealt)
                    .hasSizeGreaterThan(100)
                    .containsExactlyInAnyOrderElementsOf(
                            files.map(Path::toString)
                                    .filter(file -> file.endsWith("IT.java"))
                                    .map(file -> file.replaceAll(".*/src/test/java/", ""))
                                    .toList());
        }
    }

    @Test
    void findsTheSlowTestsThatEveryPartRuns() {
        var script = "root=$0; . \"$root/.ci/tests\"; slow_classes";

        assertThat(Command.of("bash", "-c", script, ROOT.toString()).output().lines())
                .contains("dev/pileus/desktop/CutTextsIT.java")
                .contains("dev/pileus/cli/cluster/LatestReleaseIT.java")
                .doesNotContain("dev/pileus/desktop/MaintenanceIT.java");
    }

    @ParameterizedTest
    @CsvSource({
        "--part, such as 3/5",
        "--part 0/5, such as 3/5",
        "--part 6/5, such as 3/5",
        "--share 3, --share takes a number",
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
