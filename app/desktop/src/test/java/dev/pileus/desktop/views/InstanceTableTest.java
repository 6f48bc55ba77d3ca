package dev.pileus.desktop.views;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.figures.UsageLog;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class InstanceTableTest {
    @Test
    void tellsAnInstanceThatTheServerHasNotReachedFromAFaultyOne() {
        var bare = Guest.running("web").status(StatusCode.ERROR);
        var configured = bare.with("volatile.uuid", "1");

        assertThat(isUnknown(Scene.of(Software.INCUS_NEWEST, "m1").add(bare))).isTrue();
        assertThat(isUnknown(Scene.of(Software.INCUS_NEWEST, "m1").add(configured))).isFalse();
        assertThat(isUnknown(Scene.of(Software.PILEUS, "m1").add(configured))).isTrue();
    }

    @Test
    void doesNotKnowTheInstancesOfASilentMember() {
        var scene = Scene.of(Software.INCUS_NEWEST, "m1").running("m1", "web");

        assertThat(isUnknown(scene)).isFalse();
        assertThat(isUnknown(scene.justSilent("m1"))).isTrue();
    }

    private static boolean isUnknown(Scene scene) {
        var table = new InstanceTable(() -> new UsageLog(InstantSource.system()));
        return table.rows(scene.image()).getFirst().unknown();
    }
}
