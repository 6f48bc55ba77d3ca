package dev.pileus.testkit.queue;

import static dev.pileus.testkit.queue.ClassTimes.seconds;
import static java.util.stream.Collectors.joining;

import dev.pileus.testkit.queue.Worker.Result;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/// Prints the progress and the failures of a run, and records what each class has cost.
final class QueueOutput {
    private static final Duration QUIET_LIMIT = Duration.ofMinutes(2);
    private static final Duration SLOW_CLASS = Duration.ofSeconds(10);
    private static final int FAILURE_LINES = 60;

    private final PrintStream out;
    private final Path timesFile;
    private final boolean printsLogs;
    private final ClassTimes times = new ClassTimes();
    private final long began;
    private long printedAt = System.nanoTime();
    private boolean failed;

    /// Creates the output of one run.
    ///
    /// @param elapsed how long the command has run already
    /// @param printsLogs whether to print all output of a class that has failed
    QueueOutput(PrintStream out, Path timesFile, Duration elapsed, boolean printsLogs) {
        this.out = out;
        this.timesFile = timesFile;
        this.printsLogs = printsLogs;
        this.began = printedAt - elapsed.toNanos();
    }

    void finished(Result result) throws IOException {
        var report = result.report();
        if (!report.hasOutcomes()) {
            return;
        }
        var test = result.job().test();
        times.add(test.name(), result.cost());
        var failures = report.readFailures();
        var wall = result.cost().wall();
        if (test.isIntegrationTest() || wall.compareTo(SLOW_CLASS) >= 0 || !failures.isEmpty()) {
            progress(
                    "%s, %s s%s"
                            .formatted(
                                    test.simpleName(),
                                    seconds(wall),
                                    failures.isEmpty() ? "" : ", FAILED"));
            times.write(timesFile); // an interrupted run keeps its times
        }
        if (!failures.isEmpty()) {
            failed = true;
            failures.stream()
                    .limit(printsLogs ? Long.MAX_VALUE : FAILURE_LINES)
                    .forEach(out::println);
            out.println("The output of this class is in " + report.file(".log"));
            if (printsLogs) {
                Files.copy(report.file(".log"), out);
            }
        }
    }

    /// Names the running classes if nothing has been printed for a while, so that a hung test
    /// shows.
    void stillRunning(Collection<Job> jobs) {
        if (System.nanoTime() - printedAt >= QUIET_LIMIT.toNanos()) {
            progress(
                    "still running "
                            + jobs.stream()
                                    .map(job -> job.test().simpleName())
                                    .collect(joining(" ")));
        }
    }

    void summarize(List<Job> leftOut) throws IOException {
        times.write(timesFile);
        var total = times.total();
        out.printf(
                "The classes took %s s, %s s of processor time and %s daemon starts; see %s%n",
                seconds(total.wall()), seconds(total.processor()), total.daemonStarts(), timesFile);
        if (!leftOut.isEmpty()) {
            out.printf(
                    "Left out for lack of time: %s classes, the closest to the changes first.%n",
                    leftOut.size());
            leftOut.forEach(job -> out.println("  " + job.test().name()));
        }
    }

    boolean hasFailed() {
        return failed;
    }

    private void progress(String text) {
        printedAt = System.nanoTime();
        var elapsed = Duration.ofNanos(printedAt - began);
        out.printf("%3d:%02d   %s%n", elapsed.toMinutes(), elapsed.toSecondsPart(), text);
    }
}
