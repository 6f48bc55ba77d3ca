package dev.pileus.testkit.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/// Runs tests that Maven has built. `.ci/tests` checks the arguments, and counts the results.
final class QueueMain {
    private QueueMain() {}

    /// Exits with 1 if a test has failed.
    ///
    /// @param arguments the project's root; the build directory below each module; the seconds that
    ///   the command has run; the kind of run, and its parameters
    static void main(String[] arguments)
            throws IOException, InterruptedException, ExecutionException {
        var root = Path.of(arguments[0]);
        var build = arguments[1];
        var elapsed = Duration.ofSeconds(Long.parseLong(arguments[2]));
        var kind = arguments[3];
        var parameters = List.of(arguments).subList(4, arguments.length);
        var selection =
                new TestSelection(
                        root,
                        TestClass.findAll(root),
                        ClassTimes.read(root.resolve(".ci/test-times.tsv")));
        var limit =
                kind.equals("changed")
                        ? Duration.ofMinutes(Long.parseLong(parameters.getFirst()))
                        : Duration.ZERO;
        var reports = Files.createDirectories(root.resolve("target/queue-reports"));
        var output =
                new QueueOutput(
                        System.out,
                        root.resolve("target/test-times.tsv"),
                        elapsed,
                        "true".equals(System.getenv("CI")));
        try (var queue =
                new TestQueue(
                        jobs(selection, kind, parameters),
                        jvm -> new Worker(root, jvm, build, reports),
                        output)) {
            output.summarize(queue.run(limit.minus(elapsed)));
        }
        System.exit(output.hasFailed() ? 1 : 0);
    }

    private static List<Job> jobs(TestSelection selection, String kind, List<String> parameters)
            throws IOException {
        return switch (kind) {
            case "default" -> selection.defaultRun();
            case "all" -> selection.allTests();
            case "long" -> selection.longTests();
            case "share" -> share(selection, parameters);
            case "part" ->
                    Stream.concat(
                                    selection.slowTests().stream(),
                                    share(selection, parameters).stream())
                            .toList();
            case "changed" ->
                    selection.ranked(
                            new ChangeRanking(selection.integrationTests())
                                    .orderFor(RecentChange.read(selection.root())));
            case "named" -> parameters.stream().map(selection::named).toList();
            default -> throw new IllegalArgumentException("No kind of run is called " + kind);
        };
    }

    private static List<Job> share(TestSelection selection, List<String> parameters) {
        return selection.share(
                Integer.parseInt(parameters.get(0)), Integer.parseInt(parameters.get(1)));
    }
}
