package dev.pileus.testkit.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pileus.testkit.DaemonStarts;
import dev.pileus.testkit.DefaultRun;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Runs the sample classes below in real JVMs.
@DefaultRun
class QueueIT {
    private static final TestClass THIS =
            new TestClass("sample/src/test/java/dev/pileus/testkit/queue/QueueIT.java", "");

    @TempDir private Path root;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @Test
    void reportsEachCaseAndWhatItsClassHasCost() throws Exception {
        var output = run(job("$Mixed#passes+is*", Job.REQUIRED), job("$Halting", Job.OPTIONAL));

        assertThat(output.hasFailed()).isFalse();
        assertThat(outcomes("$Mixed"))
                .containsExactlyInAnyOrder(
                        "passed passes()", "skipped isAborted() Assumption failed: no peer");
        assertThat(root.resolve("times.tsv")).content().containsPattern("QueueIT\t\\d+\t\\d+\t1\n");
        assertThat(printed.toString(UTF_8))
                .contains("Left out for lack of time: 1 classes", THIS.name());
    }

    @Test
    void failsWithACaseItsSetUpOrItsJvmAndGoesOn() throws Exception {
        var output =
                run(
                        job("$Halting", Job.REQUIRED),
                        job("$Unprepared", Job.REQUIRED),
                        job("$Absent", Job.REQUIRED),
                        job("$Mixed", Job.REQUIRED));

        assertThat(output.hasFailed()).isTrue();
        assertThat(outcomes("$Mixed")).contains("passed passes()", "failed fails()");
        for (var sample : List.of("$Halting", "$Unprepared", "$Absent")) {
            assertThat(outcomes(sample)).singleElement().asString().startsWith("failed");
        }
        assertThat(printed.toString(UTF_8))
                .contains("The JVM ended with status 0", "no fixture", "wrong sum");
    }

    @Test
    void reportsASharedResourceThatCannotBeClosed() throws Exception {
        run(job("$Leaking", Job.REQUIRED));

        assertThat(outcomes("$Leaking")).containsExactly("passed passes()");
        assertThat(root.resolve("sample.tsv")).content().startsWith("failed");
    }

    @Test
    void endsAClassThatHangsAndSaysWhere() throws Exception {
        prepareRoot();
        var job = job("$Hanging", Job.REQUIRED);

        try (var worker = new Worker(root, job.jvmKind(), "target", root)) {
            worker.run(job("$Mixed#passes", Job.REQUIRED), job.limit());
            var report = worker.run(job, Duration.ofSeconds(5)).report();

            assertThat(String.join("\n", report.readFailures()))
                    .contains("has not ended in time", "waitsForEver", "sleep 600");
            assertThat(worker.isAlive()).isFalse();
        }
    }

    private void prepareRoot() throws IOException {
        Files.createSymbolicLink(root.resolve(".mvn"), Path.of("../../.mvn").toRealPath());
        Files.writeString(
                Files.createDirectories(root.resolve("sample/target")).resolve("test-class-path"),
                "none");
    }

    private QueueOutput run(Job... jobs) throws Exception {
        prepareRoot();
        var output =
                new QueueOutput(
                        new PrintStream(printed, true, UTF_8),
                        root.resolve("times.tsv"),
                        Duration.ZERO,
                        false);
        try (var queue =
                new TestQueue(
                        List.of(jobs), jvm -> new Worker(root, jvm, "target", root), output)) {
            output.summarize(queue.run(Duration.ZERO));
        }
        return output;
    }

    private List<String> outcomes(String sample) throws Exception {
        return Files.readAllLines(root.resolve(THIS.name() + sample + ".tsv")).stream()
                .map(line ->
                        line.replace("\t" + THIS.name() + sample, "").replace('\t', ' ').strip())
                .toList();
    }

    private static Job job(String cases, int rank) {
        return new Job(THIS, "none()", cases, Duration.ofSeconds(1), rank);
    }

    static class Mixed {
        @Test
        void passes() {
            System.out.print(DaemonStarts.LINE + "m1");
            assertThat(Path.of("").toAbsolutePath()).hasFileName("sample");
        }

        @Test
        void fails() {
            assertThat(List.of(1)).as("wrong sum").isEmpty();
        }

        @Test
        void isAborted() {
            assumeTrue(false, "no peer");
        }
    }

    static class Unprepared extends Mixed {
        @BeforeAll
        static void prepare() {
            assertThat(Path.of("absent")).as("no fixture").exists();
        }
    }

    static class Leaking {
        @RegisterExtension
        static final BeforeAllCallback SHARED =
                context -> {
                    AutoCloseable cluster = () -> assertThat(Path.of("absent")).exists();
                    context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.GLOBAL)
                            .put("cluster", cluster);
                };

        @Test
        void passes() {
            assertThat(Path.of("")).exists();
        }
    }

    static class Hanging {
        @Test
        void waitsForEver() throws Exception {
            assertThat(new ProcessBuilder("sleep", "600").start().waitFor()).isZero();
        }
    }

    static class Halting {
        @Test
        void endsItsJvm() {
            Runtime.getRuntime().halt(0);
        }
    }
}
