package dev.pileus.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleActions;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.EntitySource;
import dev.pileus.desktop.search.Search.SearchHit;
import dev.pileus.desktop.search.Search.SearchSource;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// Everything can be reached by typing.
@ExtendWith(Desktop.class)
@Slow
class SearchIT {
    @TempDir private static Path settings;

    private final SampleConsole console =
            SampleConsole.open(
                    Desktop.fresh(settings),
                    "--theme",
                    "dark",
                    "--lang",
                    "en",
                    "--size",
                    "1440x900");
    private final SampleActions actions = SampleActions.in(console.shell().actions());

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void doesSomethingToSomethingByName() {
        search("evac node3");
        console.photograph("search-dark");

        console.robot().push(KeyCode.ENTER);

        assertThat(actions.done()).containsExactly("evacuate node3");
        assertThat(console.shows("#search-hits")).isFalse();
    }

    @Test
    void offersADeedForEveryMemberThatItIsPossibleFor() {
        search("evac");

        assertThat(titles()).hasSize(6).containsOnly("Evacuate…");
    }

    /// With 20,000 instances, asking for each would freeze the window at every letter.
    @Test
    void asksWhetherAnActionIsOfferedOnlyForWhatItShows() {
        var asked = new AtomicInteger();
        var action =
                Action.of(
                        "polish",
                        Phrase.verbatim("Polish"),
                        MaterialDesignP.PLUS,
                        entity -> entity instanceof Entity.Instance && asked.incrementAndGet() > 0,
                        _ -> {});
        var shell = console.shell();
        Desktop.act(() -> shell.actions().add(action, new Lifetime()));

        var hits = FxThread.ask(() -> shell.search().find("polish", shell.messages().get()));

        assertThat(hits).hasSize(12);
        assertThat(asked).hasValue(12);
    }

    @Test
    void findsWhatArrivesWhileItIsOpen() {
        var image = FxThread.ask(() -> console.cluster().image().get());
        console.show(ClusterImage.nothing());
        search("gpu-train-03");
        assertThat(titles()).isEmpty();

        console.show(image);

        assertThat(titles()).contains("gpu-train-03");
    }

    @Test
    void keepsTheChosenHitWhenNewsArrive() {
        search("evac");
        console.robot().push(KeyCode.DOWN);

        Desktop.act(console.shell().search()::tellNews);
        console.robot().push(KeyCode.ENTER);

        assertThat(actions.done()).containsExactly("evacuate node2");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void runsNoOtherHitWhenTheChosenOneIsGone(int chosen) {
        var offered = new ArrayList<>(List.of("zzzz first", "zzzz second"));
        var run = new ArrayList<String>();
        var lifetime = new Lifetime();
        SearchSource source =
                (_, _) ->
                        offered.stream()
                                .map(name ->
                                        new SearchHit(
                                                MaterialDesignM.MAGNIFY,
                                                name,
                                                "",
                                                0,
                                                () -> run.add(name)));
        Desktop.act(() -> console.shell().search().add(source, lifetime));
        search("zzzz");
        if (chosen > 0) {
            console.robot().push(KeyCode.DOWN);
        }

        Desktop.act(() -> {
            offered.remove(chosen);
            console.shell().search().tellNews();
            console.shell().search().tellNews();
        });
        console.robot().push(KeyCode.ENTER);

        assertThat(run).isEmpty();
        Desktop.act(lifetime::close);
    }

    @Test
    void saysThatNothingIsCalledLikeThat() {
        search("zzzz");

        assertThat(console.says("Nothing matches “zzzz”")).isTrue();
        console.robot().push(KeyCode.ESCAPE);
        assertThat(console.shows("#search-hits")).isFalse();
    }

    @Test
    void selectsWhatItFinds() {
        search("gpu-train-03");

        console.robot().push(KeyCode.ENTER);

        assertThat(FxThread.ask(() -> console.shell().selection().entity().get()))
                .contains(new Entity.Instance("default", "gpu-train-03"));
        assertThat(console.says("Running · Container · on node4")).isTrue();
    }

    @Test
    void actsOnTheInstanceThatIsNamedInFullInTheChosenProject() {
        var shell = console.shell();
        var action =
                Action.of(
                        "polish",
                        Phrase.verbatim("Polish…"),
                        MaterialDesignP.PLUS,
                        Entity.Instance.class::isInstance,
                        _ -> {});
        var things =
                Stream.of(
                                new Entity.Instance("default", "api-1"),
                                new Entity.Instance("shop", "api-10"),
                                new Entity.Instance("shop", "api-1"))
                        .map(instance -> new EntitySource.Thing(instance, ""))
                        .toList();
        Desktop.act(() -> {
            shell.actions().add(action, new Lifetime());
            shell.search().add(new EntitySource(shell, _ -> things.stream()), new Lifetime());
            shell.projects().offer(List.of("default", "shop"));
            shell.projects().chosen().set("shop");
        });

        var hits = FxThread.ask(() -> shell.search().find("polish api-1", shell.messages().get()));

        assertThat(hits).map(SearchHit::detail).containsExactly("api-1 (shop)", "api-10 (shop)");
    }

    @Test
    void opensViews() {
        search("warn");

        console.robot().push(KeyCode.ENTER);

        assertThat(FxThread.ask(() -> console.shell().views().shown().get().map(View::place)))
                .isEqualTo(Optional.of(View.Place.WARNINGS));
    }

    @Test
    void goesUpAndDown() {
        search("node");

        console.robot().push(KeyCode.DOWN).push(KeyCode.DOWN).push(KeyCode.UP).push(KeyCode.ENTER);

        assertThat(FxThread.ask(() -> console.shell().selection().entity().get()))
                .contains(new Entity.Member("node2"));
    }

    @Test
    void offersEveryActionOfTheConsole() {
        search("connect");

        assertThat(titles()).contains("Connect…");
    }

    @Test
    void findsWhatTheSettingsOffer() {
        search("light");

        console.robot().push(KeyCode.ENTER);

        assertThat(FxThread.ask(() -> console.shell().look().theme().get())).isEqualTo(Theme.LIGHT);
    }

    @Test
    void leavesWithEscape() {
        search("node");

        console.robot().push(KeyCode.ESCAPE);

        assertThat(console.shows("#search-hits")).isFalse();
        assertThat(actions.done()).isEmpty();
    }

    @Test
    void keepsTheKeyboardWhenTheStateOfTheClusterChanges() {
        search("evac ");
        var open = console.shell().clusters().open();
        Desktop.act(() -> {
            var now = open.get().orElseThrow();
            open.set(
                    Optional.of(
                            new ClusterEntry(
                                    now.id(),
                                    now.name(),
                                    now.origin(),
                                    Phrase.verbatim("1 of 5 offline"),
                                    Tone.CAUTION)));
        });
        Desktop.settle();

        console.robot().write("node3").push(KeyCode.ENTER);

        assertThat(actions.done()).containsExactly("evacuate node3");
    }

    private void search(String typed) {
        console.robot().push(KeyCode.CONTROL, KeyCode.K).write(typed);
        Desktop.settle();
    }

    private List<String> titles() {
        var hits = console.find("#search-hits", ListView.class);
        return FxThread.ask(() ->
                List.<Object>copyOf(hits.getItems()).stream()
                        .map(hit -> ((SearchHit) hit).title())
                        .toList());
    }
}
