package dev.pileus.testkit.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What each test class has cost, as a table with tabs between its columns.
final class ClassTimes {
    private static final String HEADER =
            "# format 1: class, wall time (s), processor time (s), daemon starts";

    record Cost(Duration wall, Duration processor, int daemonStarts) {
        Cost plus(Cost other) {
            return new Cost(
                    wall.plus(other.wall),
                    processor.plus(other.processor),
                    daemonStarts + other.daemonStarts);
        }
    }

    private final Map<String, Cost> costs = new TreeMap<>();

    /// Reads a table.
    ///
    /// @throws IOException also for a line that is not a row of the table
    static ClassTimes read(Path file) throws IOException {
        var times = new ClassTimes();
        for (var line : Files.readAllLines(file)) {
            if (line.matches("\\S+(\t\\d{1,9}){3}")) {
                var cells = line.split("\t", -1);
                times.add(
                        cells[0],
                        new Cost(
                                Duration.ofSeconds(Long.parseLong(cells[1])),
                                Duration.ofSeconds(Long.parseLong(cells[2])),
                                Integer.parseInt(cells[3])));
            } else if (!line.isBlank() && !line.equals(HEADER)) {
                throw new IOException(
                        "%s has a line that cannot be read: %s".formatted(file, line));
            }
        }
        return times;
    }

    void add(String className, Cost cost) {
        costs.merge(className, cost, Cost::plus);
    }

    /// Returns the recorded time, or a typical one for a class that the table lacks.
    Duration wallTime(TestClass test) {
        var cost = costs.get(test.name());
        return cost == null ? Duration.ofSeconds(test.isIntegrationTest() ? 60 : 1) : cost.wall();
    }

    Cost total() {
        return costs.values().stream()
                .reduce(new Cost(Duration.ZERO, Duration.ZERO, 0), Cost::plus);
    }

    void write(Path file) throws IOException {
        var lines = new ArrayList<>(List.of(HEADER));
        costs.forEach((name, cost) ->
                lines.add(
                        "%s\t%s\t%s\t%s"
                                .formatted(
                                        name,
                                        seconds(cost.wall()),
                                        seconds(cost.processor()),
                                        cost.daemonStarts())));
        Files.write(file, lines);
    }

    static long seconds(Duration duration) {
        return duration.plusMillis(500).toSeconds();
    }
}
