package dev.pileus.desktop.resources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Image;
import dev.pileus.api.Json;
import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.cluster.EntitySource;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.resources.ResourceKinds;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.scene.control.TableView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
class ResourceViewsIT {
    private static final String FINGERPRINT = "ab12".repeat(16);

    @TempDir private static Path settings;
    private final SampleConsole console = SampleConsole.usual(settings);

    @BeforeEach
    void showResources() {
        var image = SampleCluster.image();
        var definitions =
                new ClusterDefinitions(
                        List.of(
                                new StoragePool(
                                        Map.of(), "", "fast", "zfs", List.of(), "Created",
                                        List.of())),
                        List.of(network("default", "br0"), network("shop", "front")),
                        List.of(
                                Json.mapper()
                                        .convertValue(
                                                Map.of(
                                                        "fingerprint",
                                                        FINGERPRINT,
                                                        "project",
                                                        "default"),
                                                Image.class)),
                        Map.of(),
                        List.of(
                                new Profile(
                                        "web",
                                        "",
                                        Map.of(),
                                        Map.of(),
                                        List.of("/1.0/instances/web-01"),
                                        "default")),
                        List.of(
                                new Project("default", "", Map.of(), List.of()),
                                new Project(
                                        "shop",
                                        "",
                                        Map.of("features.networks", "true"),
                                        List.of("/1.0/instances/till"))));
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
                        image.warnings(),
                        image.certificates(),
                        image.unread(),
                        definitions,
                        Set.of(),
                        image.observations()));
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void everyKindThatIsNotNestedHasOneView() {
        assertThat(ResourceViews.ALL)
                .<Object>map(ResourceView::kind)
                .containsExactlyInAnyOrderElementsOf(
                        ResourceKinds.ALL.stream()
                                .filter(kind -> !kind.descriptor().collection().contains("*"))
                                .toList());
    }

    @Test
    void showsAResourceInItsTableAndOnItsPage() {
        show(new Entity.Profile("default", "web"));
        assertThat(rows("profiles")).isEqualTo(1);
        assertThat(console.says("web-01 (instance)")).isTrue();
        show(new Entity.Project("shop"));
        assertThat(rows("projects")).isEqualTo(2);
        assertThat(console.says("till (instance)")).isTrue();
        show(new Entity.Network("default", "br0"));
        assertThat(rows("networks")).isEqualTo(2);
        assertThat(console.says("bridge · ")).isTrue();
        console.photograph("view-resources");
    }

    @Test
    void selectsTheResourceOfARowThatHoldsMore() {
        show(new Entity.Image("default", FINGERPRINT));
        assertThat(selectedRow("images")).isZero();
        show(new Entity.StoragePool("fast"));
        assertThat(selectedRow("storage")).isZero();
        console.photograph("view-pools");
    }

    @Test
    void listsAndCountsWhatTheChosenProjectUses() {
        Desktop.act(() -> console.shell().projects().chosen().set("shop"));
        show(new Entity.Profile("default", "web"));
        assertThat(rows("profiles")).isEqualTo(1);
        show(new Entity.Network("shop", "front"));
        assertThat(rows("networks")).isEqualTo(1);
        assertThat(
                        FxThread.ask(() ->
                                console.shell()
                                        .views()
                                        .shown()
                                        .get()
                                        .orElseThrow()
                                        .badge()
                                        .getValue()))
                .isEqualTo(CountBadge.of(1));
    }

    private void show(Entity entity) {
        Desktop.act(() -> EntitySource.show(entity, console.shell()));
        Desktop.settle();
    }

    private int selectedRow(String name) {
        TableView<?> table = console.find("#table-" + name, TableView.class);
        return FxThread.ask(() -> table.getSelectionModel().getSelectedIndex());
    }

    private int rows(String name) {
        TableView<?> table = console.find("#table-" + name, TableView.class);
        return FxThread.ask(() -> table.getItems().size());
    }

    private static Network network(String project, String name) {
        return new Network(
                Map.of(), "", name, "bridge", List.of(), true, "Created", List.of(), project);
    }
}
