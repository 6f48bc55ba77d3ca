package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.InstanceSource;
import dev.pileus.api.NewInstance;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.SampleImages;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.ImageChange;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.definitions.VolumeRequest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.forms.FieldEdit;
import dev.pileus.model.instances.forms.devices.DeviceRow;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// Gives the commands that plans show to the stock clients.
class ShownCommandsIT {
    @Nested
    @RealIncus
    class OnIncus {
        @Test
        void theyWork(IncusCluster cluster) {
            check(cluster, SampleImages::incus);
            // Incus 7 accepts no such alias; the error shows that it was read as a name
            assertThatThrownBy(() -> dashedNames(cluster, SampleImages::incus))
                    .hasMessageContaining("Invalid image alias name");
        }
    }

    @Nested
    @RealIncus6
    class OnIncus6 {
        @Test
        void theyWork(Incus6Cluster cluster) {
            check(cluster, SampleImages::incus);
            dashedNames(cluster, SampleImages::incus);
        }
    }

    @Nested
    @RealLxd
    class OnLxd {
        @Test
        void theyWork(LxdCluster cluster) {
            check(cluster, SampleImages::lxd);
            dashedNames(cluster, SampleImages::lxd);
        }
    }

    private static void check(RealCluster cluster, Supplier<Scene> scene) {
        groups(cluster, scene);
        var image = scene.get().image();
        var source = InstanceSource.image(RealCluster.IMAGE);
        type(
                cluster,
                image,
                new InstanceRequest.Create(
                        "default",
                        new NewInstance(
                                "web",
                                "",
                                "",
                                source,
                                Map.of(),
                                Map.of(),
                                List.of("default"),
                                false,
                                false,
                                "",
                                false),
                        "m1",
                        false));
        var data = new Entity.Volume("default", "default", "data", "m1");
        type(cluster, image, new VolumeRequest.Create(data, "", StorageVolume.FILESYSTEM));
        type(
                cluster,
                image,
                new VolumeRequest.Attach(data, new InstanceKey("default", "web"), "/mnt/x"));
        assertThat(cluster.client("config", "device", "get", "web", "data", "path").strip())
                .isEqualTo("/mnt/x");
        fields(cluster, image);
    }

    private static void fields(RealCluster cluster, ClusterImage image) {
        var note =
                new FieldChange(
                        SharedConfig.Field.ofKey("user.note"), Map.of(), Map.of("", "noted"));
        var web = new Entity.Instance("default", "web");
        Map.<String, Entity>of(
                        "config",
                        web,
                        "profile",
                        new Entity.Profile("default", "default"),
                        "project",
                        new Entity.Project("default"),
                        "storage",
                        new Entity.StoragePool("default"))
                .forEach((noun, subject) -> {
                    type(cluster, image, new FieldEdit(subject, List.of(note), List.of()));
                    assertThat(cluster.client(noun, "show", subject.name())).contains("noted");
                    type(
                            cluster,
                            image,
                            new FieldEdit(subject, List.of(note.reversed()), List.of()));
                    assertThat(cluster.client(noun, "show", subject.name()))
                            .doesNotContain("noted");
                });
        var added =
                new FieldChange(
                        DeviceRow.field("extra"),
                        Map.of(),
                        Map.of("type", "nic", "nictype", "p2p", "mtu", "1400"));
        var edited =
                new FieldChange(
                        added.field(),
                        added.after(),
                        Map.of("type", "nic", "nictype", "p2p", "name", "eth7"));
        type(cluster, image, new FieldEdit(web, List.of(added), List.of()));
        type(cluster, image, new FieldEdit(web, List.of(edited), List.of()));
        assertThat(cluster.client("config", "device", "show", "web"))
                .contains("eth7")
                .doesNotContain("1400");
        type(cluster, image, new FieldEdit(web, List.of(added.reversed()), List.of()));
        assertThat(cluster.client("config", "device", "list", "web")).doesNotContain("extra");
    }

    private static void dashedNames(RealCluster cluster, Supplier<Scene> scene) {
        var image = scene.get().image();
        var fingerprint = cluster.client("image", "list", "-c", "F", "-f", "csv").strip();
        var busybox = new Entity.Image("default", fingerprint);
        type(cluster, image, new ImageChange.AddAlias(busybox, "--force"));
        assertThat(cluster.client("image", "alias", "list")).contains("| --force ");
        type(cluster, image, new ImageChange.RemoveAlias(busybox, "--force"));
        assertThat(cluster.client("image", "alias", "list")).doesNotContain("--force");

        // flags go before the `--`
        var command =
                new StockCommands(image.server().product(), "")
                        .command("image alias create")
                        .arguments("-x", fingerprint)
                        .flag("--project", "default");
        type(cluster, command.line());
        assertThat(cluster.client("image", "alias", "list")).contains("| -x ");
        type(cluster, image, new ImageChange.RemoveAlias(busybox, "-x"));
    }

    private static void groups(RealCluster cluster, Supplier<Scene> scene) {
        type(cluster, scene.get().image(), new GroupRequest.Create("gpu", "", List.of("m1")));
        type(
                cluster,
                scene.get().image(),
                new MemberRequest.AddToGroup(List.of("m2"), "gpu", "default"));
        assertThat(cluster.clusterMember("m1").groups())
                .containsExactlyInAnyOrder("default", "gpu");
        assertThat(cluster.clusterMember("m2").groups()).containsExactly("gpu");

        type(
                cluster,
                SampleImages.grouped(
                        scene.get().groups("m1", "default", "gpu").groups("m2", "gpu")),
                new GroupRequest.Delete("gpu"));
        assertThat(cluster.clusterMembers())
                .allMatch(one -> one.groups().equals(List.of("default")));
    }

    private static void type(RealCluster cluster, ClusterImage image, PlanRequest request) {
        var volume = VolumeChange.fresh("default", "data", "", StorageVolume.FILESYSTEM).on("m1");
        Planner.plan(request, VolumeListing.facts(image, "default", List.of(volume)))
                .sheet(PlanCase.ENGLISH)
                .commands()
                .lines()
                .forEach(line -> type(cluster, line));
    }

    private static void type(RealCluster cluster, ClusterImage image, FieldEdit edit) {
        type(
                cluster,
                Planner.plan(edit, PlanFacts.of(image, "")).sheet(PlanCase.ENGLISH).commands());
    }

    /// Runs a line that needs no quoting.
    private static void type(RealCluster cluster, String line) {
        cluster.client(Stream.of(line.split(" ", -1)).skip(1).toArray(String[]::new));
    }
}
