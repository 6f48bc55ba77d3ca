package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.search.Search;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.state.Tags;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Tags in the window, and what the stock client sees of them.
@ExtendWith(Desktop.class)
@RealIncus
class TagsIT {
    private static final Entity DB = new Entity.Instance("default", "db");
    private static final Entity WEB = new Entity.Instance("default", "web");

    @TempDir private Path settings;
    @TempDir private Path backups;

    @Test
    void addsRemovesAndFindsTags() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            cluster.client("profile", "set", "default", "user.tag.lab=true");
            cluster.launch("db", "m1", "-c", "user.tag.old=true");
            cluster.client("init", "--empty", "web");
            cluster.client("init", "--empty", "other", "-c", "user.tag.golden=true");
            try (var window =
                    LiveConsole.on(cluster, settings, image -> image.pending().isEmpty())) {
                Desktop.act(() -> window.console().shell().views().show(View.Place.INSTANCES));
                window.awaitSaid("lab (profile), old");
                window.awaitSaid("Disk is blank where the pool does not measure");

                edit(window);

                assertThat(cluster.client("list", "user.tag.gold=true", "-cn", "-fcsv").lines())
                        .containsExactly("db", "web");
                assertThat(cluster.client("list", "user.tag.lab=true", "-cn", "-fcsv").lines())
                        .hasSize(3);
                assertThat(cluster.client("list", "user.tag.old=true", "-cn", "-fcsv")).isBlank();
                find(window);
            }
        }
    }

    private static void edit(LiveConsole window) {
        window.act("instance.tags", Entity.of(List.of(DB, WEB)).orElseThrow());
        window.awaitSaid("“lab” comes from the profile default");
        window.type("#tags-add", "a=b");
        window.awaitSaid("“a=b” cannot be a tag");
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        window.type("#tags-add", "gold");
        window.click("#tags-remove-old");
        window.photograph("tags-form");
        window.click("#wizard-next");
        window.awaitSaid("Set user.tag.gold=true, Remove user.tag.old");
        window.photograph("tags-plan");
        window.click("#plan-run");
        window.awaitNotice("Changed the tags of db, web.");
        window.awaitImage(
                "the tags",
                Duration.ofSeconds(60),
                image ->
                        image.instances().stream()
                                        .filter(one -> Tags.of(one).contains("gold"))
                                        .count()
                                == 2);
    }

    private void find(LiveConsole window) {
        window.type("#filter", "tag:gold");
        window.awaitSaid("2 of 3");
        window.photograph("tags-table");
        var english = new Messages(Language.ENGLISH, Clock.systemUTC());
        assertThat(FxThread.ask(() -> window.console().shell().search().find("tag:gold", english)))
                .map(Search.SearchHit::title)
                .containsExactly("db", "web");
        window.run("backups.do.run");
        window.click("#backup-some");
        window.click("#backup-tag-gold");
        window.type("#backup-folder", backups.toString());
        window.photograph("tags-backup");
        window.click("#wizard-next");
        window.awaitShown("the plan", () -> window.shows("#plan-run"));
        assertThat(String.join(" ", window.saidIn(".dialog-card")))
                .contains("db", "web")
                .doesNotContain("default/other");
    }
}
