package dev.pileus.testkit.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The selections of this project's own tests.
class TestSelectionTest {
    private static final Path ROOT = Path.of("../..");

    private final TestSelection selection =
            new TestSelection(
                    ROOT,
                    TestClass.findAll(ROOT),
                    ClassTimes.read(ROOT.resolve(".ci/test-times.tsv")));

    TestSelectionTest() throws IOException {}

    @Test
    void dealsOutEveryIntegrationTestClassOnce() throws IOException {
        var dealt = new ArrayList<>(selection.slowTests());
        dealt.removeIf(job -> !job.test().isSlow());
        IntStream.rangeClosed(1, 5).forEach(number -> dealt.addAll(selection.share(number, 5)));

        try (var files = Files.walk(ROOT)) {
            assertThat(dealt)
                    .map(job -> job.test().file())
                    .filteredOn(file -> file.endsWith("IT.java"))
                    .hasSizeGreaterThan(100)
                    .containsExactlyInAnyOrderElementsOf(
                            files.map(file -> ROOT.relativize(file).toString())
                                    .filter(file -> file.endsWith("IT.java"))
                                    .toList());
        }
    }

    @Test
    void sharesTakeAboutTheSameTime() {
        var times =
                IntStream.rangeClosed(1, 5)
                        .mapToObj(number -> total(selection.share(number, 5)))
                        .toList();

        assertThat(Collections.max(times).minus(Collections.min(times)))
                .isLessThan(Duration.ofMinutes(2));
    }

    private static Duration total(List<Job> jobs) {
        return jobs.stream().map(Job::estimate).reduce(Duration.ZERO, Duration::plus);
    }

    @Test
    void theLongTestsAreWhatTheDefaultRunLeavesOut() {
        assertThat(tags(selection.defaultRun(), "RestoreIT")).isEqualTo("default");
        assertThat(tags(selection.longTests(), "RestoreIT")).isEqualTo("!(default)");
        assertThat(tags(selection.defaultRun(), "ConsoleIT"))
                .isEqualTo("default | !(cluster | slow)");
        assertThat(tags(selection.longTests(), "ConsoleIT"))
                .isEqualTo("!(default | !(cluster | slow))");
        assertThat(tags(selection.defaultRun(), "RequestWalkTest")).isEqualTo("!slow");
        assertThat(tags(selection.longTests(), "RequestWalkTest")).isEqualTo("!(!slow)");
    }

    private static String tags(List<Job> jobs, String simpleName) {
        return jobs.stream()
                .filter(job -> job.test().simpleName().equals(simpleName))
                .findFirst()
                .orElseThrow()
                .tags();
    }

    @Test
    void onlyTheSlowTestsAreRequiredWhateverHasChanged() {
        var jobs = selection.ranked(Comparator.comparing(TestClass::name));

        assertThat(jobs).map(Job::rank).isSorted();
        assertThat(jobs)
                .map(Job::test)
                .hasSameElementsAs(selection.longTests().stream().map(Job::test).toList());
        assertThat(jobs)
                .filteredOn(job -> job.test().simpleName().equals("TagsIT"))
                .map(Job::tags)
                .containsExactly("!(default | !(cluster | slow)) & !slow");
        assertThat(jobs)
                .filteredOn(job -> job.rank() == Job.REQUIRED)
                .map(job -> job.test().simpleName())
                .contains("CutTextsIT", "LatestReleaseIT", "RequestWalkTest", "IdentityFilesTest")
                .doesNotContain("TagsIT");
    }

    @Test
    void theContractModuleRunsTheClientsIntegrationTests() {
        var job =
                selection.named("engine/client/src/test/java/dev/pileus/client/JoinIT.java#joins*");

        assertThat(job.jvmKind().module()).isEqualTo("engine/contract");
        assertThat(job.test().name()).isEqualTo("dev.pileus.client.JoinIT");
        assertThat(job.cases()).isEqualTo("#joins*");
    }
}
