package dev.pileus.tooling;

import dev.pileus.api.Event;
import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.StatusCode;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.connections.ClusterIdentity;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.history.HistoryFault;
import dev.pileus.model.history.HistoryFolder;
import dev.pileus.model.history.HistoryRecorder;
import dev.pileus.model.history.timeline.TimelineTrack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import tools.jackson.databind.node.ObjectNode;

/// Prepares the history for `./pileus bench console`: records a simulated past day of the large
/// cluster through the console's own recorder, with a fake clock, and prints the size of the file.
public final class RecordedDay {
    /// The time between two simulated instance changes. Each has its lifecycle event; a third of
    /// them are moves, the rest starts and stops.
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    /// The number of recorder flushes between two simulated changes. With fewer, the recording
    /// would have gaps.
    private static final int HEARTBEATS = 3;

    private static final Duration DAY = Duration.ofDays(1);
    private static final double MILLION = 1e6;

    private final Random random = new Random(1);
    private Instant now = InstantSource.system().instant().minus(DAY);

    private RecordedDay() {}

    /// Records a simulated day of history, or turns the history off.
    ///
    /// @param arguments the configuration directory with the connection `large`; `on`, or `off` to
    ///   turn the history off instead
    public static void main(String[] arguments)
            throws IOException, InterruptedException, HistoryFault {
        var folder = Path.of(arguments[0]);
        var cluster = read(folder);
        var day = new RecordedDay();
        var store = new HistoryFolder(folder).of(cluster.identity());
        try (var recorder =
                new HistoryRecorder(
                        store,
                        List.of(new TimelineTrack()),
                        () -> day.now,
                        HistoryRecorder.SIZE_LIMIT)) {
            if (arguments[1].equals("off")) {
                recorder.turn(false);
            } else {
                day.record(recorder, cluster.image());
            }
        }
    }

    /// A cluster with the identity by which the console finds its history.
    private record Cluster(ClusterIdentity identity, ClusterImage image) {}

    private static Cluster read(Path folder) throws IOException, InterruptedException {
        var time = InstantSource.system();
        var services = ConnectServices.in(folder, time);
        var opening = services.connector().open(services.book().named("large").orElseThrow());
        if (!(opening instanceof Opening.Opened(var connection))) {
            throw new IOException("Not connected: " + opening);
        }
        try (connection;
                var live = connection.live(Intervals.standard(), time)) {
            if (!live.awaitFirst(Duration.ofMinutes(2))) {
                throw new IOException("The cluster was not read in time");
            }
            return new Cluster(connection.cluster(live.image()), live.image());
        }
    }

    private void record(HistoryRecorder recorder, ClusterImage first) throws IOException {
        var instances = new ArrayList<>(first.instances());
        write(recorder, first);
        long before = Files.size(recorder.store().path());
        long changes = DAY.dividedBy(INTERVAL);
        for (long change = 0; change < changes; change++) {
            for (int beat = 0; beat < HEARTBEATS; beat++) {
                now = now.plus(INTERVAL.dividedBy(HEARTBEATS));
                recorder.flush();
            }
            int index = random.nextInt(instances.size());
            var old = instances.get(index);
            ObjectNode next = Json.mapper().valueToTree(old);
            if (change % 3 == 0) {
                var target = first.members().get(random.nextInt(first.members().size()));
                next.put("location", target.name());
                recorder.hear(event("instance-migrated", old));
            } else {
                next.put("status", old.isRunning() ? "Stopped" : "Running");
                next.put("status_code", old.isRunning() ? StatusCode.STOPPED : StatusCode.RUNNING);
                recorder.hear(
                        event(old.isRunning() ? "instance-stopped" : "instance-started", old));
            }
            instances.set(index, Json.mapper().treeToValue(next, Instance.class));
            write(recorder, first.withInstances(instances));
        }
        long size = Files.size(recorder.store().path());
        Measurement.say("a day of history", size / MILLION, "MB, with " + changes + " changes");
        Measurement.say("  its first moment", before / MILLION, "MB");
    }

    private static void write(HistoryRecorder recorder, ClusterImage image) throws IOException {
        recorder.see(image);
        recorder.flush();
        if (recorder.state().status() != HistoryRecorder.Status.RECORDING) {
            throw new IOException("The day is not recorded: " + recorder.state());
        }
    }

    private Event event(String action, Instance instance) {
        var requestor = Map.of("username", "ops", "protocol", "oidc", "address", "10.0.0.9:50112");
        var source = "/1.0/instances/" + instance.name();
        var lifecycle = Map.of("action", action, "source", source, "requestor", requestor);
        return new Event(
                Event.LIFECYCLE,
                now,
                instance.location(),
                instance.project(),
                Json.mapper().valueToTree(lifecycle));
    }
}
