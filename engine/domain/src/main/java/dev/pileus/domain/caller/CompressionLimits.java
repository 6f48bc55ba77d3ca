package dev.pileus.domain.caller;

import dev.pileus.api.ApiException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;

/// Bounds the memory and CPU of the compressors that a restricted client starts. They run on the
/// host, outside the limits of its projects. Thread-safe.
public final class CompressionLimits {
    private static final int AT_ONCE = 2;

    /// The arguments that keep a multithreaded compressor below 100 MiB. The other compressors have
    /// one thread and take a few MiB at any level.
    private static final Map<String, Pattern> ALLOWED =
            Map.of(
                    "xz", Pattern.compile("-[0-6]|--fast|-T1|--threads=1"),
                    "zstd", Pattern.compile("-[0-9]|--fast|--rsyncable|-T1|--threads=1"));

    private final Map<String, Semaphore> permits = new ConcurrentHashMap<>();

    /// Returns the algorithm to use for the current caller, with its arguments.
    ///
    /// @param requested the algorithm in the request; empty for the configured one
    /// @param configured the setting of the project or server, which every caller may use
    /// @throws ApiException 403 if a restricted caller asks for a high level or for threads
    public static String choose(String requested, String configured) {
        if (requested.isEmpty() || requested.equals(configured)) {
            return configured;
        }
        var words = List.of(requested.strip().split(" +", -1));
        var allowed = ALLOWED.get(words.getFirst());
        if (allowed == null || restrictedCaller().isEmpty()) {
            return requested;
        }
        if (!words.stream().skip(1).allMatch(allowed.asMatchPredicate())) {
            throw new ApiException(
                    403,
                    "A restricted client may compress with one thread, up to \"xz -6\" or \"zstd -9\"");
        }
        // Recent versions of both programs use several threads by default.
        return String.join(" ", words) + " -T1";
    }

    /// Waits until the current caller may start another compressor. Call it before locking an
    /// instance or volume, so that the wait blocks no other work.
    public Permit acquire() throws InterruptedException {
        var caller = restrictedCaller();
        if (caller.isEmpty()) {
            return () -> {};
        }
        var own =
                permits.computeIfAbsent(caller.get().username(), _ -> new Semaphore(AT_ONCE, true));
        own.acquire();
        return own::release;
    }

    private static Optional<Caller> restrictedCaller() {
        return Caller.current().filter(caller -> !caller.isUnrestricted());
    }

    /// The right to run one compressor, until it is closed.
    @FunctionalInterface
    public interface Permit extends AutoCloseable {
        @Override
        void close();
    }
}
