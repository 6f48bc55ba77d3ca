package dev.pileus.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.balance.BalanceLimits;
import dev.pileus.model.balance.Balancer;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// The moves of Balance on the map, in the whole window.
@ExtendWith(Desktop.class)
class MapBalanceIT {
    private final Lifetime lifetime = new Lifetime();
    private final List<PlanRequest> reviewed = new CopyOnWriteArrayList<>();
    private final SampleConsole console;

    MapBalanceIT(@TempDir Path settings) {
        console = SampleConsole.usual(settings);
    }

    @BeforeEach
    void showMap() {
        console.resize(1440, 900);
        console.show(PlacementSamples.of(3));
        Desktop.act(() -> {
            for (var id : List.of(MapMenu.ADD, MapMenu.MAINTAIN)) {
                var action =
                        Action.of(
                                id,
                                Phrase.verbatim(id),
                                MaterialDesignP.PLUS,
                                Entity.Console.class::isInstance,
                                _ -> {});
                console.shell().actions().add(action, lifetime);
            }
            var map = new MapView(console.shell(), console.cluster(), new NotedActions());
            map.offerBalance(new Tasks(), image -> image, reviewed::add, lifetime);
            console.shell().views().add(map.view(), lifetime);
        });
        Desktop.settle();
    }

    @AfterEach
    void close() {
        Desktop.act(lifetime::close);
        console.close();
    }

    @Test
    void drawsTheMovesAndReviewsExactlyThose() {
        var proposal = Balancer.propose(PlacementSamples.of(3), BalanceLimits.DEFAULT);

        balance();

        assertThat(proposal.moves()).isNotEmpty();
        assertThat(texts(".instance-row:leaves .row-note"))
                .containsExactlyInAnyOrderElementsOf(
                        proposal.moves().stream().map(move -> "to " + move.to()).toList());
        assertThat(texts(".instance-row:arrives .row-note"))
                .containsExactlyInAnyOrderElementsOf(
                        proposal.moves().stream().map(move -> "from " + move.from()).toList());
        assertThat(texts("#card-node1 .gauge-figure"))
                .anyMatch(text -> text.matches("54 → \\d\\d of 64 GiB"));

        console.click("#balance-review");
        assertThat(reviewed).containsExactly(proposal.request());

        console.click("#balance-discard");
        assertThat(console.shows("#balance-bar")).isFalse();
        assertThat(texts(".instance-row:arrives .row-note")).isEmpty();
    }

    @Test
    @SuppressWarnings("unchecked")
    void aLimitRecomputesAndFarCardsCountTheMoves() {
        balance();

        var most = (ComboBox<Integer>) console.node("#balance-most");
        Desktop.act(() -> most.setValue(1));
        console.awaitClickable("#balance-review");
        var stage = (MapStage) console.node(".map-stage");
        Desktop.act(() -> stage.zoom(0.6));
        console.photograph("map-balance-far");

        assertThat(texts(".card-tag")).containsExactlyInAnyOrder("−1", "+1", "");
    }

    @Test
    void aProposalOutlivesANewReadingButNotANewInstance() {
        balance();

        console.show(PlacementSamples.of(3));
        assertThat(console.shows("#balance-review")).isTrue();

        console.show(PlacementSamples.of(3, "2 new 1"));
        console.awaitSaid("The cluster has changed");
        assertThat(console.shows("#balance-review")).isFalse();
        assertThat(texts(".instance-row:leaves .row-note")).isEmpty();
    }

    @Test
    void aMapWithoutRowsShowsEachReadingAtOnce() {
        console.show(PlacementSamples.of(60));
        console.show(PlacementSamples.of(61));

        assertThat(texts("#map-summary").getFirst()).startsWith("61 members");
    }

    @Test
    void aBalancedClusterSaysSo() {
        console.show(PlacementSamples.of(3, "2 more 32", "3 most 38").withInstances(List.of()));

        console.pick("#map-maintenance", "menu-cluster-balance");

        console.awaitSaid("balanced");
        assertThat(console.shows("#balance-review")).isFalse();
    }

    @Test
    @Slow
    void cutsNothingAtAnySizeThemeOrLanguage() {
        for (int members : new int[] {3, 5, 12}) {
            console.show(PlacementSamples.of(members));
            assertThat(texts(".row-name")).hasSameSizeAs(PlacementSamples.of(members).instances());
            console.photograph("placement-%d-plain".formatted(members));
            balance();
            for (var language : Language.values()) {
                for (var theme : List.of(Theme.DARK, Theme.LIGHT)) {
                    Desktop.act(() -> {
                        console.shell().speak(language);
                        console.shell().look().show(theme);
                    });
                    console.photograph(
                            "placement-%d-%s-%s"
                                    .formatted(members, theme, language)
                                    .toLowerCase(Locale.ROOT));
                }
                console.assertNothingCut("#view");
            }
            console.click("#balance-discard");
        }
        console.show(PlacementSamples.of(3));
        balance();
        Desktop.act(() -> console.shell().selection().select(new Entity.Member("node3")));
        console.resize(1100, 700);
        console.photograph("placement-small");
        console.assertNothingCut("#view");
    }

    private void balance() {
        console.pick("#map-maintenance", "menu-cluster-balance");
        console.awaitClickable("#balance-review");
        Desktop.settle();
    }

    private List<String> texts(String selector) {
        return FxThread.ask(() ->
                console.scene().getRoot().lookupAll(selector).stream()
                        .map(node -> ((Labeled) node).getText())
                        .toList());
    }
}
