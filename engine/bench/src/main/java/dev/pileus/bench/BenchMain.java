package dev.pileus.bench;

import dev.pileus.bench.Contender.MeasuredProduct;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Implements `./pileus bench`: forms a cluster of each installed product, runs the same benchmarks
/// on each in turn, and prints a table with ratios.
@Command(
        name = "pileus bench",
        description = "Measures our engine and the installed peers side by side (needs root).",
        mixinStandardHelpOptions = true)
public final class BenchMain implements Runnable {
    @Option(
            names = "--instances",
            paramLabel = "N",
            defaultValue = "1000",
            description = "stopped instances to list (default: ${DEFAULT-VALUE})")
    private int instances;

    @Option(
            names = "--containers",
            paramLabel = "N",
            defaultValue = "10",
            description = "running containers to evacuate (default: ${DEFAULT-VALUE})")
    private int containers;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "3",
            description =
                    "how often each is measured; the median counts (default: ${DEFAULT-VALUE})")
    private int rounds;

    @Option(names = "--starts", description = "only starts of members and clusters")
    private boolean starts;

    @Option(
            names = "--rates",
            description = "only rates and idle CPU use, in the first minute and after load")
    private boolean rates;

    @Option(names = "--warm", description = "only the figures of --rates after load")
    private boolean warm;

    @Option(
            names = "--load-minutes",
            paramLabel = "N",
            defaultValue = "5",
            description = "how long that load lasts (default: ${DEFAULT-VALUE})")
    private int loadMinutes;

    @Option(names = "--writes", description = "only the mixed writes of --rates")
    private boolean writes;

    @Option(names = "--btrfs", description = "only launches and snapshots of Debian on btrfs")
    private boolean btrfs;

    @Option(names = "--moves", description = "only the downtime of Debian in a move on btrfs")
    private boolean moves;

    @Option(names = "--restarts", description = "only restarts, and the loss of the leader")
    private boolean restarts;

    @Option(names = "--evacuations", description = "only evacuating and restoring a member")
    private boolean evacuations;

    @Option(
            names = "--downtime",
            description =
                    "only the downtime in an evacuation and a restore, beside the stock client")
    private boolean downtime;

    @Option(names = "--backups", description = "only pileus backup run beside incus export")
    private boolean backups;

    @Option(names = "--restic", description = "only the rows of --backups that use restic")
    private boolean restic;

    @Option(names = "--pauses", description = "only a backup's pause beside the stock commands")
    private boolean pauses;

    @Option(
            names = "--megabytes",
            paramLabel = "N",
            split = ",",
            description = "sizes to back up or move (default: 200,2000)")
    private List<Integer> megabytes = List.of(200, 2000);

    @Option(
            names = "--archives",
            paramLabel = "N",
            defaultValue = "4",
            description =
                    "instances that share that size, or Debian containers (default: ${DEFAULT-VALUE})")
    private int archives;

    @Option(
            names = "--compression",
            paramLabel = "NAME",
            description = "of backups (default: gzip)")
    private String compression = "gzip";

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "60",
            description = "how long a rate is measured (default: ${DEFAULT-VALUE})")
    private int seconds;

    @Option(
            names = "--only",
            paramLabel = "PRODUCT",
            split = ",",
            description =
                    "pileus, incus, incus6, lxd (default: all that are installed; incus6 only with --downtime)")
    private List<MeasuredProduct> only = List.of();

    private final PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);

    private BenchMain() {}

    public static void main(String[] arguments) {
        System.exit(
                new CommandLine(new BenchMain())
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .execute(arguments));
    }

    @Override
    public void run() {
        if (backups || restic) {
            if (!restic) {
                new BackupTimes(archives, compression, out).run(megabytes);
            }
            ResticTimes.run(archives, megabytes, out);
            return;
        }
        var results = new Results();
        if (only.isEmpty()) {
            only =
                    Stream.of(MeasuredProduct.values())
                            .filter(product -> downtime || product != MeasuredProduct.INCUS6)
                            .toList();
        }
        if (downtime) {
            new EvacuationDowntime(results, rounds, out).run(only, megabytes);
            out.print(new Table(results).text());
            out.println(results.ratios(EvacuationDowntime.OURS, EvacuationDowntime.STOCK));
            return;
        }
        if (pauses) {
            new PauseTimes(results, rounds, out).run(megabytes);
            out.print(new Table(results).text());
            out.println(results.ratios(PauseTimes.OURS, PauseTimes.STOCK));
            return;
        }
        var everything =
                !starts
                        && !rates
                        && !warm
                        && !writes
                        && !btrfs
                        && !moves
                        && !restarts
                        && !evacuations;
        if (everything || starts) {
            repeat("Starts", new Starts(results)::measure, out);
        }
        var load =
                new Rates(
                        results, out, Duration.ofSeconds(seconds), Duration.ofMinutes(loadMinutes));
        if (everything || rates) {
            repeat("Rates", load::measure, out);
        }
        if (writes && !rates) {
            repeat("Writes", load::writes, out);
        }
        if (warm && !rates) {
            repeat("Rates after load", load::warm, out);
        }
        if (everything || restarts) {
            repeat("Restarts", new RestartTimes(results)::measure, out);
        }
        if (everything || btrfs) {
            new BtrfsLaunches(results, out).run(only, rounds);
        }
        if (everything || moves) {
            new MoveDowntime(results, out).run(only, rounds);
        }
        if (everything || evacuations) {
            race(results, everything);
        }
        out.println();
        out.print(new Table(results).text());
        out.println();
        out.print(results.ratios(MeasuredProduct.PILEUS.title(), MeasuredProduct.INCUS.title()));
        out.flush();
    }

    private void repeat(String title, Consumer<MeasuredProduct> measure, PrintWriter out) {
        for (var round = 1; round <= rounds; round++) {
            for (var product : only) {
                try {
                    measure.accept(product);
                    out.printf("%s, round %d: %s%n", title, round, product.title());
                } catch (IllegalStateException missing) {
                    out.printf("%s is left out: %s%n", product.title(), missing.getMessage());
                }
            }
        }
    }

    private void race(Results results, boolean withLists) {
        try (var field = Contenders.of(only, out)) {
            out.printf("Preparing %d running containers on each.%n", containers);
            field.each(contender -> contender.launch(containers));
            new Rounds(field, results, rounds, out).run(Benchmark.maintenance());
            field.each(new ReadBackTimes(rounds, out)::measure);
            if (withLists) {
                field.each(contender -> contender.remove(containers));
                out.printf("Preparing %d stopped instances on each.%n", instances);
                field.each(contender -> contender.define(instances));
                new Rounds(field, results, rounds, out).run(Benchmark.lists());
            }
        }
    }

    /// An operation that is timed on the cluster of each product.
    ///
    /// @param name the row title in the result table
    /// @param course runs the timed operation on one cluster
    record Benchmark(String name, Consumer<Contender> course) {
        /// Returns the evacuation and restore benchmarks, which must alternate: each restore makes
        /// the next evacuation possible.
        static List<Benchmark> maintenance() {
            return List.of(
                    new Benchmark(
                            "evacuate a member, all its containers running",
                            on ->
                                    on.finish(
                                            on.client()
                                                    .members()
                                                    .evacuate(on.memberToEvacuate(), ""))),
                    new Benchmark(
                            "restore it",
                            on ->
                                    on.finish(
                                            on.client()
                                                    .members()
                                                    .restore(on.memberToEvacuate(), ""))));
        }

        /// Returns the benchmarks of the instance lists that a console requests when it opens. A
        /// stopped instance costs the server a database lookup; its state also costs a query of the
        /// host.
        static List<Benchmark> lists() {
            return List.of(
                    new Benchmark(
                            "list instances (recursion=1)",
                            on -> require(on.client().instances().list())),
                    new Benchmark(
                            "list with states (recursion=2)",
                            on -> require(on.client().instances().listWithStates())));
        }

        private static void require(List<?> answer) {
            if (answer.isEmpty()) {
                throw new IllegalStateException("an empty list is no measurement");
            }
        }
    }

    /// The clusters under comparison, which all run at the same time.
    record Contenders(List<Contender> contenders) implements AutoCloseable {
        Contenders {
            contenders = List.copyOf(contenders);
        }

        /// Starts a cluster of each product that can run here, and prints why the others are
        /// skipped.
        static Contenders of(List<MeasuredProduct> products, PrintWriter out) {
            var started = new ArrayList<Contender>();
            for (var product : products) {
                try {
                    var contender = Contender.start(product);
                    started.add(contender);
                    out.printf("%s: %d members%n", contender.title(), contender.size());
                } catch (IllegalStateException missing) {
                    out.printf("%s is left out: %s%n", product.title(), missing.getMessage());
                }
            }
            return new Contenders(started);
        }

        void each(Consumer<Contender> deed) {
            contenders.forEach(deed);
        }

        @Override
        public void close() {
            contenders.forEach(Contender::close);
        }
    }

    /// Runs the benchmarks on each product's cluster in turn, round by round, so that background
    /// load affects all products alike.
    ///
    /// @param rounds the number of measured rounds, which follow one warm-up round
    record Rounds(Contenders field, Results results, int rounds, PrintWriter out) {
        void run(List<Benchmark> disciplines) {
            for (int round = 0; round <= rounds; round++) {
                for (var contender : field.contenders()) {
                    for (var discipline : disciplines) {
                        var took = time(() -> discipline.course().accept(contender));
                        if (round > 0) {
                            results.add(discipline.name(), contender.title(), took);
                        }
                        out.printf(
                                "%s round %d: %s, %s: %s%n",
                                round == 0 ? "warm-up," : "       ",
                                round,
                                contender.title(),
                                discipline.name(),
                                Results.Unit.TIME.text(took.toNanos() / 1e9));
                    }
                }
            }
        }

        static Duration time(Runnable work) {
            var began = System.nanoTime();
            work.run();
            return Duration.ofNanos(System.nanoTime() - began);
        }
    }

    /// Formats the results: one row per benchmark, with each contender's median and its ratio to
    /// that of the first contender.
    record Table(Results results) {
        String text() {
            var rows = new ArrayList<List<String>>();
            var head = new ArrayList<String>(List.of("median"));
            head.addAll(results.contenders());
            rows.add(head);
            for (var discipline : results.disciplines()) {
                rows.add(row(discipline));
            }
            return rows.stream()
                    .map(row -> line(row, rows))
                    .collect(Collectors.joining("\n", "", "\n"));
        }

        private List<String> row(String discipline) {
            var row = new ArrayList<String>(List.of(discipline));
            var first = results.contenders().getFirst();
            for (var contender : results.contenders()) {
                row.add(
                        results.median(discipline, contender)
                                .map(value ->
                                        results.text(discipline, value)
                                                + ratio(discipline, contender, first))
                                .orElse("-"));
            }
            return row;
        }

        private String ratio(String discipline, String contender, String first) {
            var base = results.median(discipline, first);
            var own = results.median(discipline, contender);
            return contender.equals(first) || base.isEmpty() || own.isEmpty()
                    ? ""
                    : String.format(Locale.ROOT, " (x%.1f)", own.get() / base.get());
        }

        private static String line(List<String> row, List<List<String>> rows) {
            var line = new StringBuilder();
            for (int i = 0; i < row.size(); i++) {
                var column = i;
                var width =
                        rows.stream().mapToInt(each -> each.get(column).length()).max().orElse(0);
                line.append(row.get(i)).append(" ".repeat(width - row.get(i).length() + 2));
            }
            return line.toString().stripTrailing();
        }
    }
}
