package dev.pileus.model.backup.pause;

import dev.pileus.api.Json;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.pause.Watchdog.Message;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.connections.ClusterConnection;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import tools.jackson.core.JacksonException;

/// The child process that gives instances back when its parent dies or hangs. Reads the connection
/// and then [Message]s from standard input, which the operating system closes when the parent ends.
final class WatchdogMain {
    /// How long to keep trying, for example while the link is down.
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final ServerApi api;
    private final Map<InstanceKey, Message> latest = new ConcurrentHashMap<>();

    private WatchdogMain(ServerApi api) {
        this.api = api;
    }

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        ignoreSignals();
        var pipe = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (var client = ClusterConnection.takeOver(pipe.readLine())) {
            // Proves the route and the credentials: only a trusted client may list projects.
            client.projects().list();
            System.out.println(Watchdog.READY);
            new WatchdogMain(client).watch(pipe);
        } catch (ClientException e) {
            System.out.println(e.getMessage());
        }
        System.exit(0);
    }

    /// Outlives the signals that end the parent. Uses reflection, since any direct use of
    /// `sun.misc` causes a compiler warning.
    private static void ignoreSignals() throws ReflectiveOperationException {
        var signal = Class.forName("sun.misc.Signal");
        var handler = Class.forName("sun.misc.SignalHandler");
        var ignore = handler.getField("SIG_IGN").get(null);
        boolean posix = File.separatorChar == '/';
        for (var name : posix ? List.of("INT", "TERM", "HUP", "TSTP") : List.of("INT", "TERM")) {
            signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance(name), ignore);
        }
    }

    private void watch(BufferedReader pipe) {
        try {
            for (String line; (line = pipe.readLine()) != null; ) {
                var message = Json.mapper().readValue(line, Message.class);
                latest.put(message.key(), message);
                Thread.startVirtualThread(() -> enforceDeadline(message));
            }
        } catch (IOException | JacksonException broken) {
            // The parent has died, perhaps within a line, before the step that the line announces.
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            latest.values().forEach(message -> threads.execute(() -> giveBack(message)));
        }
    }

    private void giveBack(Message message) {
        var left = message.obligation();
        if (left != null) {
            left.resume(api, PATIENCE).finish(api);
        }
    }

    /// Resumes for a parent that is suspended, and leaves the command and the mark to it.
    private void enforceDeadline(Message message) {
        var left = message.obligation();
        var within = message.within();
        if (left != null
                && within != null
                && Retry.pause(within)
                && message.equals(latest.get(message.key()))) {
            var rest = left.resume(api, PATIENCE);
            latest.replace(message.key(), message, new Message(message.key(), rest, null));
        }
    }
}
