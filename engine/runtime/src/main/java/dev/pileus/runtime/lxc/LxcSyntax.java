package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.base.ProgramResult;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.caller.Caller;
import dev.pileus.runtime.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Validates `raw.lxc` and `linux.sysctl.*` by trying them on this host's liblxc and kernel.
/// Without liblxc, any `raw.lxc` is accepted.
public final class LxcSyntax {
    private static final String TOOL = "lxc-info";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final String SYSCTL = "linux.sysctl.";

    /// The sysctl for ping sockets, which accepts only GIDs mapped in the container; the smallest
    /// maps have 65,536 IDs.
    private static final String GROUPS = "net.ipv4.ping_group_range";

    private static final Pattern VISIBLE_GROUPS = Pattern.compile("\\s*\\d{1,5}\\s+\\d{1,5}\\s*");

    private static final int NOT_TAKEN = 9;

    private LxcSyntax() {}

    /// Returns the first error in the configuration of an instance or profile; empty if it is
    /// valid.
    ///
    /// @throws ApiException 500 if the check cannot be run
    public static Optional<String> complaint(Map<String, String> config) {
        for (var setting : new TreeMap<>(config).entrySet()) {
            if (setting.getKey().startsWith(SYSCTL)) {
                var key = setting.getKey().substring(SYSCTL.length());
                if (key.contains("/") || !Files.isRegularFile(file(key))) {
                    return Optional.of("The kernel has no such parameter: " + setting.getKey());
                }
                if (!kernelAccepts(key, setting.getValue())) {
                    return Optional.of("The kernel does not take this value: " + setting.getKey());
                }
            }
        }
        return read(config.getOrDefault("raw.lxc", ""));
    }

    /// Returns a sysctl's file. Per-interface keys map to `default`, which has the same parameters,
    /// because the interface does not exist yet.
    private static Path file(String key) {
        return Path.of(
                "/proc/sys",
                key.replaceFirst("^(net\\.ipv[46]\\.(conf|neigh))\\..+\\.", "$1.default.")
                        .replace('.', '/'));
    }

    /// Returns whether this host's kernel accepts a sysctl value, by writing it in new network, IPC
    /// and UTS namespaces. Assumes that it does if the daemon may not create namespaces.
    static boolean kernelAccepts(String key, String value) {
        if (key.equals(GROUPS) && !VISIBLE_GROUPS.matcher(value).matches()) {
            return false;
        }
        try {
            return HostProgram.of(
                                    "unshare",
                                    "--net",
                                    "--ipc",
                                    "--uts",
                                    "sh",
                                    "-c",
                                    "printf %s \"$2\" > \"$1\" || exit " + NOT_TAKEN,
                                    "sh",
                                    file(key).toString(),
                                    value)
                            .run(TIMEOUT)
                            .code()
                    != NOT_TAKEN;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static Optional<String> read(String lines) {
        var mayReadFiles = Caller.current().map(Caller::isUnrestricted).orElse(true);
        var own =
                lines.lines()
                        .filter(line -> mayReadFiles || !line.strip().startsWith("lxc.include"))
                        .collect(Collectors.joining("\n", "", "\n"));
        if (own.isBlank() || HostProgram.find(TOOL).isEmpty()) {
            return Optional.empty();
        }
        try {
            var ended = ask(own);
            return ended.succeeded()
                    ? Optional.empty()
                    : Optional.of("Invalid raw.lxc: " + firstLine(ended.errors()));
        } catch (IOException e) {
            throw new ApiException(500, "Cannot check raw.lxc: " + e.getMessage());
        } catch (InterruptedException e) {
            throw Interrupts.failure("Checking raw.lxc was interrupted");
        }
    }

    private static ProgramResult ask(String lines) throws IOException, InterruptedException {
        var file = Files.createTempFile("pileus-", ".conf");
        try {
            Files.writeString(file, lines);
            return HostProgram.of(
                            TOOL,
                            "--name=check",
                            "--rcfile=" + file,
                            "--config=lxc.uts.name",
                            "--logpriority=ERROR",
                            "--logfile=/dev/stderr")
                    .run(TIMEOUT);
        } finally {
            Files.delete(file);
        }
    }

    private static String firstLine(String errors) {
        return LxcFolders.words(errors).split("; ", 2)[0];
    }
}
