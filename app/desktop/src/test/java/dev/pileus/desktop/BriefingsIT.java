package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javafx.scene.control.ScrollPane;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Reads the plans of the core jobs on a real cluster, and the verdict and the result of an
/// evacuation with outages.
@ExtendWith(Desktop.class)
class BriefingsIT {
    private static final Entity MEMBER = new Entity.Member("m1");

    @TempDir private Path settings;

    @Test
    @RealIncus
    void theWorstEffectComesFirst() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(3).inNamespaces())) {
            launchTen(cluster);
            StockHome.trustedBy(cluster, Files.createDirectory(settings.resolve("colleague")));
            try (var window =
                    LiveConsole.on(cluster, settings, image -> image.instances().size() == 10)) {
                var shell = window.console().shell();
                Desktop.act(() -> shell.activityOpen().set(false));
                window.clickCard("m1");
                window.awaitSaid("Only with an outage.");
                window.awaitSaid("192.0.2.10:80 stops answering");

                window.photograph("briefing-verdict");
                assertRemedyOfVerdict(cluster, window);
                Desktop.act(() -> shell.selection().clear());

                Desktop.act(() -> shell.detailsOpen().set(false));
                window.resize(1280, 720);
                assertOtherCoreJobs(window);
                window.act("member.evacuate", MEMBER);
                assertShortPlan(window);

                client(cluster, "exec app1 -- busybox rm /sbin/init");
                var init =
                        Files.writeString(settings.resolve("init"), "#!/bin/sh\nsleep 1\nexit 1\n");
                client(cluster, "file push --mode=0755 " + init + " app1/sbin/init");
                window.click("#plan-run");
                assertFailedInstance(window);

                window.act("member.restore", MEMBER);
                assertReview(
                        window,
                        "restore",
                        "it moves as an archive if it has hard links or ACLs",
                        "#plan-cancel");
            }
        }
    }

    private static void assertRemedyOfVerdict(RealCluster cluster, LiveConsole window) {
        client(cluster, "config set app8 cluster.evacuate=stop");
        window.awaitSaid("Move app8 first…");
        window.click("#verdict-remedy");
        window.awaitSaid("app8 restarts");
        window.photograph("briefing-remedy");
        window.click("#plan-cancel");
        client(cluster, "config unset app8 cluster.evacuate");
        await("the remedy is withdrawn").until(() -> !window.says("Move app8 first…"));
    }

    private static void assertOtherCoreJobs(LiveConsole window) {
        define(window, DefinitionRequest.Kind.POOL, "", "dir");
        assertReview(window, "pool", "second", "#plan-cancel");
        define(window, DefinitionRequest.Kind.NETWORK, "default", "bridge");
        assertReview(window, "network", "second", "#plan-cancel");
        window.run("cluster.certificate");
        window.click("#wizard-next");
        assertReview(window, "certificate", "may be cut off", "#wizard-cancel");
        window.run("member.add");
        window.click("#join-by-token");
        window.type("#join-name", "m4");
        window.click("#wizard-next");
        window.click("#wizard-next");
        assertReview(window, "join", "m4 may join until", "#wizard-cancel");
    }

    private static void define(
            LiveConsole window, DefinitionRequest.Kind kind, String project, String type) {
        var wanted =
                new DefinitionRequest(
                        kind, project, "second", type, "", Map.of(), Map.of(), false, List.of());
        Desktop.act(() ->
                window.console().shell().actions().propose(new DefinitionChange.Define(wanted)));
    }

    private static void assertReview(LiveConsole window, String job, String text, String cancel) {
        window.awaitSaid(text);
        window.photographInAllLooks("briefing-" + job);
        assertThat(window.dialogFits()).as(job).isTrue();
        window.click(cancel);
    }

    private static void assertShortPlan(LiveConsole window) {
        window.awaitSaid("1 instance and 1 port go down until the restore.");
        assertThat(window.saidIn("#plan-effects"))
                .containsSubsequence("db stays stopped", "192.0.2.10:80 stops answering");
        var text = String.join(" ", window.saidIn("#plan-effects"));
        assertThat(text.strip().split("\\s+")).as(text).hasSizeLessThanOrEqualTo(90);
        for (var language : List.of(Language.JAPANESE, Language.ENGLISH)) {
            Desktop.act(() -> window.console().shell().speak(language));
            Desktop.photograph(window.scene(), "briefing-plan-" + language.code());
            assertThat(window.dialogFits()).isTrue();
            await("all effects are in sight").until(() -> FxThread.ask(() -> hidden(window) < 1));
        }
        window.click("#effect-why");
        assertThat(window.shows(".grounds")).isTrue();
        window.click("#plan-unfold");
        assertThat(window.says("incus cluster evacuate m1")).isTrue();
        Desktop.photograph(window.scene(), "briefing-plan-unfolded");
        window.click("#plan-unfold");
    }

    private static double hidden(LiveConsole window) {
        var scroll = (ScrollPane) window.node("#plan-dialog .dialog-scroll");
        var effects = window.node("#plan-effects");
        return effects.localToScene(effects.getLayoutBounds()).getMaxY()
                - scroll.localToScene(scroll.getLayoutBounds()).getMaxY();
    }

    private static void assertFailedInstance(LiveConsole window) {
        window.awaitNotice("app1 is stopped, though it should run.");
        window.resize(1440, 900);
        window.awaitSaid("stopped by itself at");
        Desktop.photograph(window.scene(), "briefing-map");
        window.openDetails();
        window.awaitSaid("1 instance is down.");
        window.photographInAllLooks("briefing-result");
        window.click("#effect-log");
        assertThat(FxThread.ask(() -> window.console().shell().views().page().getValue()))
                .isPresent();
    }

    /// Launches ten instances on a bridge: one has a forward, and one a local volume that stays,
    /// since a profile attaches it.
    private static void launchTen(RealCluster cluster) {
        cluster.members()
                .forEach(member -> client(cluster, "network create br0 --target " + member.name()));
        client(cluster, "network create br0 ipv4.address=10.77.0.1/24 ipv6.address=none");
        client(cluster, "profile device add default eth0 nic network=br0 name=eth0");
        client(cluster, "profile set default limits.memory=64MiB");
        var names = new ArrayList<>(List.of("web", "db"));
        IntStream.rangeClosed(1, 8).forEach(number -> names.add("app" + number));
        for (var name : names) {
            cluster.launch(
                    name, "m1", "-d", "eth0,ipv4.address=10.77.0." + (10 + names.indexOf(name)));
        }
        client(cluster, "network forward create br0 192.0.2.10 --target m1");
        client(cluster, "network forward port add br0 192.0.2.10 tcp 80 10.77.0.10 --target m1");
        client(cluster, "storage volume create default data --target m1");
        client(cluster, "profile create data");
        client(cluster, "profile device add data data disk pool=default source=data path=/data");
        client(cluster, "profile add db data");
    }

    private static void client(RealCluster cluster, String words) {
        cluster.client(words.split(" ", -1));
    }
}
