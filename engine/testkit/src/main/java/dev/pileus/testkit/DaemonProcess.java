package dev.pileus.testkit;

import static org.awaitility.Awaitility.await;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Json;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/// The daemon of one member: a process that can be ended and started again in the same state
/// directory.
final class DaemonProcess {
    private static final Duration READY_WITHIN = Duration.ofSeconds(60);
    private static final Duration STOPPED_WITHIN = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /// Enough for a stack trace with its causes, and for the lines that led to it.
    private static final int QUOTED_LINES = 80;

    private final String name;
    private final int port;
    private final Path stateDir;
    private final Path logFile;
    private final List<String> command;
    private final Map<String, String> environment;
    private Optional<Path> otherLauncher = Optional.empty();
    private Optional<Path> otherProgram = Optional.empty();
    private Optional<MemberNamespace> namespace = Optional.empty();
    private List<String> prefix = List.of();
    private @Nullable Process process;
    private @Nullable Instant restartedAt;

    DaemonProcess(Peer peer, Path root, String name, Map<String, String> variables) {
        this.name = name;
        this.port = FreePorts.free();
        this.stateDir = root.resolve(name);
        this.logFile = root.resolve(name + ".log");
        this.command = peer.daemonCommand(stateDir, logFile);
        this.environment = new HashMap<>(peer.daemonEnvironment(root, stateDir));
        environment.putAll(variables);
    }

    synchronized PeerMember member() {
        return new PeerMember(
                name,
                URI.create(
                        "https://%s:%d"
                                .formatted(
                                        namespace.map(MemberNamespace::address).orElse("127.0.0.1"),
                                        port)),
                socket(),
                stateDir,
                process == null ? -1 : process.pid(),
                logFile);
    }

    synchronized boolean isRunning() {
        return process != null && process.isAlive();
    }

    /// Runs the daemon in the member's network and mount namespaces from its next start on.
    synchronized void runIn(MemberNamespace own) {
        namespace = Optional.of(own);
    }

    /// Selects the release that a Pileus daemon runs from its next start on; empty for this build.
    synchronized void useRelease(Optional<PreviousRelease> release) {
        otherLauncher = release.map(PreviousRelease::launcher);
    }

    /// Sets the executable that an Incus or LXD daemon runs from its next start on.
    synchronized void useProgram(Path program) {
        otherProgram = Optional.of(program);
    }

    /// Sets the command that executes the daemon from its next start on.
    synchronized void runUnder(List<String> wrapper) {
        prefix = List.copyOf(wrapper);
    }

    /// Simulates a reboot of the host: from its next start on, the daemon runs in a time namespace
    /// whose uptime counts from this call.
    synchronized void resetUptime() {
        try {
            var uptime = Files.readString(Path.of("/proc/uptime")).replaceFirst("(?s)\\..*", "");
            prefix = List.of("unshare", "--time", "--boottime=-" + uptime);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the uptime", e);
        }
    }

    /// Starts the process unless it is running, without waiting; see [#awaitReady()].
    synchronized void start() {
        if (isRunning()) {
            return;
        }
        var builder = new ProcessBuilder(new ArrayList<>(command)).redirectErrorStream(true);
        builder.redirectOutput(stateDir.resolveSibling(name + ".out").toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        otherLauncher.ifPresent(launcher -> {
            builder.command().set(0, launcher.toString());
            builder.environment().put("PILEUS_BUILD", PreviousRelease.BUILD);
        });
        otherProgram.ifPresent(program -> builder.command().set(0, program.toString()));
        builder.command().addAll(0, prefix);
        namespace.ifPresent(own -> builder.command().addAll(0, own.prefix()));
        DaemonStarts.announce(name);
        restartedAt = process == null ? null : Instant.now();
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start " + command.getFirst(), e);
        }
    }

