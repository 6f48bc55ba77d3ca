package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A plan that destroys something says what, and is not repeated where it has succeeded.
@RealIncus
@RealPileus
@RealContainers
@ExtendWith(Desktop.class)
class DestructivePlansIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path settings;

    @Test
    void sayWhatIsLostOnIncus(IncusCluster incus) throws Exception {
        sayWhatIsLost(incus);
    }

    @Test
    void sayWhatIsLostOnPileus(PileusCluster pileus) throws Exception {
        sayWhatIsLost(pileus);
    }

    private void sayWhatIsLost(RealCluster cluster) throws Exception {
        cluster.tidy();
        try (var window = open(cluster)) {
            stopsAnEphemeralInstance(cluster, window);
            deletesOneOfTwoVolumesOfOneName(cluster, window);
            deletesTheRestOfSeveralProfiles(cluster, window);
        }
    }

    private static void stopsAnEphemeralInstance(RealCluster cluster, LiveConsole window) {
        cluster.launch("brief", "m1", "--ephemeral");
        window.awaitImage(
                "brief",
                TIMEOUT,
                image -> image.instances().stream().anyMatch(Instance::isRunning));
        window.act("instance.stop", new Entity.Instance("default", "brief"));
        window.awaitSaid("Delete brief: ephemeral instances are deleted when they stop");
        assertThat(window.node("#plan-run").isDisabled()).isTrue();
        window.photograph("instance-stop-ephemeral");
        window.click("#plan-cancel");
        cluster.client("delete", "--force", "brief");
    }

    private static void deletesOneOfTwoVolumesOfOneName(RealCluster cluster, LiveConsole window) {
        for (var member : List.of("m1", "m2")) {
            cluster.client("storage", "volume", "create", "default", "twice", "--target", member);
        }
        Desktop.act(() ->
                window.console().shell().selection().select(new Entity.StoragePool("default")));
        window.openTab("volumes");
        var second = new Entity.Volume("default", "default", "twice", "m2");
        window.act("volume.revert", second);
        window.awaitNotice("No snapshots yet.");
        window.dismissNotices();

        window.click("#search");
        window.type("#search", "delete twice");
        window.awaitSaid("default · m2");
        window.type("#search", "");
        window.act("volume.delete", second);
        window.awaitSaid("The volume on default · m2.");
        window.click("#plan-run");
        window.awaitNotice("“twice” is deleted.");
        assertThat(cluster.client("storage", "volume", "list", "default", "-f", "csv", "-c", "nL"))
                .contains("twice,m1")
                .doesNotContain("twice,m2");
        cluster.client("storage", "volume", "delete", "default", "twice");
    }

    /// The console learns of a changed profile by an event, so the obstacle is put up without one.
    private static void deletesTheRestOfSeveralProfiles(RealCluster cluster, LiveConsole window) {
        var first = new Entity.Profile("default", "first");
        var second = new Entity.Profile("default", "second");
        cluster.client("profile", "create", first.name());
        cluster.client("profile", "create", second.name());
        awaitProfile(window, first, true);
        awaitProfile(window, second, true);
        window.dismissNotices();
        window.act("definition.delete", new Entity.Several(List.of(first, second)));
        window.awaitClickable("#plan-run");
        cluster.client(
                "admin",
                "sql",
                "global",
                "UPDATE profiles SET name = 'hidden' WHERE name = 'second'");
        window.click("#plan-run");
        window.awaitNotice("second was not deleted.");
        awaitProfile(window, first, false);

        cluster.client(
                "admin",
                "sql",
                "global",
                "UPDATE profiles SET name = 'second' WHERE name = 'hidden'");
        cluster.client("profile", "set", second.name(), "user.back=yes");
        awaitProfile(window, second, true);
        window.tryTheRestAgain();
        window.awaitNotice("second is deleted.");
    }

    private static void awaitProfile(LiveConsole window, Entity profile, boolean present) {
        window.awaitImage(
                profile.name(),
                TIMEOUT,
                image ->
                        image.definitions().profile(profile.project(), profile.name()).isPresent()
                                == present);
    }

    private LiveConsole open(RealCluster cluster) throws Exception {
        return LiveConsole.on(cluster, settings, image -> !image.definitions().pools().isEmpty());
    }
}
