package dev.pileus.testkit.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;

/// The processor time of the whole machine since its boot, from Linux's `/proc`. Other systems
/// report zero.
///
/// @param idle ticks without work
/// @param total all ticks
record ProcessorUse(long idle, long total) {
    private static final long MILLIS_PER_TICK = 10;

    static ProcessorUse now() {
        try (var lines = Files.lines(Path.of("/proc/stat"))) {
            // user, nice, system, idle, iowait, irq, softirq, steal
            var ticks = numbers(lines.findFirst().orElseThrow(), 1, 8);
            return new ProcessorUse(ticks[3] + ticks[4], Arrays.stream(ticks).sum());
        } catch (IOException notLinux) {
            return new ProcessorUse(0, 0);
        }
    }

    /// Returns the idle share of all processors since an earlier reading, from 0 to 1.
    double idleShareSince(ProcessorUse earlier) {
        return total > earlier.total ? (double) (idle - earlier.idle) / (total - earlier.total) : 0;
    }

    /// Returns the time of a process and its descendants, including those that have ended. It omits
    /// processes that have detached from their parent, as containers do.
    static Duration ofTree(ProcessHandle root) {
        long ticks =
                Stream.concat(Stream.of(root), root.descendants())
                        .mapToLong(ProcessorUse::ticks)
                        .sum();
        return Duration.ofMillis(ticks * MILLIS_PER_TICK);
    }

    private static long ticks(ProcessHandle process) {
        try {
            var stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            // utime, stime, cutime and cstime; the program's name before them may contain spaces
            return Arrays.stream(numbers(stat.substring(stat.lastIndexOf(')')), 12, 4)).sum();
        } catch (IOException endedOrNotLinux) {
            return 0;
        }
    }

    private static long[] numbers(String line, int first, int count) {
        return Stream.of(line.split(" +"))
                .skip(first)
                .limit(count)
                .mapToLong(Long::parseLong)
                .toArray();
    }
}
