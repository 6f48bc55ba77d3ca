package dev.pileus.model.instances.copies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceSource;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.definitions.images.LocalImages;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// Runs the requests through m1 on an instance of m2.
class CopyRequestIT {
    private static final InstanceKey WEB = new InstanceKey("default", "web");
    private static final InstanceKey OLD = new InstanceKey("default", "old");

    private static final MoveLosses NOTHING = new MoveLosses(List.of());

    @Nested
    @RealIncus
    class OnIncus {
        @Test
        void doWhatTheirPlansSay(IncusCluster cluster) throws Exception {
            check(cluster);
        }
    }

    @Nested
    @RealLxd
    class OnLxd {
        @Test
        void doWhatTheirPlansSay(LxdCluster cluster) throws Exception {
            check(cluster);
        }
    }

    @Nested
    @RealPileus
    class OnPileus {
        @Test
        void doWhatTheirPlansSay(PileusCluster cluster) throws Exception {
            check(cluster);
        }
    }

    private static void check(RealCluster cluster) throws Exception {
        cluster.members()
                .forEach(one ->
                        cluster.client("storage", "create", "fast", "dir", "--target", one.name()));
        cluster.client("storage", "create", "fast", "dir");
        cluster.client("project", "create", "shop", "-c", "features.images=false");
        cluster.client(
                "profile",
                "set",
                "default",
                "security.privileged=true",
                "user.shop=1",
                "--project",
                "shop");
        cluster.launch("web", "m2", "-c", "user.stage=before");
        write(cluster, "before");
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            StepContext.detached(console.client)
                    .finish(
                            console.client
                                    .instances()
                                    .snapshot(
                                            "default",
                                            "web",
                                            new InstanceSnapshot.NewSnapshot("s1", false, null)),
                            LiveRequests.TIMEOUT);
            write(cluster, "after");
            cluster.client("config", "set", "web", "user.stage=after");
            publish(cluster, console);
            copySnapshot(cluster, console);
            rebuild(cluster, console);
            moveToPool(cluster, console);
            moveToProject(cluster, console);
            marksOutliveMoves(console);
            typeCommands(cluster, console);
        }
    }

    private static void publish(RealCluster cluster, LiveRequests console) {
        var started = get(console, WEB).lastUsedAt();
        var ofSnapshot =
                plan(
                        console,
                        new CopyRequest.Publish(WEB, new ImagePublication("s1", "before", "")));
        var twice =
                plan(console, new CopyRequest.Publish(WEB, new ImagePublication("", "before", "")));
        console.run(ofSnapshot);
        assertThat(failure(console, twice)).contains("already in use");
        assertThat(get(console, WEB).lastUsedAt()).isEqualTo(started);

        console.run(
                plan(
                        console,
                        new CopyRequest.Publish(WEB, new ImagePublication("", "after", "Mine"))));
        assertThat(get(console, WEB).isRunning()).isTrue();
        assertThat(cluster.client("image", "show", "after"))
                .contains("description: Mine", "public: false");
        for (var alias : List.of("before", "after")) {
            cluster.client("init", alias, alias, "--target", "m2");
            assertThat(read(cluster, new InstanceKey("default", alias))).isEqualTo(alias);
        }
    }

    private static void copySnapshot(RealCluster cluster, LiveRequests console) {
        var devices =
                console.client.instances().snapshots("default", "web").getFirst().expandedDevices();
        Map.of(OLD, "m2", new InstanceKey("default", "far"), "m1")
                .forEach((key, member) -> {
                    console.run(
                            plan(
                                    console,
                                    new CopyRequest.FromSnapshot(
                                            WEB,
                                            new SnapshotCopy("s1", key.name(), member, devices),
                                            true)));
                    var copy = get(console, key);
                    assertThat(copy.isRunning()).isTrue();
                    assertThat(copy.location()).isEqualTo(member);
                    assertThat(copy.setting("user.stage")).isEqualTo("before");
                    assertThat(copy.setting("volatile.uuid"))
                            .isNotEqualTo(get(console, WEB).setting("volatile.uuid"));
                    assertThat(read(cluster, key)).isEqualTo("before");
                });
    }

    private static void rebuild(RealCluster cluster, LiveRequests console) {
        console.awaitImage(image ->
                new LocalImages(image.definitions(), "default").named("after").isPresent());
        var after = InstanceSource.image("after");
        var plan = plan(console, new CopyRequest.Rebuild(OLD, after, List.of()));
        if (!cluster.hasExtension("instances_rebuild")) {
            assertThat(failure(console, plan)).contains("instances_rebuild");
            return;
        }
        cluster.client("config", "set", "old", "security.protection.delete=true");
        assertThat(failure(console, plan)).contains("changed since");
        cluster.client("config", "unset", "old", "security.protection.delete");
        attachVolume(cluster);
        console.run(plan);
        assertThat(cluster.client("file", "pull", "old/data/mark", "-")).contains("kept");
        assertThat(read(cluster, OLD)).isEqualTo("after");
        assertThat(get(console, OLD).setting("user.stage")).isEqualTo("before");
        assertThat(get(console, OLD).isRunning()).isTrue();

        var withSnapshot = plan(console, new CopyRequest.Rebuild(WEB, after, List.of()));
        assertThat(console.attempt(withSnapshot).isDone())
                .isEqualTo(cluster instanceof PileusCluster);
        if (cluster instanceof IncusCluster) {
            cluster.client("snapshot", "create", "before");
            assertThatThrownBy(() -> cluster.client("rebuild", "after", "before"))
                    .hasMessageContaining("has snapshots");
        }
    }

    private static void moveToPool(RealCluster cluster, LiveRequests console) {
        backUp(cluster);
        assertThat(
                        failure(
                                console,
                                plan(
                                        console,
                                        new CopyRequest.ToPool(
                                                WEB, new PoolMove("fast", NOTHING)))))
                .contains("changed since");
        var plan =
                plan(
                        console,
                        new CopyRequest.ToPool(
                                WEB, new PoolMove("fast", MoveLosses.read(console.client, WEB))));
        assertThat(plan.isDestructive()).isNotEqualTo(cluster instanceof PileusCluster);
        console.run(plan);
        assertMoved(cluster, console, WEB);
    }

    private static void moveToProject(RealCluster cluster, LiveRequests console) {
        var move = new ProjectMove("shop", MoveLosses.read(console.client, WEB));
        var plan = plan(console, new CopyRequest.ToProject(WEB, move));
        assertThat(LiveRequests.said(plan.cautions())).contains("user.shop");

        cluster.client("init", RealCluster.IMAGE, "web", "--project", "shop", "-s", "default");
        assertThat(failure(console, plan)).contains("has been started again");
        assertThat(get(console, WEB).isRunning()).isTrue();
        cluster.client("delete", "web", "--project", "shop");

        console.run(plan);
        var moved = new InstanceKey("shop", "web");
        assertMoved(cluster, console, moved);
        assertThat(get(console, moved).setting("user.shop")).isEqualTo("1");
    }

    /// Looks between a move and the start, where a killed console would leave the instance.
    private static void marksOutliveMoves(LiveRequests console) {
        var far = new InstanceKey("default", "far");
        assertMarkedUntilStart(
                console, new CopyRequest.ToPool(far, new PoolMove("fast", NOTHING)), far);
        assertMarkedUntilStart(
                console,
                new CopyRequest.ToProject(far, new ProjectMove("shop", NOTHING)),
                new InstanceKey("shop", "far"));
    }

    private static void assertMarkedUntilStart(
            LiveRequests console, CopyRequest request, InstanceKey afterwards) {
        var steps = ((StepPlan) plan(console, request)).steps();
        steps.getFirst().task().run(StepContext.detached(console.client));
        var moved = get(console, afterwards);
        assertThat(PauseMark.of(moved).filter(mark -> mark.holds(moved))).isPresent();
        steps.getLast().task().run(StepContext.detached(console.client));
        assertThat(get(console, afterwards).config()).doesNotContainKey(PauseMark.KEY);
    }

    private static void attachVolume(RealCluster cluster) {
        cluster.client("storage", "volume", "create", "default", "data", "--target", "m2");
        var add =
                "config device add old data disk pool=default source=data path=/data"
                        + (cluster instanceof IncusCluster ? " dependent=true" : "");
        cluster.client(add.split(" ", -1));
        cluster.client("exec", "old", "--", "sh", "-c", "echo kept >/data/mark");
    }

    private static void typeCommands(RealCluster cluster, LiveRequests console) {
        var key = new InstanceKey("default", "after");
        console.type(
                cluster, new CopyRequest.Publish(key, new ImagePublication("", "typed", "Typed")));
        console.type(cluster, new CopyRequest.ToPool(key, new PoolMove("fast", NOTHING)));
        console.awaitImage(image ->
                image.instance(key)
                        .map(Instance::devices)
                        .equals(Optional.of(get(console, key).devices())));
        console.type(cluster, new CopyRequest.ToProject(key, new ProjectMove("shop", NOTHING)));
        assertThat(cluster.client("image", "show", "typed")).contains("description: Typed");
        assertThat(get(console, new InstanceKey("shop", "after")).devices().get("root"))
                .containsEntry("pool", "fast");
    }

    private static void assertMoved(RealCluster cluster, LiveRequests console, InstanceKey key) {
        var moved = get(console, key);
        assertThat(moved.isRunning()).isTrue();
        assertThat(moved.location()).isEqualTo("m2");
        assertThat(moved.expandedDevices().get("root")).containsEntry("pool", "fast");
        assertThat(read(cluster, key)).isEqualTo("after");
        assertThat(console.client.instances().snapshots(key.project(), key.name())).hasSize(1);
        assertThat(MoveLosses.read(console.client, key).backups())
                .hasSize(cluster instanceof PileusCluster ? 1 : 0);
    }

    private static void backUp(RealCluster cluster) {
        cluster.client(
                "query",
                "--wait",
                "-X",
                "POST",
                "-d",
                "{\"name\":\"b1\"}",
                "/1.0/instances/web/backups");
    }

    /// Plans once the cached state has caught up with the instance.
    private static PlannedChange plan(LiveRequests console, CopyRequest request) {
        var key = request.instance();
        var image =
                console.awaitImage(one ->
                        one.pending().isEmpty()
                                && one.instance(key)
                                        .filter(Instance::isRunning)
                                        .map(Instance::lastUsedAt)
                                        .equals(Optional.of(get(console, key).lastUsedAt())));
        return Planner.plan(request, PlanFacts.of(image, ""));
    }

    private static String failure(LiveRequests console, PlannedChange plan) {
        var outcome = console.attempt(plan);
        assertThat(outcome.isDone()).isFalse();
        return LiveRequests.said(outcome.remarks());
    }

    private static Instance get(LiveRequests console, InstanceKey key) {
        return console.client.instances().get(key.project(), key.name()).value();
    }

    private static void write(RealCluster cluster, String text) {
        cluster.client("exec", "web", "--", "sh", "-c", "echo " + text + " >/mark");
    }

    private static String read(RealCluster cluster, InstanceKey key) {
        return cluster.client("file", "pull", key.name() + "/mark", "-", "--project", key.project())
                .strip();
    }
}