    /// Waits until the daemon is ready, like `waitready` but with a shorter polling interval.
    void awaitReady() {
        await("daemon of " + name + " ready")
                .atMost(READY_WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .failFast(this::failIfEnded)
                .until(this::isReady);
    }

    /// Stops the daemon with SIGTERM: it hands over its database roles; containers keep running.
    void stop() {
        end(false);
    }

    /// Kills the daemon with SIGKILL to simulate a crash; containers keep running.
    void kill() {
        end(true);
    }

    private synchronized void end(boolean forcibly) {
        if (process == null) {
            return;
        }
        if (forcibly) {
            process.destroyForcibly();
        } else {
            process.destroy();
        }
        try {
            if (!process.waitFor(STOPPED_WITHIN.toSeconds(), TimeUnit.SECONDS)) {
                throw new IllegalStateException("Daemon of " + name + " does not stop");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while " + name + " was stopping", e);
        }
    }

    private Path socket() {
        return stateDir.resolve("unix.socket");
    }

    boolean isReady() {
        try {
            return get("/internal/ready").isOk();
        } catch (IOException notListening) {
            return false;
        }
    }

    /// Returns the members as this daemon sees them.
    List<ClusterMember> clusterMembers() {
        return Json.mapper()
                .readerFor(new TypeReference<List<ClusterMember>>() {})
                .readValue(query("/1.0/cluster/members?recursion=1"));
    }

    /// Returns the `metadata` of the answer to a GET request.
    ///
    /// @throws UncheckedIOException when the daemon does not answer, or refuses
    JsonNode query(String path) {
        try {
            var answer = get(path);
            if (!answer.isOk()) {
                throw new IOException(answer.body());
            }
            return Json.mapper().readTree(answer.body()).path("metadata");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns when the daemon was last started again; empty in its first run.
    synchronized Optional<Instant> restartedAt() {
        return Optional.ofNullable(restartedAt);
    }

    /// Sends a PUT request to the daemon over its Unix socket.
    ///
    /// @param body JSON in ASCII
    /// @throws IOException when the daemon does not answer, or refuses
    void put(String path, String body) throws IOException {
        var answer = send("PUT", path, body);
        if (!answer.isOk()) {
            throw new IOException(answer.body());
        }
    }

    private Answer get(String path) throws IOException {
        return send("GET", path, "");
    }

    /// Sends a request over the Unix socket; the stock client would cost a process per call.
    private Answer send(String method, String path, String body) throws IOException {
        try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(socket()));
            channel.write(
                    ascii(
                            "%s %s HTTP/1.0\r\nHost: unix.socket\r\nContent-Length: %d\r\n\r\n%s"
                                    .formatted(method, path, body.length(), body)));
            var answer =
                    new String(
                            Channels.newInputStream(channel).readAllBytes(),
                            StandardCharsets.UTF_8);
            var end = answer.indexOf("\r\n\r\n");
            if (end < 0) {
                throw new EOFException("%s does not answer to %s %s".formatted(name, method, path));
            }
            return new Answer(answer.lines().findFirst().orElseThrow(), answer.substring(end + 4));
        }
    }

    /// The daemon's HTTP response to a request over its Unix socket.
    ///
    /// @param status the status line, of HTTP 1.0 or 1.1
    record Answer(String status, String body) {
        boolean isOk() {
            return status.matches("HTTP/1\\.. 200\\b.*");
        }
    }

    private static ByteBuffer ascii(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }

    private void failIfEnded() {
        if (!isRunning()) {
            throw new IllegalStateException(describe());
        }
    }

    /// Says whether the daemon is running, and quotes the end of its output.
    String describe() {
        var state = "Daemon of " + name + (isRunning() ? " is running" : " ended");
        try {
            var output = Files.readAllBytes(stateDir.resolveSibling(name + ".out"));
            var lines = new String(output, StandardCharsets.UTF_8).lines().toList();
            var last = lines.subList(Math.max(0, lines.size() - QUOTED_LINES), lines.size());
            return state + ": " + String.join("\n", last);
        } catch (IOException e) {
            return state + " without a word";
        }
    }
}
