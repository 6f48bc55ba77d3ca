package dev.pileus.desktop.views;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Warning;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Label;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

@ExtendWith(Desktop.class)
class WarningsIT {
    @TempDir private static Path settings;

    private final SampleConsole console = SampleConsole.usual(settings);

    @BeforeEach
    void openThroughHealth() {
        var health =
                new View(
                        View.Place.HEALTH,
                        MaterialDesignH.HEART_PULSE,
                        Phrase.of("health.view"),
                        new SimpleObjectProperty<>(CountBadge.of(0)),
                        (_, _) -> new Label());
        Desktop.act(() -> console.shell().views().add(health, new Lifetime()));
        show("low");
        console.click("#nav-health");
        console.click("#view-tab-warnings");
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void healthLeadsToThemAndWarnsOnlyAboveLowSeverity() {
        assertThat(console.shows("#nav-warnings")).isFalse();
        assertThat(console.shows("#nav-health:chosen")).isTrue();
        assertThat(console.shows("#nav-health .tone-caution")).isFalse();

        show("moderate");
        assertThat(console.shows("#nav-health .tone-caution")).isTrue();
    }

    @Test
    void aRowSelectsAllRepeatsAndAFilterOnlyThoseThatMatch() {
        console.robot().clickOn("3 members");
        console.awaitSaid("node1, node2, node3");
        console.photograph("warnings-grouped");
        assertThat(selected()).isEqualTo("node1, node2, node3");

        console.type("#filter", "location:node2");
        assertThat(selected()).isEqualTo("node2");
    }

    private String selected() {
        return FxThread.ask(() -> console.shell().selection().entity().get().orElseThrow().name());
    }

    private void show(String severity) {
        var warnings =
                Stream.of("node1", "node2", "node3")
                        .map(member ->
                                new Warning(
                                        member,
                                        "Instance type not operational",
                                        "new",
                                        severity,
                                        member,
                                        "",
                                        "",
                                        1,
                                        SampleCluster.NOW,
                                        SampleCluster.NOW,
                                        "KVM support is missing (no /dev/kvm)"))
                        .toList();
        var image = SampleCluster.image();
        console.show(
                new ClusterImage(
                        image.takenAt(),
                        image.link(),
                        image.server(),
                        image.cluster(),
                        image.members(),
                        image.groups(),
                        image.instances(),
                        image.operations(),
                        warnings,
                        image.certificates(),
                        image.unread(),
                        image.definitions(),
                        Set.of(),
                        image.observations()));
    }
}
