package dev.pileus.model.cluster.live;

import dev.pileus.api.Certificate;
import dev.pileus.api.Cluster;
import dev.pileus.api.ClusterGroup;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Event;
import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.api.Json;
import dev.pileus.api.MemberState;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.api.Network;
import dev.pileus.api.Operation;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.Resources;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.Images;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subscription;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.Trouble.TroubleException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/// A cluster in memory that tests change, break and count the reads of.
public final class FakeSource implements ClusterSource {
    final Map<String, AtomicInteger> reads = new ConcurrentHashMap<>();
    final Map<String, Trouble> broken = new ConcurrentHashMap<>();
    final Map<String, String> leaders = new ConcurrentHashMap<>();
    final Set<String> hanging = ConcurrentHashMap.newKeySet();

    /// 0: a server that does not tell its load.
    volatile int processes = 101;

    final List<String> extensions = new CopyOnWriteArrayList<>(List.of("cluster_member_state"));
    final CountDownLatch released = new CountDownLatch(1);
    volatile List<ClusterMember> members = List.of(Images.member("m1"), Images.member("m2"));
    volatile List<ClusterGroup> groups = List.of();
    volatile List<Instance> instances = List.of();
    volatile List<Operation> operations = List.of();
    volatile List<StoragePool> pools = List.of();

    /// Recorded answers that replace the made-up ones: `server`, `state` and `resources`.
    final Map<String, JsonNode> recorded = new ConcurrentHashMap<>();

    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    int count(String what) {
        return reads.computeIfAbsent(what, none -> new AtomicInteger()).get();
    }

    void connectEvents() {
        listeners.forEach(Listener::connected);
    }

    void loseEvents() {
        listeners.forEach(Listener::lost);
    }

    void lifecycle(String action, String source) {
        send("lifecycle", Map.of("action", action, "source", source));
    }

    void send(String type, Object metadata) {
        var node = Json.mapper().convertValue(metadata, JsonNode.class);
        var event = new Event(type, Instant.EPOCH, "m1", "default", node);
        listeners.forEach(listener -> listener.event(event));
    }

    @Override
    public Server server() {
        asked("server");
        if (recorded.containsKey("server")) {
            return Json.mapper().treeToValue(recorded.get("server"), Server.class);
        }
        return Json.mapper().convertValue(Map.of("api_extensions", extensions), Server.class);
    }

    @Override
    public Cluster cluster() {
        return new Cluster("m1", true, List.of());
    }

    @Override
    public List<ClusterMember> members() {
        asked("members");
        return members;
    }

    @Override
    public List<ClusterGroup> groups() {
        asked("groups");
        return groups;
    }

    @Override
    public List<Instance> instances(UnaryOperator<Instance> canonical) {
        asked("instances");
        return instances.stream().map(canonical).toList();
    }

    @Override
    public Optional<Instance> instance(InstanceKey key) {
        asked("instance");
        return instances.stream().filter(one -> InstanceKey.of(one).equals(key)).findFirst();
    }

    @Override
    public List<Operation> operations() {
        asked("operations");
        return operations;
    }

    @Override
    public List<Warning> warnings() {
        asked("warnings");
        return List.of();
    }

    @Override
    public List<Certificate> certificates() {
        asked("certificates");
        return List.of();
    }

    @Override
    public List<StoragePool> pools() {
        asked("pools");
        return pools;
    }

    @Override
    public List<Network> networks() {
        return List.of();
    }

    @Override
    public List<Image> images() {
        return List.of();
    }

    @Override
    public Map<String, List<String>> imageHolders() {
        return Map.of();
    }

    @Override
    public List<Profile> profiles() {
        return List.of();
    }

    @Override
    public List<Project> projects() {
        return List.of();
    }

    @Override
    public Optional<InstanceState> instanceState(InstanceKey key, Duration timeout) {
        return Optional.empty();
    }

    @Override
    public MemberState state(String member, Duration timeout) {
        asked("state");
        asked("state " + member);
        if (!extensions.contains("cluster_member_state")) {
            throw new TroubleException(
                    Trouble.refused(404, "not found"), new IllegalStateException(member));
        }
        if (recorded.containsKey("state")) {
            return Json.mapper().treeToValue(recorded.get("state"), MemberState.class);
        }
        var system = new MemberState.SystemInfo(60, List.of(1.0), 100, 20, 0, 0, 0, 0, 5);
        return new MemberState(system, Map.of());
    }

    @Override
    public Resources resources(String member, Duration timeout) {
        asked("resources");
        asked("resources " + member);
        if (recorded.containsKey("resources")) {
            return Json.mapper().treeToValue(recorded.get("resources"), Resources.class);
        }
        return new Resources(
                new Resources.Cpu("x86_64", 4),
                new Resources.Memory(30, 100),
                new Resources.Load(2.0, 0, 0, processes));
    }

    @Override
    public Usage poolUsage(String member, String pool, Duration timeout) {
        return new Usage(1, 10);
    }

    @Override
    public Optional<String> leaderNamedBy(ClusterMember member, String expected, Duration timeout) {
        return Optional.of(leaders.getOrDefault(member.serverName(), expected));
    }

    @Override
    public void ping(String member, Duration timeout) {
        asked("ping " + member);
    }

    @Override
    public String endpoint() {
        return "https://m1:8443";
    }

    @Override
    public Subscription listen(Listener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    private void asked(String what) {
        reads.computeIfAbsent(what, none -> new AtomicInteger()).incrementAndGet();
        if (hanging.contains(what)) {
            hang();
        }
        var trouble = broken.get(what);
        if (trouble != null) {
            throw new TroubleException(trouble, new IllegalStateException(what));
        }
    }

    private void hang() {
        try {
            released.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TroubleException(new Trouble.NoAnswer("interrupted"), interrupted);
        }
    }
}
