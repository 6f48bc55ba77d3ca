package dev.pileus.desktop.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A window on five sample members whose rolling maintenance has a [ScriptedControl].
final class RollingWindow implements AutoCloseable {
    static final ClusterImage IMAGE = idle(SampleCluster.without("node6"));

    final SampleConsole console;
    final ScriptedControl control = new ScriptedControl(IMAGE);
    volatile boolean readOnly;
    volatile boolean production;
    private final Lifetime lifetime = new Lifetime();

    RollingWindow(Path settings, String size) {
        console =
                SampleConsole.open(
                        Desktop.fresh(settings),
                        "--theme",
                        "light",
                        "--lang",
                        "en",
                        "--size",
                        size);
        console.show(IMAGE);
        Desktop.act(() -> console.shell().showSuccessesFor(Duration.ofHours(1)));
    }

    /// Drops the sample's running evacuation, which would be an obstacle.
    private static ClusterImage idle(ClusterImage image) {
        return new ClusterImage(
                image.takenAt(),
                image.link(),
                image.server(),
                image.cluster(),
                image.members(),
                image.groups(),
                image.instances(),
                List.of(),
                image.warnings(),
                image.certificates(),
                image.unread(),
                image.definitions(),
                Set.of(),
                image.observations());
    }

    /// Wires the feature, as opening a cluster does.
    void wire() {
        Desktop.act(() ->
                new RollingWiring(
                        new RollingContext(
                                console.shell(),
                                console.cluster().image(),
                                new Tasks(),
                                () -> readOnly,
                                () ->
                                        Optional.of(Phrase.of("plan.production", "prod-east"))
                                                .filter(_ -> production),
                                lifetime),
                        () -> control));
        Desktop.settle();
    }

    void showView() {
        show(View.Place.ROLLING);
    }

    void show(View.Place place) {
        Desktop.act(() -> console.shell().views().show(place));
        Desktop.settle();
    }

    /// Waits until the runner has got exactly these requests.
    void awaitCalls(String... calls) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(control.calls).containsExactly(calls));
    }

    boolean isDisabled(String selector) {
        return FxThread.ask(console.node(selector)::isDisabled);
    }

    List<String> notices() {
        return FxThread.ask(() ->
                console.shell().notices().stream()
                        .map(notice -> console.shell().messages().get().text(notice.text()))
                        .toList());
    }

    /// Photographs the window in the light, in the dark, and in Japanese.
    void photographInAllLooks(String name) {
        var shell = console.shell();
        console.photograph(name);
        Desktop.act(() -> shell.look().show(Theme.DARK));
        console.photograph(name + "-dark");
        Desktop.act(() -> {
            shell.look().show(Theme.LIGHT);
            shell.speak(Language.JAPANESE);
        });
        console.photograph(name + "-ja");
        Desktop.act(() -> shell.speak(Language.ENGLISH));
        Desktop.settle();
    }

    @Override
    public void close() {
        Desktop.act(lifetime::close);
        console.close();
    }
}
