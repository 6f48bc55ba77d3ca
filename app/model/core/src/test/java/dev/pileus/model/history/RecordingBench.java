package dev.pileus.model.history;

import dev.pileus.api.Certificate;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Event;
import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.api.Profile;
import dev.pileus.api.Server;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Observations;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.forecast.MarkedImages;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// A made-up cluster with a clock, and recorders that write only when they are told to.
final class RecordingBench implements AutoCloseable {
    static final String LAPTOP = "a".repeat(64);
    static final String DEPLOY = "b".repeat(64);
    static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    final HistoryStore store;
    final Map<String, Instance> instances = new LinkedHashMap<>();
    final Map<String, String> profile = new HashMap<>();
    final Map<String, String> settings = new HashMap<>();
    final Map<String, String> clients =
            new HashMap<>(Map.of(LAPTOP, "laptop-ops", DEPLOY, "ci-deploy"));
    final List<Operation> operations = new ArrayList<>();
    final List<UnreadPart> unread = new ArrayList<>();
    final List<HistoryRecorder> recorders = new ArrayList<>();
    Instant now = Instant.parse("2026-11-20T09:00:00Z");
    Link link = new Link.Connected("node1", true);
    String answering = "node1";
    String fingerprint = "c".repeat(64);
    String secondStatus = "Online";
    UnaryOperator<MemberImage> second = member -> member;
    UnaryOperator<ClusterImage> observed = image -> image;
    Optional<RunProgress> run = Optional.empty();
    List<String> secondGroups = List.of("default");

    RecordingBench(Path folder) {
        store = new HistoryStore(folder.resolve("cluster.db"));
    }

    HistoryRecorder open(HistoryTrack... tracks) {
        return open(HistoryRecorder.SIZE_LIMIT, tracks);
    }

    HistoryRecorder open(long limit, HistoryTrack... tracks) {
        var recorder = new HistoryRecorder(store, List.of(tracks), () -> now, limit);
        recorders.add(recorder);
        show();
        return recorder;
    }

    /// Lets the time of one read pass, and has all recorders write.
    void show() {
        now = now.plusMillis(500);
        var image =
                run.map(one -> MarkedImages.locked(image(), one.config())).orElseGet(this::image);
        for (var recorder : recorders) {
            recorder.see(observed.apply(image));
            recorder.flush();
        }
    }

    /// Lets time pass while the recorders run.
    void run(Duration time) {
        for (var end = now.plus(time); now.isBefore(end); ) {
            now = now.plusMillis(9500);
            show();
        }
    }

    void event(String action, String source, String by) {
        event(action, source, by, "node1", Map.of());
    }

    void event(String action, String source, String by, String member, Map<String, ?> context) {
        var requestor = Map.of("username", by, "protocol", "tls", "address", "10.0.0.9:4711");
        var lifecycle =
                Map.of(
                        "action",
                        action,
                        "source",
                        source,
                        "context",
                        context,
                        "requestor",
                        requestor);
        var event =
                new Event(
                        Event.LIFECYCLE,
                        now,
                        member,
                        "default",
                        Json.mapper().valueToTree(lifecycle));
        recorders.forEach(recorder -> recorder.hear(event));
    }

    void instance(String name, String member, int status, Map<String, String> config) {
        var fields = new HashMap<String, Object>();
        fields.putAll(Map.of("name", name, "project", "default", "location", member));
        fields.putAll(
                Map.of("status_code", status, "status", status == 103 ? "Running" : "Stopped"));
        fields.putAll(Map.of("config", config, "expanded_config", Map.copyOf(profile)));
        instances.put(name, Json.mapper().convertValue(fields, Instance.class));
    }

    void fail(String description, String instance, String error) {
        var fields =
                Map.of(
                        "id",
                        "operation" + operations.size(),
                        "class",
                        "task",
                        "description",
                        description,
                        "status_code",
                        400,
                        "err",
                        error,
                        "metadata",
                        Map.of("command", List.of("login", "hunter2")),
                        "resources",
                        Map.of("instances", List.of("/1.0/instances/" + instance)));
        operations.add(Json.mapper().convertValue(fields, Operation.class));
    }

    List<RecordedEntry> entries() throws HistoryFault {
        return store.find(HistoryQuery.ALL, Integer.MAX_VALUE).reversed();
    }

    /// Returns each entry's sentence and author, oldest first.
    List<String> lines() throws HistoryFault {
        return entries().stream().map(RecordingBench::line).toList();
    }

    static String line(RecordedEntry entry) {
        var author = entry.author().name();
        return ENGLISH.text(EntryTexts.sentence(entry)) + (author.isEmpty() ? "" : " @" + author);
    }

    ClusterImage image() {
        var environment = Map.of("server_name", answering, "certificate_fingerprint", fingerprint);
        var certificates = new ArrayList<Certificate>();
        clients.forEach((print, name) -> {
            var type = name.startsWith("node") ? "server" : "client";
            certificates.add(new Certificate(name, type, false, List.of(), "", "", print));
        });
        var profiles = List.of(new Profile("default", "", profile, Map.of(), List.of(), "default"));
        return new ClusterImage(
                now,
                link,
                Json.mapper()
                        .convertValue(
                                Map.of("config", settings, "environment", environment),
                                Server.class),
                ClusterImage.nothing().cluster(),
                List.of(
                        member("node1", "Online", List.of("default")),
                        second.apply(member("node2", secondStatus, secondGroups))),
                List.of(),
                List.copyOf(instances.values()),
                operations,
                List.of(),
                certificates,
                unread,
                new ClusterDefinitions(
                        List.of(), List.of(), List.of(), Map.of(), profiles, List.of()),
                Set.of(),
                Observations.NONE);
    }

    private static MemberImage member(String name, String status, List<String> groups) {
        var fields = Map.of("server_name", name, "status", status, "groups", groups);
        var member = Json.mapper().convertValue(fields, ClusterMember.class);
        return new MemberImage(member, Optional.empty(), List.of(), Optional.empty());
    }

    /// Closes all recorders; others can be opened afterwards.
    @Override
    public void close() {
        recorders.forEach(HistoryRecorder::close);
        recorders.clear();
    }
}
