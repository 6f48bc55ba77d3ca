package dev.pileus.bench;

import dev.pileus.testkit.PeerMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads the CPU time and resident memory of a member's daemon from `/proc`.
final class ProcessUsage {
    /// Clock ticks per second, the unit of CPU times in `/proc/PID/stat`.
    private static final double TICKS_PER_SECOND = 100;

    private ProcessUsage() {}

    static double processorSeconds(PeerMember member) {
        var fields = read(member, "stat").replaceFirst(".*\\) ", "").split(" ", -1);
        return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
    }

    static double megabytes(PeerMember member) {
        return megabytes(read(member, "status"), "VmRSS:");
    }

    /// Returns the highest resident memory of any process so far; 0 once it has ended.
    static double peakMegabytes(long pid) {
        try {
            return megabytes(
                    Files.readString(Path.of("/proc", Long.toString(pid), "status")), "VmHWM:");
        } catch (IOException ended) {
            return 0;
        }
    }

    private static double megabytes(String status, String field) {
        return status.lines()
                .filter(line -> line.startsWith(field))
                .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
                .sum();
    }

    private static String read(PeerMember member, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(member.pid()), file));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot look at " + member.name(), e);
        }
    }
}
