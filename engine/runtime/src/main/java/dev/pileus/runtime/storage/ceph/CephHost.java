package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.ApiException;
import dev.pileus.base.Deadline;
import dev.pileus.base.ProgramResult;
import dev.pileus.base.Retry;
import dev.pileus.domain.Interrupts;
import dev.pileus.runtime.HostProgram;
import dev.pileus.runtime.storage.StorageTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The environment and timeouts with which this host runs Ceph's programs.
///
/// @param environment variables that the programs get on top of the daemon's
/// @param patience how long Ceph may take to answer one request
public record CephHost(Map<String, String> environment, Duration patience, InstantSource clock) {
    public static final CephHost DEFAULT =
            new CephHost(Map.of(), Duration.ofSeconds(30), InstantSource.system());

    /// The timeout for commands whose duration grows with the size of a volume.
    public static final Duration LONG_WORK = Duration.ofHours(12);

    /// Matches what `mount.ceph` and `ceph-fuse` report while monitors or metadata servers are
    /// down.
    private static final Pattern MOUNT_OUTAGE =
            Pattern.compile("(?i)no mds .*is up|mount (error|failed).*timed out");

    public CephHost {
        environment = Map.copyOf(environment);
    }

    /// Returns whether the kernel has a module, or can load it.
    public static boolean hasModule(String name) {
        var modules = Path.of("/lib/modules", System.getProperty("os.version"), "kernel");
        var folder = modules.resolve(name.equals("rbd") ? "drivers/block" : "fs/" + name);
        return Files.isDirectory(Path.of("/sys/module", name))
                || Stream.of("", ".xz", ".zst", ".gz")
                        .anyMatch(suffix -> Files.exists(folder.resolve(name + ".ko" + suffix)));
    }

    /// Runs a program that needs only a few answers from Ceph, such as `mount`, and returns its
    /// standard output.
    ///
    /// @throws ApiException 500 with its standard error if it fails, 503 if Ceph does not answer
    public String run(StorageTool tool, String... arguments) {
        return output(tool, attempt(tool, List.of(arguments), patience.multipliedBy(2)));
    }

    /// Runs a program and returns its outcome, whatever the exit code.
    ///
    /// @throws ApiException 503 if it exceeds the limit
    public ProgramResult attempt(StorageTool tool, List<String> arguments, Duration limit) {
        StorageTool.obstacle(tool)
                .ifPresent(why -> {
                    throw new ApiException(500, "Cannot use the storage pool: " + why);
                });
        var command = new ArrayList<>(List.of("env", "LC_ALL=C.UTF-8"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.add(tool.program());
        command.addAll(arguments);
        var deadline = Deadline.in(limit);
        try {
            return HostProgram.of(command).keeping(1 << 26).run(limit);
        } catch (ApiException e) {
            throw deadline.passed() ? silence(tool) : e;
        } catch (InterruptedException e) {
            throw Interrupts.failure(tool.program() + " was interrupted");
        }
    }

    /// Returns the standard output of a program that has succeeded, and throws its error otherwise.
    public static String output(StorageTool tool, ProgramResult ended) {
        if (ended.succeeded()) {
            return ended.output();
        }
        // Strips the timestamped log lines that Ceph's programs mix into their error output.
        var plain = ended.errors().replaceAll("(?m)^\\d{4}-\\d\\d-\\d\\dT.*\\n?", "").strip();
        throw new ApiException(
                MOUNT_OUTAGE.matcher(plain).find() ? 503 : 500,
                "%s failed: %s"
                        .formatted(
                                tool.program(), plain.isEmpty() ? ended.errors().strip() : plain));
    }

    ApiException silence(StorageTool tool) {
        return new ApiException(
                503,
                "Ceph does not answer: %s timed out. Check \"ceph status\" on this member"
                        .formatted(tool.program()));
    }

    /// Polls a condition, and returns whether it held within the limit.
    public static boolean await(Duration limit, BooleanSupplier condition) {
        var retry =
                Retry.backingOff(Duration.ofMillis(10), Duration.ofSeconds(1))
                        .onInterrupt(
                                () -> new ApiException(500, "Interrupted while waiting for Ceph"));
        // Asks once more after the limit, which a single slow answer may have used up.
        return retry.within(limit).until(condition) || condition.getAsBoolean();
    }
}
