package dev.pileus.model.instances.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import org.junit.jupiter.api.Test;

class SecureBootAdviceTest {
    @Test
    void namesTheKeyThatTheServerHas() {
        var machine = Guest.running("db").vm().with("image.requirements.secureboot", "false");

        assertThat(advice(cluster().add(machine)))
                .contains(Phrase.of("plan.start.setting", "security.secureboot=false"));
        assertThat(
                        advice(
                                cluster()
                                        .extension("instance_boot_mode")
                                        .add(machine.with("boot.mode", "uefi-secureboot"))))
                .contains(Phrase.of("plan.start.setting", "boot.mode=uefi-nosecureboot"));
    }

    private static Scene cluster() {
        return Scene.of(Software.LXD_5_0, "m1", "m2");
    }

    private static List<Phrase> advice(Scene scene) {
        var image = scene.image();
        var commands = new StockCommands(image.server().product(), "");
        return InstanceMove.of(image, List.of(new InstanceKey("default", "db")), "m2", commands)
                .cautions()
                .stream()
                .map(Remark::detail)
                .toList();
    }
}
