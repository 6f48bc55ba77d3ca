package dev.pileus.model.instances.mover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.client.ServerApi;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.RealCluster;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs requests against a real cluster as `pileus apply` does, and reads what a move must keep.
final class MoveTrial implements AutoCloseable {
    static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    /// The keys that a server rewrites at every start.
    private static final Pattern OF_START =
            Pattern.compile("volatile\\.(.*\\.host_name|idmap\\.current|last_state\\.ready)");

    private final RealCluster cluster;
    private final ServerClient server;

    MoveTrial(RealCluster cluster) {
        this.cluster = cluster;
        server = Peers.overSocket(cluster, "m1");
    }

    ServerApi server() {
        return server;
    }

    void createPool(String name, String driver, String... keys) {
        for (var member : cluster.members()) {
            var words = Stream.of("storage", "create", name, driver, "--target", member.name());
            cluster.client(Stream.concat(words, Stream.of(keys)).toArray(String[]::new));
        }
        cluster.client("storage", "create", name, driver);
    }

    ClusterImage image() {
        try {
            return FreshImage.read(
                    server,
                    EnumSet.allOf(UnreadPart.Part.class),
                    Duration.ofSeconds(15),
                    InstantSource.system());
        } catch (InterruptedException cancelled) {
            throw new IllegalStateException(cancelled);
        }
    }

    PlannedChange plan(PlanRequest request) {
        var plan = Planner.plan(request, PlanFacts.of(image(), ""));
        assertThat(plan.obstacles().stream().map(remark -> ENGLISH.text(remark.sentences())))
                .isEmpty();
        return plan;
    }

    static Outcome run(ServerApi server, PlannedChange plan) {
        return run(server, plan, () -> false);
    }

    static Outcome run(ServerApi server, PlannedChange plan, BooleanSupplier cancelled) {
        var user =
                new PlannedChange.Progress() {
                    @Override
                    public void tell(Phrase what, double share) {
                        // not shown
                    }

                    @Override
                    public void tell(Object row, PlanSheet.State state) {
                        // not shown
                    }

                    @Override
                    public boolean isStopped() {
                        return cancelled.getAsBoolean();
                    }
                };
        return new PlanRunner(server, () -> ConnectionMark.NONE).run(plan, Consent.to(plan), user);
    }

    Outcome run(PlanRequest request) {
        return run(server, plan(request));
    }

    /// Runs a request that must end as planned, and returns its remarks.
    String succeed(PlanRequest request) {
        var outcome = run(request);
        assertThat(outcome.isDone()).as(text(outcome)).isTrue();
        return text(outcome);
    }

    static String text(Outcome outcome) {
        return outcome.remarks().stream()
                .map(remark -> ENGLISH.text(remark.sentences()))
                .collect(Collectors.joining("\n"));
    }

    static PlanRequest evacuation(String member) {
        return new MemberRequest.Evacuate(member, EvacuationMode.AUTOMATIC);
    }

    static PlanRequest restore(String member) {
        return new MemberRequest.Restore(member, RestoreMode.EVERYTHING, "");
    }

    static PlanRequest move(String instance, String member) {
        return new InstanceRequest.Move(List.of(new InstanceKey("default", instance)), member);
    }

    Instance instance(String name) {
        return server.instances().get("default", name).value();
    }

    /// Describes an instance's settings, and its snapshots with their dates.
    List<String> definition(String name) {
        var instance = instance(name);
        var config = new TreeMap<>(instance.config());
        config.keySet().removeIf(key -> OF_START.matcher(key).matches());
        var lines = new ArrayList<String>();
        config.forEach((key, value) -> lines.add(key + "=" + value));
        lines.add(
                new TreeMap<>(instance.devices())
                        + " "
                        + instance.profiles()
                        + " "
                        + instance.description());
        for (var snapshot : server.instances().snapshots("default", name)) {
            lines.add(
                    "%s %d %d"
                            .formatted(
                                    snapshot.name(),
                                    snapshot.createdAt().getEpochSecond(),
                                    Math.max(0, snapshot.expiresAt().getEpochSecond())));
        }
        return lines;
    }

    /// Describes each custom volume of a pool with its member, its keys and its snapshots.
    List<String> volumes(String pool) {
        var lines = new ArrayList<String>();
        for (var volume : server.volumes().list("default", pool)) {
            var config = new TreeMap<>(volume.config());
            config.remove("volatile.uuid");
            lines.add(
                    "%s@%s %s %s %s"
                            .formatted(
                                    volume.name(),
                                    volume.location(),
                                    volume.description(),
                                    config,
                                    server.volumes().snapshots(pool, volume)));
        }
        return lines;
    }

    List<String> names() {
        return server.instances().list().stream().map(Instance::name).toList();
    }

    @Override
    public void close() {
        server.close();
    }
}
