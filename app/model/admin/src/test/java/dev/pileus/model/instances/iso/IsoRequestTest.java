package dev.pileus.model.instances.iso;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.Json;
import dev.pileus.api.NewInstance;
import dev.pileus.api.StoragePool;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.SampleImages;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.instances.InstanceRequest;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

public class IsoRequestTest {
    private static final Entity.Volume DEBIAN =
            new Entity.Volume("local", "default", "debian", "m2");
    private static final IsoRequest UPLOAD =
            new IsoRequest.Upload(DEBIAN, Path.of("/iso/debian 13.iso"));
    private static final IsoRequest EJECT =
            new IsoRequest.Eject(new InstanceKey("default", "vm"), "cd");

    @Test
    void uploadsToTheMemberOfALocalPool() {
        var plan = plan(UPLOAD, scene());

        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.sheet(PlanCase.ENGLISH).commands())
                .isEqualTo(
                        "incus storage volume import local '/iso/debian 13.iso' debian --type iso --target m2");
    }

    @Test
    void refusesAnUploadThatCannotArrive() {
        assertThat(obstacles(UPLOAD, SampleImages.lxd())).contains("custom_volume_iso");
        assertThat(obstacles(UPLOAD, scene().silent("m2"))).contains("m2");
        assertThat(obstacles(upload("files", "debian"), scene())).contains("block volumes");
        assertThat(obstacles(upload("remote", "a/b"), scene())).contains("letters");
        assertThat(obstacles(upload("remote", "debian"), scene().silent("m2"))).isEmpty();
    }

    @Test
    void proposesANameThatServersAccept() {
        assertThat(IsoUploadPlan.nameFor("C:\\iso\\Win11 24H2 (1).ISO")).isEqualTo("Win11-24H2-1");
        assertThat(IsoUploadPlan.nameFor("/iso/debian-13.1.iso")).isEqualTo("debian-13.1");
        assertThat(IsoUploadPlan.nameFor("a".repeat(80))).hasSize(63);
    }

    @Test
    void warnsBeforeEjectingOnlyFromARunningMachine() {
        assertThat(plan(EJECT, scene().add(withIso(Guest.running("vm")))).cautions()).hasSize(1);
        assertThat(plan(EJECT, scene().add(withIso(Guest.stopped("vm")))).cautions()).isEmpty();
    }

    @Test
    void ejectsTheIsoAndKeepsTheDataDisk() throws Exception {
        var machine =
                """
                {"name": "vm", "project": "default", "location": "m2", "profiles": ["default"],
                 "config": {"limits.cpu": "2"}, "devices": %1$s, "expanded_devices": %1$s}
                """
                        .formatted(
                                """
                                {"cd": {"type": "disk", "pool": "local", "source": "debian"},
                                 "data": {"type": "disk", "pool": "local", "source": "records"}}
                                """);
        var volumes =
                """
                [{"name": "debian", "type": "custom", "content_type": "iso", "location": "m2"}]
                """;
        var plan = (StepPlan) plan(EJECT, scene().add(withIso(Guest.stopped("vm"))));
        try (var script =
                        Script.start()
                                .answers("/1.0/instances/vm", machine)
                                .answers("/1.0/storage-pools/local/volumes/custom", volumes);
                var client = script.client()) {
            plan.steps().getFirst().task().run(StepContext.detached(client));

            assertThat(script.requests())
                    .filteredOn(request -> !request.startsWith("GET"))
                    .singleElement()
                    .asString()
                    .startsWith("PUT")
                    .contains("records", "limits.cpu", "[\"default\"]")
                    .doesNotContain("debian");
        }
    }

    @Test
    void refusesToEjectWhatItCannotRemove() {
        assertThat(obstacles(EJECT, scene().add(withIso(Guest.running("vm")))))
                .contains("comes from a profile");
        assertThat(obstacles(EJECT, scene().add(Guest.running("vm").vm()))).contains("no ISO");
        assertThat(obstacles(EJECT, scene().add(withIso(Guest.running("vm"))).silent("m2")))
                .contains("m2 does not answer");
    }

    @Test
    void theCommandAddsTheDriveBeforeTheStartAndKeepsTheRootPool() {
        var machine =
                new NewInstance(
                        "vm",
                        Instance.VIRTUAL_MACHINE,
                        "",
                        InstanceSource.NONE,
                        Map.of(),
                        Map.of("cd", IsoVolumes.bootDevice(DEBIAN)),
                        null,
                        false,
                        false,
                        "",
                        false);
        var plan = plan(new InstanceRequest.Create("default", machine, "m2", true), scene());

        assertThat(plan.sheet(PlanCase.ENGLISH).commands().split(" && "))
                .containsExactly(
                        "incus init vm --empty --vm --target m2",
                        "incus config device add vm cd disk boot.priority=10 pool=local source=debian",
                        "incus start vm");
    }

    /// Returns an upload, for [#sampleImage].
    public static PlanRequest sample() {
        return UPLOAD;
    }

    public static ClusterImage sampleImage() {
        return image(scene());
    }

    private static IsoRequest upload(String pool, String name) {
        return new IsoRequest.Upload(new Entity.Volume(pool, "default", name, ""), Path.of("a"));
    }

    private static Guest withIso(Guest guest) {
        return guest.vm().on("m2").device("cd", "type=disk", "pool=local", "source=debian");
    }

    private static Scene scene() {
        return SampleImages.incus().extension("custom_volume_iso");
    }

    private static ClusterImage image(Scene scene) {
        var pools =
                """
                [{"name": "local", "driver": "dir", "status": "Created"},
                 {"name": "remote", "driver": "ceph", "status": "Created"},
                 {"name": "files", "driver": "cephfs", "status": "Created"}]
                """;
        return SampleImages.withPools(scene, Json.mapper().readValue(pools, StoragePool[].class));
    }

    private static String obstacles(PlanRequest request, Scene scene) {
        return LiveRequests.said(plan(request, scene).obstacles());
    }

    private static PlannedChange plan(PlanRequest request, Scene scene) {
        var plan = Planner.plan(request, PlanFacts.of(image(scene), ""));
        PlanCase.assertTranslated(plan);
        return plan;
    }
}
