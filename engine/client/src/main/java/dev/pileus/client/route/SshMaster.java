package dev.pileus.client.route;

import dev.pileus.base.Deadline;
import dev.pileus.base.PackagedText;
import dev.pileus.base.Retry;
import dev.pileus.client.route.SshProblem.Kind;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// One login that many connections share, through a control socket in a private directory. Needs a
/// POSIX system. Thread-safe.
final class SshMaster implements AutoCloseable {
    private static final String SUPERVISOR = PackagedText.read(SshMaster.class, "master.sh");

    private final SshHost host;
    private final Path socket;
    private final Path log;
    private final Process supervisor;
    private final Deadline loginEnd = Deadline.in(SshCommand.LOGIN_TIME);
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    /// Starts the login, and returns at once.
    SshMaster(SshCommand command) throws IOException {
        host = command.host();
        // Avoids java.io.tmpdir, which on macOS is too long for the path of a socket.
        var directory = Files.createTempDirectory(Path.of("/tmp"), "pileus-ssh-");
        socket = directory.resolve("control");
        log = Files.createFile(directory.resolve("log"));
        var words =
                new ArrayList<>(List.of("/bin/sh", "-c", SUPERVISOR, "sh", directory.toString()));
        words.addAll(
                command.with(List.of("-N", "-oControlMaster=yes", "-oLogLevel=INFO", option())));
        supervisor =
                new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        Thread.ofPlatform().daemon().name("ssh-master").start(this::watch);
    }

    /// Returns the option with which `ssh` uses this login.
    String option() {
        return "-oControlPath=" + socket;
    }

    boolean hasEnded() {
        return ended.isDone() || (loginEnd.passed() && !Files.exists(socket));
    }

    void awaitLogin() throws IOException, InterruptedException {
        if (!Retry.every(Duration.ofMillis(20)).until(() -> hasEnded() || Files.exists(socket))) {
            throw new InterruptedException();
        }
        if (hasEnded()) {
            throw new SshException(problem());
        }
    }

    /// Returns why the login has failed or ended.
    SshProblem problem() {
        var lines = logFrom(0);
        return lines.isEmpty()
                ? new SshProblem(Kind.TUNNEL_BROKEN, host, "no session")
                : SshLog.ofLogin(host, lines);
    }

    long logSize() {
        return log.toFile().length();
    }

    /// Returns the messages from a byte offset on; none if the log was removed.
    List<String> logFrom(long offset) {
        try (var in = new FileInputStream(log.toFile())) {
            in.skipNBytes(offset);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException removed) {
            return List.of();
        }
    }

    private void watch() {
        try (var output = supervisor.getInputStream()) {
            output.transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // Counts as the end of the output.
        }
        ended.complete(true);
    }

    @Override
    public void close() {
        try {
            supervisor.getOutputStream().close();
        } catch (IOException gone) {
            // The supervisor has ended already.
        }
    }
}
