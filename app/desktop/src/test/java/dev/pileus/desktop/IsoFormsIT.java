package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.instances.iso.IsoVolumes;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Files;
import java.nio.file.Path;
import javafx.scene.control.ComboBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Goes as far as a host without KVM allows: up to the request for the machine.
@RealIncus
@ExtendWith(Desktop.class)
class IsoFormsIT {
    @Test
    void offersAnUploadedIsoOnlyOnItsMember(IncusCluster cluster, @TempDir Path folder)
            throws Exception {
        var iso =
                Files.writeString(
                        folder.resolve("My disc.iso"),
                        "\0".repeat(32768) + "\1CD001" + "\0".repeat(32762));
        try (var window =
                LiveConsole.on(cluster, folder, image -> !IsoVolumes.pools(image).isEmpty())) {
            var offer = "My-disc (" + IsoVolumes.pools(window.image()).getFirst() + " · m2)";
            window.run("iso.upload");
            window.type("#iso-file", iso.toString());
            window.choose("#iso-member", "m2");
            window.assertNothingCut(".dialog-card");
            window.click("#wizard-next");
            window.awaitNotice("Uploaded My-disc");

            window.run("instance.create");
            window.type("#instance-name", "vm");
            window.click("#instance-machine");
            window.awaitShown(
                    "the ISO",
                    () ->
                            FxThread.ask(() ->
                                    window.node("#instance-iso") instanceof ComboBox<?> box
                                            && box.getItems().contains(offer)));
            window.choose("#instance-iso", offer);
            window.awaitSaid("--vm --target m2 && incus config device add vm install-iso");
            window.awaitClickable("#wizard-next");
            assertThat(window.shows("#instance-image")).isFalse();

            window.choose("#instance-target", "m1");
            assertThat(FxThread.ask(() -> window.node("#wizard-next").isDisabled())).isTrue();
        }
    }
}
