package dev.pileus.model.members;

import static dev.pileus.model.change.PlanCase.planning;
import static dev.pileus.model.change.SampleImages.incus;
import static dev.pileus.model.change.SampleImages.lxd;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Project;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.SampleImages;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Scene;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class GroupRequestTest {
    private static ClusterImage gpu(Scene scene, Project... projects) {
        return SampleImages.grouped(
                scene.groups("m1", "default", "gpu").groups("m2", "gpu"), projects);
    }

    static Stream<PlanCase> plans() {
        return Stream.of(
                planning(new GroupRequest.Create("edge", "", List.of("m3")), gpu(incus()))
                        .steps("edge | Create")
                        .commands(
                                "incus cluster group create edge",
                                "incus cluster group add m3 edge")
                        .result("Created the group “edge”."),
                planning(new GroupRequest.Create("edge", "", List.of("m1")), gpu(lxd()))
                        .steps("edge | Create")
                        .commands(
                                "lxc cluster group create edge",
                                "lxc cluster group assign m1 default,gpu,edge")
                        .result("Created the group “edge”."),
                planning(
                                new GroupRequest.Edit(
                                        "gpu",
                                        "fast",
                                        Optional.empty(),
                                        List.of("m3"),
                                        List.of("m1")),
                                gpu(incus()))
                        .steps("fast | Apply")
                        .commands(
                                "incus cluster group rename gpu fast",
                                "incus cluster group add m3 fast",
                                "incus cluster group remove m1 fast")
                        .result("Changed the group “fast”: name gpu → fast · members + m3 − m1."),
                planning(new GroupRequest.Delete("gpu"), gpu(incus()))
                        .steps("gpu | Delete | m2: will move to the group “default”")
                        .commands(
                                "incus cluster group remove m1 gpu",
                                "incus cluster group assign m2 default",
                                "incus cluster group delete gpu")
                        .result("The group “gpu” is deleted; its members stay."),
                planning(
                                new GroupRequest.Delete("edge"),
                                gpu(
                                        incus(),
                                        new Project(
                                                "shop",
                                                "",
                                                Map.of("restricted.cluster.groups", "gpu, edge"),
                                                List.of())))
                        .steps("edge | Delete")
                        .commands("incus cluster group delete edge")
                        .destructive()
                        .cautions("The project shop is restricted to it.")
                        .result("The group “edge” is deleted; its members stay."));
    }

    @ParameterizedTest
    @MethodSource("plans")
    void showsWhatWillHappen(PlanCase row) {
        row.check();
    }

    @Test
    void anEditNamesOnlyWhatDiffers() {
        var before = new ClusterGroup("gpu", "old", List.of("m1", "m2"), Map.of(), List.of());
        var after = new ClusterGroup("gpu", "old", List.of("m2", "m3"), Map.of(), List.of());

        assertThat(GroupRequest.Edit.between(before, after))
                .isEqualTo(
                        new GroupRequest.Edit(
                                "gpu", "gpu", Optional.empty(), List.of("m3"), List.of("m1")));
    }

    @Test
    void theUndoOfADeletionReturnsEachMemberToItsGroups() {
        var image = gpu(incus());
        var deletion = new GroupRequest.Delete("gpu").draft(PlanFacts.of(image, ""));
        var undo = deletion.followUp().orElseThrow().change().apply(image);

        assertThat(undo.sheet(PlanCase.ENGLISH).commands().lines())
                .containsExactly(
                        "incus cluster group create gpu",
                        "incus cluster group add m1 gpu",
                        "incus cluster group assign m2 gpu");
    }
}
