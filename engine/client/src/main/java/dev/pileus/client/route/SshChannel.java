package dev.pileus.client.route;

import dev.pileus.base.PackagedText;
import dev.pileus.base.ShellWords;
import dev.pileus.client.route.SshProblem.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import okio.BufferedSink;
import okio.BufferedSource;
import okio.Okio;
import okio.Pipe;

/// One `ssh` process whose standard input and output are a connection. Nothing listens on this
/// computer, so other users cannot share it, and it ends when the console's pipes close.
final class SshChannel implements AutoCloseable {
    private static final String RELAY = PackagedText.read(SshChannel.class, "relay.sh");
    private static final Pattern REPORT =
            Pattern.compile(
                    "pileus-relay (OPEN|NO_SOCKET|NO_RELAY|SOCKET_FORBIDDEN|TARGET_REFUSES) (.*)");
    private static final int KEPT_LINES = 200;

    private final SshHost host;
    private final boolean relayed;
    private final Process process;
    private final CountDownLatch loginEnded = new CountDownLatch(1);
    private final CompletableFuture<String> opened = new CompletableFuture<>();

    private SshChannel(SshHost host, List<String> words, boolean relayed) throws IOException {
        this.host = host;
        this.relayed = relayed;
        process = new ProcessBuilder(words).start();
        background(this::readLog);
    }

    /// Starts connecting to `HOST:PORT`.
    static SshChannel toPort(SshCommand command, List<String> sharing, String address)
            throws IOException {
        return new SshChannel(command.host(), words(command, sharing, "-W" + address), false);
    }

    /// Starts connecting to a unix socket. Runs a relay on the host, since `-W` takes a path only
    /// from OpenSSH 9.4 on, and sshd does not say why it cannot open a socket.
    static SshChannel toSocket(SshCommand command, List<String> sharing, String path)
            throws IOException {
        var words = words(command, sharing, "-T");
        words.add(ShellWords.sshArgument("set -- " + ShellWords.quoted(path) + "\n" + RELAY));
        return new SshChannel(command.host(), words, true);
    }

    private static List<String> words(SshCommand command, List<String> sharing, String mode) {
        var options = new ArrayList<>(sharing);
        // Only the debug messages tell that a forwarding is open before data is sent.
        options.addAll(List.of(mode, "-oControlMaster=no", "-oLogLevel=DEBUG2"));
        return command.with(options);
    }

    /// Waits until the login has succeeded or failed.
    void awaitLogin() throws SshException, InterruptedException {
        if (!loginEnded.await(SshCommand.LOGIN_TIME.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new SshException(Kind.TUNNEL_BROKEN, host, "no login in time");
        }
    }

    /// Waits for the connection, and returns the path of the socket; empty for a port.
    String awaitOpen(Duration limit) throws SshException, InterruptedException {
        try {
            return opened.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException silent) {
            throw new SshException(
                    relayed ? Kind.TUNNEL_BROKEN : Kind.TARGET_SILENT,
                    host,
                    "no connection in time");
        } catch (ExecutionException failed) {
            throw (SshException) Objects.requireNonNull(failed.getCause());
        }
    }

    /// Copies between the process and two pipes, which unlike its streams have timeouts.
    void attach(Pipe incoming, Pipe outgoing) {
        background(() -> {
            try (var from = Okio.buffer(Okio.source(process.getInputStream()));
                    var to = Okio.buffer(incoming.sink())) {
                while (relayed && !from.readUtf8LineStrict().endsWith("pileus-relay")) {
                    // Skips what the start-up files of the user's shell print.
                }
                copy(from, to);
            } catch (IOException ended) {
                close();
            }
        });
        background(() -> {
            try (var from = Okio.buffer(outgoing.source());
                    var to = Okio.buffer(Okio.sink(process.getOutputStream()))) {
                copy(from, to);
            } catch (IOException ended) {
                close();
            }
        });
    }

    private static void copy(BufferedSource from, BufferedSink to) throws IOException {
        while (from.read(to.getBuffer(), Long.MAX_VALUE) >= 0) {
            to.flush();
        }
    }

    private void readLog() {
        var messages = new ArrayList<String>();
        try (var log = process.errorReader(StandardCharsets.UTF_8)) {
            for (var line = log.readLine(); line != null; line = log.readLine()) {
                if (!opened.isDone()) {
                    interpret(line, messages);
                }
            }
        } catch (IOException ended) {
            messages.add(String.valueOf(ended.getMessage()));
        }
        fail(
                loginEnded.getCount() > 0 || relayed
                        ? SshLog.ofLogin(host, messages)
                        : SshLog.ofForwarding(host, messages));
    }

    private void interpret(String line, List<String> messages) {
        var report = REPORT.matcher(line);
        if (SshLog.isLogin(line)) {
            if (messages.stream().anyMatch(SshLog::isChangedKey)) {
                fail(SshLog.ofLogin(host, messages));
            }
            messages.clear();
            loginEnded.countDown();
        } else if (!relayed && SshLog.isForwarding(line)) {
            opened.complete("");
        } else if (relayed && report.matches()) {
            if (report.group(1).equals("OPEN")) {
                opened.complete(report.group(2));
            } else {
                fail(new SshProblem(Kind.valueOf(report.group(1)), host, report.group(2)));
            }
        } else if (!line.startsWith("debug") && !line.isBlank()) {
            if (messages.size() == KEPT_LINES) {
                messages.removeFirst();
            }
            messages.add(line);
        }
    }

    private void fail(SshProblem problem) {
        opened.completeExceptionally(new SshException(problem));
        loginEnded.countDown();
    }

    /// Uses a platform thread, since reading a process blocks the carrier of a virtual one.
    private static void background(Runnable task) {
        Thread.ofPlatform().daemon().name("ssh-channel").start(task);
    }

    /// Ends the process, which gets a second to deliver the last bytes if it is connected.
    @Override
    public void close() {
        if (opened.state() == Future.State.SUCCESS) {
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS)
                    .execute(process.toHandle()::destroy);
        } else {
            process.toHandle().destroy();
        }
    }
}
