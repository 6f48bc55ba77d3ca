package dev.pileus.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleActions;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Workstation;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

@ExtendWith(Desktop.class)
class WelcomeIT {
    @TempDir private static Path settings;

    private final SampleConsole console =
            SampleConsole.withoutCluster(
                    Desktop.fresh(settings),
                    "--theme",
                    "light",
                    "--lang",
                    "en",
                    "--size",
                    "1440x900");
    private final List<String> opened = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void offersKnownClustersAndWaysToGetOne() {
        var actions = SampleActions.in(console.shell().actions());
        offer();
        console.photograph("welcome-light");
        Desktop.act(() -> console.shell().look().show(Theme.DARK));
        Desktop.act(() -> console.shell().speak(Language.JAPANESE));
        console.photograph("welcome-dark-ja");

        console.robot().clickOn("lab").clickOn("その他").clickOn("Connect…");

        assertThat(console.middleOf("#known-lab").getY())
                .isLessThan(console.middleOf("#welcome-target").getY());
        assertThat(opened).containsExactly("b");
        assertThat(actions.done()).containsExactly("connect");
    }

    @Test
    void offersThemInThePickerToo() {
        SampleActions.in(console.shell().actions());
        offer();

        console.robot().clickOn("No cluster").clickOn("incus, unix socket");

        assertThat(opened).containsExactly("c");
    }

    @Test
    void keepsTheFocusInTheFieldWhileClustersAreFound() {
        Desktop.act(() -> KeyboardHome.focus(console.scene()));
        offer();
        Desktop.settle();

        assertThat(console.node("#welcome-target").isFocused()).isTrue();
    }

    @Test
    void highlightsConnectOnceTheFieldHasText() {
        console.type("#welcome-target", "192.0.2.1");

        assertThat(console.node("#welcome-connect").getStyleClass()).contains("accent");
        assertThat(console.node("#ways").lookupAll(".accent")).isEmpty();
    }

    @Test
    void explainsAMissingSandboxOnlyWhileNoneIsOffered() {
        assertThat(console.says("This package has no engine")).isTrue();

        var sandbox =
                Action.of(
                        "sandbox.up",
                        Phrase.of("sandbox.up"),
                        MaterialDesignF.FLASK_OUTLINE,
                        _ -> true,
                        _ -> {});
        Desktop.act(() -> console.shell().actions().add(sandbox, new Lifetime()));

        assertThat(console.shows("#welcome-no-engine")).isFalse();
    }

    @Test
    void offersTheSandboxOnWindows() {
        System.setProperty("pileus.door", "pileus");
        try (var windows =
                SampleConsole.on(
                        Workstation.WINDOWS,
                        Desktop.fresh(settings),
                        "--lang=en",
                        "--size=1280x640")) {
            windows.photograph("welcome-windows");
            assertThat(windows.shows("#way-sandbox-up")).isTrue();
            assertThat(windows.shows("#welcome-no-engine")).isFalse();
        } finally {
            System.clearProperty("pileus.door");
        }
    }

    @Test
    void showsNoEmptyNavigation() {
        assertThat(console.shows(".navigation")).isFalse();
        assertThat(console.says("Connect to a cluster")).isTrue();
    }

    private void offer() {
        Desktop.act(() -> {
            console.shell().clusters().openWith(entry -> opened.add(entry.id()));
            console.shell()
                    .clusters()
                    .offered()
                    .addAll(
                            entry("a", "prod-east", "10.0.1.11:8443 and 5 more"),
                            entry("b", "lab", "lab.example.net:8443"),
                            new ClusterEntry(
                                    "c",
                                    "local",
                                    ClusterEntry.Origin.FOUND,
                                    Phrase.verbatim("incus, unix socket"),
                                    Tone.NEUTRAL));
        });
    }

    private static ClusterEntry entry(String id, String name, String detail) {
        return new ClusterEntry(
                id, name, ClusterEntry.Origin.SAVED, Phrase.verbatim(detail), Tone.NEUTRAL);
    }
}
