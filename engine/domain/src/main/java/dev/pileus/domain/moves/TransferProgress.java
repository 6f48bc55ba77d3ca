package dev.pileus.domain.moves;

import dev.pileus.domain.operations.Progress;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;

/// Reports the progress of an instance transfer at most once a second: as text in `fs_progress`, in
/// the format that LXD and Incus clients display, and as numbers in `progress`. Not thread-safe.
public final class TransferProgress {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final double UNIT = 1000;

    private final Progress progress;
    private final String name;
    private final InstantSource time;
    private final Instant begin;
    private Instant told;
    private long total;
    private long moved;

    public TransferProgress(Progress progress, String name, InstantSource time) {
        this.progress = progress;
        this.name = name;
        this.time = time;
        this.begin = time.instant();
        this.told = begin.minus(PAUSE);
    }

    /// Returns a `TransferProgress` that reports nothing, for callers that report progress
    /// themselves.
    public static TransferProgress silent(InstantSource time) {
        return new TransferProgress(Progress.NONE, "", time);
    }

    /// Sets the estimated total size of the transfer in bytes, from which the percentage is
    /// computed.
    void expect(long bytes) {
        total = bytes;
    }

    /// Returns the bytes transferred so far.
    long moved() {
        return moved;
    }

    void moved(long bytes) {
        moved += bytes;
        var now = time.instant();
        if (Duration.between(told, now).compareTo(PAUSE) >= 0) {
            tell(now);
        }
    }

    /// Wraps a stream so that the bytes read from it count as transferred.
    InputStream watch(InputStream stream) {
        return new FilterInputStream(stream) {
            @Override
            public int read() throws IOException {
                var one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                var count = super.read(buffer, offset, length);
                if (count > 0) {
                    moved(count);
                }
                return count;
            }
        };
    }

    void done() {
        total = moved;
        tell(time.instant());
    }

    /// Reports how long the instance was down, from the beginning of its shutdown to its start.
    void downtime(Duration down) {
        progress.put("downtime_ms", down.toMillis());
    }

    private void tell(Instant now) {
        told = now;
        var millis = Math.max(1, Duration.between(begin, now).toMillis());
        var rate = moved * 1000 / millis;
        var percent = total == 0 ? 0 : Math.min(100, moved * 100 / total);
        progress.putAll(
                Map.of(
                        "fs_progress",
                        "%s: %s (%s/s)".formatted(name, words(moved), words(rate)),
                        "progress",
                        Map.of(
                                "stage",
                                "fs",
                                "percent",
                                Long.toString(percent),
                                "speed",
                                Long.toString(rate))));
    }

    /// Formats a size in decimal units, such as `12.50MB`.
    static String words(long bytes) {
        if (bytes < UNIT) {
            return bytes + "B";
        }
        var value = bytes / UNIT;
        for (var unit : new String[] {"kB", "MB", "GB"}) {
            if (value < UNIT) {
                return String.format(Locale.ROOT, "%.2f%s", value, unit);
            }
            value /= UNIT;
        }
        return String.format(Locale.ROOT, "%.2fTB", value);
    }
}
