package dev.pileus.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleActions;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Workstation;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.text.Text;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;

/// The window with the conventions of a Mac. Without macOS, JavaFX draws the menu bar in the
/// window.
@ExtendWith(Desktop.class)
class MacWindowIT {
    @TempDir private static Path settings;

    private final SampleConsole console =
            SampleConsole.on(
                            Workstation.MAC,
                            Desktop.fresh(settings),
                            "--lang=en",
                            "--size=1280x640")
                    .withCluster();
    private final Shell shell = console.shell();

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void deletesWithCommandBackspaceButNotWhileTyping() {
        var deleted = offerDelete();
        command(KeyCode.BACK_SPACE);
        assertThat(deleted).containsExactly("node3");

        command(KeyCode.K);
        command(KeyCode.BACK_SPACE);

        assertThat(deleted).hasSize(1);
    }

    @Test
    void textsNameTheKeysOfAMac() {
        offerDelete();
        Desktop.act(open("Help").get(1)::fire);
        console.photograph("mac-keys");
        assertThat(console.saidIn(".root"))
                .contains("Cmd K", "Cmd+Z", "Cmd+Backspace")
                .noneMatch(text -> text.contains("Ctrl"));

        Desktop.act(() -> shell.showGuide("map.md"));
        Desktop.settle();

        assertThat(
                        FxThread.ask(() ->
                                console.scene().getRoot().lookupAll(".guide-text").stream()
                                        .map(text -> ((Text) text).getText())
                                        .toList()))
                .contains("Cmd+K")
                .noneMatch(text -> text.contains("Ctrl+"));
    }

    @Test
    void menusFollowSelectionAndLanguage() {
        var actions = SampleActions.in(shell.actions());
        select("node6");
        assertThat(open("Selection").getFirst().isDisable()).isTrue();

        select("node3");
        Desktop.act(() -> shell.speak(Language.JAPANESE));
        Desktop.act(open("選択項目").getFirst()::fire);

        assertThat(actions.done()).containsExactly("evacuate node3");
    }

    @Test
    void aShortcutActsOnceAndNotUnderADialog() {
        command(KeyCode.J);
        assertThat(FxThread.ask(shell.activityOpen()::get)).isTrue();

        Desktop.act(() -> shell.showGuide("map.md"));
        command(KeyCode.J);

        assertThat(FxThread.ask(shell.activityOpen()::get)).isTrue();
        assertThat(open("Cluster")).isNotEmpty().allMatch(MenuItem::isDisable);
        Desktop.act(shell::closeDialog);
        assertThat(open("Cluster").getFirst().isDisable()).isFalse();
    }

    @Test
    void noAcceleratorIsAKeyThatEditsText() {
        SampleActions.in(shell.actions());
        offerDelete();

        var accelerators =
                Stream.of("Cluster", "Edit", "View", "Actions", "Selection", "Help")
                        .flatMap(menu -> open(menu).stream())
                        .map(MenuItem::getAccelerator)
                        .filter(KeyCodeCombination.class::isInstance)
                        .map(KeyCombination::getName);

        assertThat(accelerators)
                .isNotEmpty()
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("Meta.[KIJ1-9]"));
    }

    @Test
    void commandQAsksAboutUnfinishedWork() {
        Desktop.act(() ->
                shell.unfinished()
                        .add(Phrase.verbatim("An upload ends."), () -> true, new Lifetime()));
        command(KeyCode.Q);
        command(KeyCode.Q);
        assertThat(console.says("An upload ends.")).isTrue();
        assertThat(FxThread.ask(console.scene().getWindow()::isShowing)).isTrue();

        Desktop.act(console.find("#unfinished-leave", Button.class)::fire);

        assertThat(FxThread.ask(console.scene().getWindow()::isShowing)).isFalse();
    }

    /// Calls what JavaFX calls for Quit in the application menu and in the Dock.
    @Test
    void theSystemsQuitAsksToo() {
        Desktop.act(() -> {
            shell.unfinished().add(Phrase.verbatim("An upload ends."), () -> true, new Lifetime());
            var toolkit = com.sun.glass.ui.Application.GetApplication();
            toolkit.getEventHandler().handleQuitAction(toolkit, 0);
        });

        assertThat(console.says("Quit anyway")).isTrue();
        assertThat(FxThread.ask(console.scene().getWindow()::isShowing)).isTrue();
    }

    private List<String> offerDelete() {
        var deleted = new CopyOnWriteArrayList<String>();
        var action =
                Action.of(
                        "delete",
                        Phrase.verbatim("Delete…"),
                        MaterialDesignD.DELETE,
                        Entity.Member.class::isInstance,
                        member -> deleted.add(member.name()));
        Desktop.act(() -> shell.actions().add(action.on("Delete"), new Lifetime()));
        select("node3");
        return deleted;
    }

    private void select(String member) {
        Desktop.act(() -> shell.selection().select(new Entity.Member(member)));
    }

    private void command(KeyCode code) {
        var key = new KeyEvent(KeyEvent.KEY_PRESSED, "", "", code, false, false, false, true);
        Desktop.act(() -> console.scene().getFocusOwner().fireEvent(key));
        Desktop.settle();
    }

    private List<MenuItem> open(String title) {
        Desktop.settle();
        var bar = console.find(".menu-bar", MenuBar.class);
        return FxThread.ask(() -> {
            var menu = bar.getMenus().filtered(one -> one.getText().equals(title)).getFirst();
            menu.show();
            menu.hide();
            return List.copyOf(menu.getItems());
        });
    }
}
