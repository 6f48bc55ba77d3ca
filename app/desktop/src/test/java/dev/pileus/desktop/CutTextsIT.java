package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.cluster.EntitySource;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javafx.scene.control.TabPane;
import javafx.scene.control.TableView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// No name or heading is cut, in either language, at 1100x700, 1280x720 and 1440x900.
@ExtendWith(Desktop.class)
@Slow
class CutTextsIT {
    private static final List<Entity> PAGES =
            List.of(
                    new Entity.Instance("default", "accounting-warehouse-01"),
                    new Entity.Profile("default", "default"),
                    new Entity.Project("default"),
                    new Entity.Network("default", "incusbr0"),
                    new Entity.StoragePool("local"));

    private static final List<String> WIZARDS =
            List.of(
                    "connect.add",
                    "network.create",
                    "pool.create",
                    "instance.create",
                    "image.import",
                    "profile.create",
                    "project.create",
                    "member.add");

    @TempDir private Path settings;
    private final Map<String, List<String>> cut = new LinkedHashMap<>();

    @ParameterizedTest
    @EnumSource
    void viewsAndDialogsShowWholeTexts(Language language) throws Exception {
        try (var server = ServedSample.start(Map.of());
                var window = new LiveConsole(settings)) {
            ServedSample.connect(window, server);
            var shell = window.console().shell();
            Desktop.act(() -> shell.speak(language));
            for (var view : FxThread.ask(() -> List.copyOf(shell.views().all()))) {
                Desktop.act(() -> shell.views().show(view.place()));
                check(window, view.place().name(), ".root");
            }
            for (var entity :
                    List.of(new Entity.Member("node6"), new Entity.Instance("default", "web-01"))) {
                Desktop.act(() -> EntitySource.show(entity, shell));
                check(window, entity.name(), ".root");
            }
            for (var entity : PAGES) {
                Desktop.act(() -> EntitySource.show(entity, shell));
                check(window, entity.getClass().getSimpleName(), ".root");
                Desktop.act(() -> shell.views().openPage(entity, ""));
                checkTabs(window, entity.getClass().getSimpleName(), ".entity-page");
            }
            Desktop.act(() -> shell.views().show(View.Place.SETTINGS));
            checkTabs(window, "settings", "#view");
            checkBackups(window);
            window.act("member.evacuate", new Entity.Member("node3"));
            check(window, "evacuation", ".dialog-card");
            Desktop.act(shell::closeDialog);
            window.run("cluster.repair");
            window.awaitClickable(".facts-table");
            window.tick("#repair-show-commands");
            window.awaitClickable("#repair-stop");
            check(window, "repair", ".dialog-card");
        }
        assertThat(cut).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void wizardsAndFailedCreationsShowWholeTexts(Language language) throws Exception {
        try (var server = ServedSample.start(Map.of());
                var window = new LiveConsole(settings)) {
            var shell = window.console().shell();
            Desktop.act(() -> shell.speak(language));
            window.resize(1280, 720);
            check(window, "welcome", ".root");

            ServedSample.failCreations(server);
            ServedSample.connect(window, server);
            for (var action : WIZARDS) {
                window.run(action);
                checkWizard(window, action + "-" + language);
            }
            for (var entity :
                    List.of(
                            new Entity.Network("default", "half"),
                            new Entity.StoragePool("half"))) {
                var name = "failed-" + entity.getClass().getSimpleName() + "-" + language;
                Desktop.act(() -> EntitySource.show(entity, shell));
                window.awaitClickable("#do-definition-finish");
                check(window, name + "-inspector", ".root");
                window.click("#do-definition-finish");
                checkWizard(window, name);
            }
        }
        assertThat(cut).isEmpty();
    }

    @Test
    void findsANameInTooNarrowAColumn() {
        try (var window = SampleConsole.usual(settings)) {
            window.click("#nav-members");
            var table = (TableView<?>) window.node("#table-members");
            Desktop.act(() -> table.getColumns().getFirst().setPrefWidth(60));
            assertThat(window.cutTexts("#view"))
                    .anyMatch(text -> text.contains("shortened: “node1”"));
        }
    }

    @Test
    void findsColumnsThatTheUserHasAddedBeyondTheEdge() {
        try (var window = SampleConsole.usual(settings)) {
            window.click("#nav-members");
            window.showColumns("#table-members", "roles", "domain", "groups", "url", "message");
            assertThat(window.cutTexts("#view")).anyMatch(text -> text.contains("beyond the edge"));
        }
    }

    private void checkWizard(LiveConsole window, String name) {
        window.awaitClickable("#wizard-cancel");
        check(window, name, ".dialog-card");
        Desktop.photograph(window.scene(), "whole-" + name);
        window.click("#wizard-cancel");
    }

    private void checkBackups(LiveConsole window) throws IOException {
        var backups = new SampleBackups(settings.resolve("sample"));
        backups.writeEachState();
        backups.openIn(window);
        window.awaitClickable("#backup-list-link");
        check(window, "backups", "#view");
        SampleBackups.openRow(window, 1);
        check(window, "backup", "#view");
        window.click("#backup-items-link");
        check(window, "restore", ".dialog-card");
        window.click("#wizard-cancel");
        window.run("backups.do.setup");
        check(window, "backup-target", ".dialog-card");
        window.click("#wizard-next");
        window.awaitClickable("#backup-time");
        check(window, "backup-times", ".dialog-card");
        window.click("#wizard-cancel");
    }

    private void checkTabs(LiveConsole window, String name, String selector) {
        window.awaitClickable(selector + " .tab-pane");
        var pane = (TabPane) window.node(selector + " .tab-pane");
        for (var tab : FxThread.ask(() -> List.copyOf(pane.getTabs()))) {
            Desktop.act(() -> pane.getSelectionModel().select(tab));
            if ("settings-tab-placement".equals(tab.getId())) {
                awaitSimulation(window);
            }
            check(window, name + "-" + tab.getId(), selector);
        }
    }

    private static void awaitSimulation(LiveConsole window) {
        window.awaitShown("the simulation", () -> window.shows("#placement-table .strong"));
    }

    private void check(LiveConsole window, String name, String selector) {
        var texts = window.cutTexts(selector);

        if (!texts.isEmpty()) {
            cut.put(name, texts);
        }
    }
}
