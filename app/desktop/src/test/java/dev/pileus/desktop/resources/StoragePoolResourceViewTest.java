package dev.pileus.desktop.resources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StoragePool;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class StoragePoolResourceViewTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private final Scene scene = Scene.of(Software.INCUS_NEWEST, "m1", "m2").pool("local", "dir");

    @Test
    void marksASumThatLacksAMember() {
        var table = new StoragePoolResourceView().table();
        assertThat(used(table)).isEmpty();

        scene.uses("m1", 1, 30);
        assertThat(used(table)).isEqualTo("at least 30 GiB");

        scene.uses("m2", 1, 20);
        assertThat(used(table)).isEqualTo("50 GiB");
    }

    private <R> String used(ResourceView.Table<StoragePool, R> table) {
        var image = scene.image();
        var row = table.row().apply(image.definitions().pool("local").orElseThrow(), image);
        return table.columns().stream()
                .filter(column -> column.id().equals("occupied"))
                .map(column -> ENGLISH.text(column.text().apply(row)))
                .findFirst()
                .orElseThrow();
    }
}
