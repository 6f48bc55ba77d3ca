package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Warning;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The window shows what instances use and what members run on, and changes their warnings.
@RealIncus
@RealIncus6
@RealLxd
@RealPileus
@RealContainers
@ExtendWith(Desktop.class)
class FiguresIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir private Path settings;

    @Test
    void showsFiguresOnIncus(IncusCluster incus) throws Exception {
        raiseWarning(incus, "/internal/debug/warnings");
        showsFigures(
                incus, "of a test", Files.exists(Path.of("/sys/fs/cgroup/cgroup.controllers")));
    }

    @Test
    void showsFiguresOnIncus6(Incus6Cluster incus) throws Exception {
        raiseWarning(incus, "/internal/debug/warnings");
        showsFigures(incus, "of a test", true);
    }

    @Test
    void showsFiguresOnLxd(LxdCluster lxd) throws Exception {
        raiseWarning(lxd, "/internal/testing/warnings");
        showsFigures(lxd, "of a test", true);
    }

    @Test
    void showsFiguresOnPileus(PileusCluster pileus) throws Exception {
        pileus.client("config", "set", "core.bgp_routerid=192.0.2.1");
        showsFigures(pileus, "core.bgp_routerid", true);
        pileus.client("config", "unset", "core.bgp_routerid");
    }

    private static void raiseWarning(RealCluster cluster, String route) {
        cluster.client(
                "query",
                "-X",
                "POST",
                "-d",
                "{\"type_code\": 0, \"message\": \"of a test\"}",
                route);
    }

    /// @param warned a text in the message of a warning that the cluster has
    /// @param measures false for Incus 7.0 on control groups v1, where it reports no CPU or memory
    private void showsFigures(RealCluster cluster, String warned, boolean measures)
            throws Exception {
        cluster.launch("web", "m2");
        cluster.client("exec", "web", "--", "sh", "-c", "busybox ip link add eth9 type bridge");
        try (var window =
                LiveConsole.on(cluster, settings, image -> !image.instances().isEmpty())) {
            var product = window.image().server().product().name().toLowerCase(Locale.ROOT);
            window.click("#nav-instances");
            Desktop.act(() ->
                    window.console()
                            .shell()
                            .selection()
                            .select(new Entity.Instance("default", "web")));
            window.openTab("usage");
            window.showColumns("#table-instances", "cpu", "memory", "network");
            if (measures) {
                awaitText(window, "#table-instances", ".table-cell.column-cpu", "\\d+%");
                awaitText(
                        window, "#table-instances", ".table-cell.column-memory", "[\\d.,]+ [KM]iB");
                awaitText(window, "#usage-cpu", ".usage-value", "\\d+%");
            } else {
                awaitText(window, "#usage-cpu", ".label", "The server does not report.*");
            }
            awaitText(window, "#table-instances", ".table-cell.column-network", "[\\d.,]+ K?i?B/s");
            awaitText(window, "#usage-network", ".usage-value", "In .*/s");

            window.photograph("figures-instance-" + product);

            window.click("#nav-members");
            Desktop.act(() -> window.console().shell().selection().select(new Entity.Member("m2")));
            window.openTab("state");
            window.awaitSaid("\nThis is "); // the source of the memory figure
            window.showColumns("#table-members", "version", "hardware");
            var version = window.image().server().environment().serverVersion();
            awaitText(
                    window, "#table-members", ".table-cell.column-version", Pattern.quote(version));
            awaitText(window, "#table-members", ".table-cell.column-hardware", "\\d+ CPUs?, .*iB");
            awaitText(
                    window,
                    "#member-host",
                    ".label",
                    Pattern.quote(System.getProperty("os.version")));
            window.photograph("figures-member-" + product);
            window.openTab("usage");
            awaitText(window, "#usage-memory", ".usage-value", ".*iB of .*iB");
            window.photograph("figures-member-usage-" + product);

            changesAWarning(window, warned);
        }
    }

    private static void changesAWarning(LiveConsole window, String text) {
        Function<ClusterImage, Optional<Warning>> raised =
                image ->
                        image.warnings().stream()
                                .filter(one -> one.lastMessage().contains(text))
                                .findFirst();
        window.awaitImage("the warning", PATIENCE, image -> raised.apply(image).isPresent());
        var uuid = raised.apply(window.image()).orElseThrow().uuid();
        var warning = new Entity.Warning(uuid);
        window.click("#nav-health");
        window.click("#view-tab-warnings");

        window.act("warning.acknowledge", warning);
        window.awaitImage(
                "acknowledged",
                PATIENCE,
                image -> status(image, uuid).equals(List.of("acknowledged")));
        window.act("warning.delete", warning);
        window.awaitSaid("The cause may still be there.");
        window.click("#plan-run");
        window.awaitImage("deleted", PATIENCE, image -> status(image, uuid).isEmpty());
    }

    private static List<String> status(ClusterImage image, String uuid) {
        return image.warnings().stream()
                .filter(one -> one.uuid().equals(uuid))
                .map(Warning::status)
                .toList();
    }

    private static void awaitText(LiveConsole window, String within, String style, String pattern) {
        await(style + " in " + within)
                .atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(window.texts(within, style))
                                .anyMatch(text -> text != null && text.matches(pattern)));
    }
}
