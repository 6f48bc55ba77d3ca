package dev.pileus.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.desktop.CutTexts;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The map while the console's mover copies instances.
@ExtendWith(Desktop.class)
class MapCopyIT {
    @ParameterizedTest
    @CsvSource({
        "ENGLISH, LIGHT, 1244",
        "JAPANESE, DARK, 1244",
        "ENGLISH, LIGHT, 904",
        "JAPANESE, DARK, 904"
    })
    void showsTheProgressOfEachCopyAndNoTemporaryInstance(
            Language language, Theme theme, int width) {
        var messages = new Messages(language, Desktop.CLOCK);
        try (var window = new MapWindow(language, theme, width, 642)) {
            window.show(copying(3));
            window.photograph("map-copy-" + language.code() + "-" + width);

            assertThat(window.texts("#card-node3 .instance-row .row-note"))
                    .contains(
                            messages.text("map.row.copying", "node1", "62 %"),
                            messages.text("map.row.copying", "node2", "812.25 MB"),
                            messages.text("map.row.to", "node2"));
            assertThat(window.texts("#card-node1 .instance-row .row-name"))
                    .containsExactly("db-1", "web-1", "git");
            assertThat(window.texts("#map-summary").getFirst())
                    .contains(messages.text("map.summary.instances", 7));
            assertThat(cutTexts(window)).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"ENGLISH, LIGHT", "JAPANESE, DARK"})
    void smallCardsLeaveTheProgressToTheFooter(Language language, Theme theme) {
        try (var window = new MapWindow(language, theme, 904, 642)) {
            window.show(copying(16));
            window.photograph("map-copy-small-" + language.code());

            assertThat(window.shows(".instance-row")).isFalse();
            assertThat(window.texts("#map-remark").getFirst())
                    .contains("git → node1", "62 %", "mail-archive → node2", "812.25 MB");
            assertThat(cutTexts(window)).isEmpty();
        }
    }

    private static List<String> cutTexts(MapWindow window) {
        return FxThread.ask(() -> CutTexts.in(window.scene().getRoot()));
    }

    /// Returns a cluster in which two copies report progress, a third does not, and a move waits.
    private static ClusterImage copying(int members) {
        var names = IntStream.rangeClosed(1, members).mapToObj(number -> "node" + number);
        var scene =
                Scene.of(Software.INCUS_NEWEST, names.toArray(String[]::new))
                        .running("node1", "db-1", "web-1")
                        .running("node2", "db-2")
                        .running("node3", "wiki");
        IntStream.rangeClosed(1, members).forEach(number -> scene.uses("node" + number, 20, 1));
        copy(scene, "git", "node1", "rootfs: 62% (98.00MB/s)");
        copy(scene, "mail-archive", "node2", "mail-archive: 812.25MB (98.00MB/s)");
        copy(scene, "queue", "node2", "");
        return scene.image();
    }

    private static void copy(Scene scene, String name, String target, String progress) {
        var key = new InstanceKey("default", name);
        var id = "%08x".formatted(name.hashCode());
        var mark =
                new MoveMark(
                        id,
                        key,
                        "node3",
                        target,
                        List.of(key),
                        List.of(),
                        true,
                        Instant.EPOCH,
                        Map.of(),
                        Map.of(),
                        "ops@laptop",
                        1,
                        Instant.EPOCH,
                        Instant.parse("2100-01-01T00:00:00Z"));
        var operation =
                Map.of(
                        "id",
                        id,
                        "class",
                        "task",
                        "status_code",
                        103,
                        "location",
                        target,
                        "resources",
                        Map.of("instances", List.of("/1.0/instances/" + mark.copy().name())),
                        "metadata",
                        Map.of("fs_progress", progress));
        scene.add(
                        Guest.running(name)
                                .on("node3")
                                .with("limits.memory", "2GiB")
                                .with(MoveMark.KEY, mark.text()))
                .add(Guest.stopped(mark.copy().name()).on(target).with(MoveMark.KEY, mark.text()))
                .operation(Json.mapper().convertValue(operation, Operation.class));
    }
}
