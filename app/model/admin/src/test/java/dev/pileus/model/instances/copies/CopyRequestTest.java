package dev.pileus.model.instances.copies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.Json;
import dev.pileus.api.Profile;
import dev.pileus.api.StatusCode;
import dev.pileus.client.ServerCalls.Permission;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.SampleImages;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ObjectNode;

public class CopyRequestTest {
    private static final InstanceKey WEB = new InstanceKey("default", "web");
    private static final Guest RUNNING = Guest.running("web");
    private static final MoveLosses NOTHING = new MoveLosses(List.of());
    private static final CopyRequest PUBLISH = publish("", "base");
    private static final CopyRequest TO_POOL =
            new CopyRequest.ToPool(WEB, new PoolMove("local", NOTHING));
    private static final CopyRequest TO_PROJECT =
            new CopyRequest.ToProject(WEB, new ProjectMove("shop", NOTHING));
    private static final String DEFINITIONS =
            """
            {"networks": [], "holders": {}, "profiles": [],
             "pools": [{"name": "default", "driver": "ceph", "status": "Created"},
                       {"name": "local", "driver": "dir", "status": "Created"}],
             "projects": [{"name": "default"}, {"name": "shop", "config": {"limits.cpu": "4",
               "features.profiles": "true", "features.storage.volumes": "true"}}],
             "images": [
               {"fingerprint": "a1", "project": "default", "type": "container",
                "architecture": "x86_64", "aliases": [{"name": "debian"}]}]}
            """;

    static Stream<Arguments> obstacles() {
        return Stream.of(
                Arguments.of(PUBLISH, scene(RUNNING.passing()), "ephemeral"),
                Arguments.of(
                        PUBLISH, scene(RUNNING.status(StatusCode.FROZEN)), "running or stopped"),
                Arguments.of(PUBLISH, scene(RUNNING.on("m2")).silent("m2"), "m2 does not answer"),
                Arguments.of(PUBLISH, scene(Guest.running("db")), "web"),
                Arguments.of(publish("", "debian"), scene(RUNNING), "already in use"),
                Arguments.of(publish("", "a:b"), scene(RUNNING), "letters"),
                Arguments.of(rebuild("debian", "s1"), scene(RUNNING), "Delete them first: s1"),
                Arguments.of(rebuild("nope"), scene(RUNNING), "no such image"),
                Arguments.of(rebuild("debian"), scene(RUNNING.vm()), "virtual machines"),
                Arguments.of(rebuild("debian"), scene(RUNNING.architecture("aarch64")), "aarch64"),
                Arguments.of(
                        rebuild("debian"),
                        scene(RUNNING.with("security.protection.delete", "yes")),
                        "protected"),
                Arguments.of(TO_POOL, scene(RUNNING).status("Evacuated", "m1"), "maintenance"),
                Arguments.of(
                        TO_POOL,
                        scene(RUNNING.device("data", "type=disk", "dependent=true")),
                        "dependent volumes: data"),
                Arguments.of(
                        TO_POOL,
                        scene(RUNNING.device("root", "type=disk", "path=/", "pool=local")),
                        "already"),
                Arguments.of(TO_PROJECT, scene(RUNNING).add(RUNNING.in("shop")), "already in use"),
                Arguments.of(
                        TO_PROJECT,
                        scene(RUNNING.device("data", "type=disk", "pool=local", "source=v")),
                        "Detach them first: data"),
                Arguments.of(
                        new CopyRequest.ToProject(
                                WEB, new ProjectMove("shop", new MoveLosses(List.of("b1")))),
                        scene(RUNNING).extension("container_backup"),
                        "Delete them first: b1"),
                Arguments.of(copy("web"), scene(RUNNING), "already in use"));
    }

    @ParameterizedTest
    @MethodSource("obstacles")
    void refuses(CopyRequest request, Scene scene, String reason) {
        assertThat(LiveRequests.said(plan(request, scene).obstacles())).contains(reason);
    }

    static Stream<Arguments> cautions() {
        return Stream.of(
                Arguments.of(PUBLISH, scene(RUNNING), "web will be shut down"),
                Arguments.of(
                        PUBLISH,
                        scene(RUNNING.device("srv", "type=disk", "source=/srv")),
                        "part of the image: srv"),
                Arguments.of(rebuild("debian"), scene(RUNNING), "root disk of web will be lost"),
                Arguments.of(TO_POOL, scene(RUNNING), "local is not shared"),
                Arguments.of(TO_POOL, scene(RUNNING).uses("m1", 1, 990), "little free space"),
                Arguments.of(TO_PROJECT, scene(RUNNING), "limits.cpu"),
                Arguments.of(TO_PROJECT, scene(RUNNING.device("eth0", "type=nic")), "lack: eth0."),
                Arguments.of(
                        copy("old"), scene(RUNNING), "original can still start: http (listen="));
    }

