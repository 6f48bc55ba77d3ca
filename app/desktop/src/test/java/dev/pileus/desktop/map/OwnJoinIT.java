package dev.pileus.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.search.Search.SearchHit;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What the views beside the map say of a server that this window is joining.
@ExtendWith(Desktop.class)
class OwnJoinIT {
    private final ExpectedMember own =
            new ExpectedMember("node7", "rack-a", List.of("default"), Optional.empty());
    private final Lifetime connection = new Lifetime();

    @Test
    void theJoinReplacesItsTokenUntilTheConnectionEnds() {
        var cluster = FxThread.ask(ShownCluster::new);
        cluster.show(MapSamples.expecting("node7"));

        Desktop.act(() -> cluster.readJoinsFrom(() -> List.of(own), connection));
        assertThat(states(cluster)).containsExactly(Phrase.of("map.expected.joining"));

        Desktop.act(connection::close);
        assertThat(states(cluster)).containsExactly(Phrase.of("map.expected.waiting"));
    }

    @Test
    void theSearchAndTheInspectorSayThatItIsJoining(@TempDir Path settings) {
        try (var console = SampleConsole.usual(settings)) {
            var shell = console.shell();
            Desktop.act(() -> console.cluster().readJoinsFrom(() -> List.of(own), connection));
            console.show(MapSamples.expecting("node7"));

            assertThat(FxThread.ask(() -> shell.search().find("node7", shell.messages().get())))
                    .map(SearchHit::detail)
                    .contains("It is joining")
                    .doesNotContain("Waiting for it to join");

            Desktop.act(() -> shell.selection().select(new Entity.ExpectedMember("node7")));
            Desktop.settle();
            assertThat(console.saidIn(".inspector")).contains("It is joining", "rack-a");
        }
    }

    @Test
    void anOpenSearchFindsTheMemberOnceItHasJoined(@TempDir Path settings) {
        var joining = new ExpectedMember("node5", "rack-a", List.of(), Optional.empty());
        try (var console = SampleConsole.usual(settings)) {
            Desktop.act(() -> console.cluster().readJoinsFrom(() -> List.of(joining), connection));
            console.show(SampleCluster.without("node5"));
            console.robot().push(KeyCode.CONTROL, KeyCode.K).write("node5");
            Desktop.settle();
            assertThat(console.saidIn("#search-hits")).contains("It is joining");

            console.show(SampleCluster.image());

            assertThat(console.saidIn("#search-hits")).doesNotContain("It is joining");
            console.robot().push(KeyCode.ENTER);
            assertThat(FxThread.ask(console.shell().selection().entity()::get))
                    .contains(new Entity.Member("node5"));
        }
    }

    @Test
    void theSearchShowsAJoiningServerOnTheMap(@TempDir Path settings) {
        var joining = new ExpectedMember("node5", "rack-a", List.of(), Optional.empty());
        try (var console = SampleConsole.usual(settings)) {
            Desktop.act(() -> console.cluster().readJoinsFrom(() -> List.of(joining), connection));
            console.show(SampleCluster.without("node5"));
            Desktop.act(() -> {
                var map = new MapView(console.shell(), console.cluster(), new NotedActions());
                console.shell().views().add(map.view(), connection);
            });
            console.click("#nav-members");
            console.robot().push(KeyCode.CONTROL, KeyCode.K).write("node5");
            Desktop.settle();

            console.robot().push(KeyCode.ENTER);

            assertThat(FxThread.ask(console.shell().views().shown()::getValue).map(View::place))
                    .contains(View.Place.MAP);
        }
    }

    private static List<Phrase> states(ShownCluster cluster) {
        var expected = FxThread.ask(cluster::expected);
        return expected.all().stream()
                .map(server -> expected.state(server, SampleCluster.NOW))
                .toList();
    }
}
