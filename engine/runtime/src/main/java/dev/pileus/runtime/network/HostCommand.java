package dev.pileus.runtime.network;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Runs host commands for a network or interface, and reports failures and missing programs.
public final class HostCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final String what;

    /// Creates a command runner for one network or interface.
    ///
    /// @param what the prefix of error messages, such as `Network "br0"`
    HostCommand(String what) {
        this.what = what;
    }

    public static HostCommand network(String name) {
        return new HostCommand("Network \"%s\"".formatted(name));
    }

    /// Runs a program to completion and returns its standard output.
    ///
    /// @param debian the Debian package that provides the program
    /// @param without a hint on how to do without the program, shown if it is missing
    /// @throws ApiException 500 if it is missing or fails
    public String run(String program, String debian, String without, String... arguments) {
        return run(List.of(), program, debian, without, arguments);
    }

    /// Runs a program through a launcher that confines it, and returns its standard output.
    ///
    /// @param launcher the words before the program; none to run it directly
    public String run(
            List<String> launcher,
            String program,
            String debian,
            String without,
            String... arguments) {
        var found =
                HostProgram.find(program)
                        .orElseThrow(() -> problem(missing(program, debian) + without));
        var words = new ArrayList<>(launcher);
        words.add(found.toString());
        words.addAll(List.of(arguments));
        // Runs the command uninterruptibly, or a daemon that stops would leave a half-made bridge
        // behind.
        try {
            return CompletableFuture.supplyAsync(
                            () -> run(program, words), Thread::startVirtualThread)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private String run(String program, List<String> words) {
        try {
            var ended = HostProgram.of(words).run(TIMEOUT);
            if (!ended.succeeded()) {
                var said = ended.errors().isBlank() ? ended.output() : ended.errors();
                throw problem("%s: %s".formatted(program, said.strip()));
            }
            return ended.output();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw problem("interrupted");
        }
    }

    /// Returns the message for a host without `ip`; empty if it is installed.
    public static Optional<String> missingIp() {
        return HostProgram.find("ip").isPresent()
                ? Optional.empty()
                : Optional.of(missing("ip", "iproute2"));
    }

    private static String missing(String program, String debian) {
        return "the program %s is missing on this member (apt-get install %s)"
                .formatted(program, debian);
    }

    public String ip(String... arguments) {
        return run("ip", "iproute2", "", arguments);
    }

    /// Runs the host's `ip` in a network namespace.
    String ipIn(Path namespace, String... arguments) {
        var words = new ArrayList<>(List.of("--net=" + namespace, "ip"));
        words.addAll(List.of(arguments));
        return run("nsenter", "util-linux", "", words.toArray(String[]::new));
    }

    /// Sets a sysctl below `/proc/sys/net`; does nothing if the kernel lacks it.
    public void sysctl(String path, String value) {
        var file = Path.of("/proc/sys/net", path);
        if (!Files.exists(file)) {
            return;
        }
        try {
            if (!Files.readString(file).strip().equals(value)) {
                Files.writeString(file, value);
            }
        } catch (IOException e) {
            throw problem("cannot set %s: %s".formatted(file, e.getMessage()));
        }
    }

    /// Returns whether IPv6 is available and enabled on the host.
    public static boolean hasIpv6() {
        return HostFiles.ofThisHost().number("proc/sys/net/ipv6/conf/all/disable_ipv6").orElse(1)
                == 0;
    }

    public ApiException problem(String why) {
        return new ApiException(500, what + ": " + why);
    }
}