    @ParameterizedTest
    @MethodSource("cautions")
    void warns(CopyRequest request, Scene scene, String caution) {
        var plan = plan(request, scene);
        assertThat(plan.obstacles()).isEmpty();
        assertThat(LiveRequests.said(plan.cautions())).contains(caution);
        assertThat(plan.isDestructive()).isEqualTo(request instanceof CopyRequest.Rebuild);
    }

    @Test
    void stopsAndStartsOnlyARunningInstance() {
        assertThat(commands(TO_PROJECT, RUNNING))
                .containsExactly(
                        "incus stop web",
                        "incus move web web --target-project shop",
                        "incus start web --project shop");
        assertThat(commands(rebuild("debian"), Guest.stopped("web")))
                .containsExactly("incus rebuild debian web");
        assertThat(commands(publish("s1", "base"), RUNNING.passing()))
                .containsExactly("incus publish web/s1 --alias base");
    }

    @Test
    void aMoveNeedsRightsInTheTargetProject() {
        var operator =
                IdentityView.granting(
                        Set.of(new Permission("project", "/1.0/projects/default", "operator")));
        var image = image(scene(RUNNING)).withObservation(operator);
        assertThat(List.of(PUBLISH, TO_POOL, rebuild("debian"), copy("old")))
                .allMatch(request ->
                        Planner.plan(request, PlanFacts.of(image, "")).obstacles().isEmpty());
        assertThat(LiveRequests.said(Planner.plan(TO_PROJECT, PlanFacts.of(image, "")).obstacles()))
                .contains("can_create_instances", "shop");
    }

    /// Returns a request of each kind, for [#sampleImage].
    public static List<PlanRequest> samples() {
        return List.of(PUBLISH, TO_POOL, TO_PROJECT, rebuild("debian"), copy("old"));
    }

    public static ClusterImage sampleImage() {
        return image(scene(RUNNING));
    }

    @Test
    void warnsOfStatefulMigrationOnlyIfAProfileHasSetIt() {
        assertThat(cautionsOfStatefulMove(Map.of())).doesNotContain("migration.stateful");
        assertThat(cautionsOfStatefulMove(Map.of("migration.stateful", "true")))
                .contains("migration.stateful");
    }

    private static String cautionsOfStatefulMove(Map<String, String> profileKeys) {
        var definitions = Json.mapper().readValue(DEFINITIONS, ObjectNode.class);
        var profiles =
                List.of(
                        new Profile("default", "", profileKeys, Map.of(), List.of(), "default"),
                        new Profile("default", "", Map.of(), Map.of(), List.of(), "shop"));
        definitions.set("profiles", Json.mapper().valueToTree(profiles));
        ObjectNode inheriting =
                Json.mapper().valueToTree(RUNNING.with("migration.stateful", "true").instance());
        inheriting.putObject("config");
        inheriting.putArray("profiles").add("default");
        var base = scene(RUNNING).image();
        var image =
                new ClusterImage(
                        base.takenAt(),
                        base.link(),
                        base.server(),
                        base.cluster(),
                        base.members(),
                        base.groups(),
                        List.of(Json.mapper().treeToValue(inheriting, Instance.class)),
                        base.operations(),
                        base.warnings(),
                        base.certificates(),
                        base.unread(),
                        Json.mapper().treeToValue(definitions, ClusterDefinitions.class),
                        Set.of(),
                        base.observations());
        return LiveRequests.said(Planner.plan(TO_PROJECT, PlanFacts.of(image, "")).cautions());
    }

    private static Stream<String> commands(CopyRequest request, Guest guest) {
        return plan(request, scene(guest)).sheet(PlanCase.ENGLISH).commands().lines();
    }

    private static CopyRequest publish(String snapshot, String alias) {
        return new CopyRequest.Publish(WEB, new ImagePublication(snapshot, alias, ""));
    }

    private static CopyRequest rebuild(String image, String... snapshots) {
        return new CopyRequest.Rebuild(WEB, InstanceSource.image(image), List.of(snapshots));
    }

    private static CopyRequest copy(String name) {
        var devices = Map.of("http", Map.of("type", "proxy", "listen", "tcp:0.0.0.0:80"));
        return new CopyRequest.FromSnapshot(WEB, new SnapshotCopy("s1", name, "m1", devices), true);
    }

    private static Scene scene(Guest guest) {
        return SampleImages.incus()
                .extension("instances_rebuild", "instance_pool_move", "instance_project_move")
                .add(guest);
    }

    private static ClusterImage image(Scene scene) {
        return SampleImages.with(
                scene.image(),
                List.of(),
                Json.mapper().readValue(DEFINITIONS, ClusterDefinitions.class));
    }

    private static PlannedChange plan(CopyRequest request, Scene scene) {
        var plan = Planner.plan(request, PlanFacts.of(image(scene), ""));
        PlanCase.assertTranslated(plan);
        assertThat(Planner.plan(request, PlanFacts.of(image(scene), ""))).isEqualTo(plan);
        return plan;
    }
}
