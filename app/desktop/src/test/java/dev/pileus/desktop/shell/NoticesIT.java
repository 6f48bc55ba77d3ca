package dev.pileus.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.WindowNotice.Choice.Role;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
@Slow
class NoticesIT {
    @TempDir private static Path settings;

    private final SampleConsole console = SampleConsole.usual(settings);

    @BeforeEach
    void openActivity() {
        Desktop.act(() -> console.shell().activityOpen().set(true));
        Desktop.settle();
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void offersWhatCanBeDoneAndLeaves() {
        List<String> done = new CopyOnWriteArrayList<>();
        var choice = new WindowNotice.Choice(Phrase.verbatim("Try again"), () -> done.add("again"));
        tell(
                new WindowNotice(
                        Tone.CAUTION, Phrase.verbatim("node2 was not restored"), List.of(choice)));
        tell(WindowNotice.of(Tone.DANGER, Phrase.verbatim("No member answers since 15:41")));
        console.photograph("notices");

        console.robot().clickOn("Try again");

        assertThat(done).containsExactly("again");
        assertThat(console.says("node2 was not restored")).isFalse();
        assertThat(console.says("No member answers since 15:41")).isTrue();
    }

    @Test
    void nameTheirClusterAndLoseTheirButtonsOnceItIsLeft() {
        var shell = console.shell();
        var undo = List.of(new WindowNotice.Choice(Phrase.verbatim("Undo"), () -> {}));
        Desktop.act(() -> {
            shell.showSuccessesFor(Duration.ofHours(1));
            shell.notices()
                    .add(WindowNotice.of(Tone.CAUTION, Phrase.verbatim("Settings were not saved")));
            shell.tell(Tone.CAUTION, Phrase.verbatim("This connection is read-only"));
            shell.tell(new WindowNotice(Tone.OK, Phrase.verbatim("node1 is restored"), undo));
            shell.tell(new WindowNotice(Tone.DANGER, Phrase.verbatim("node2 has failed"), undo));
            shell.tell(new WindowNotice(Tone.OK, Phrase.verbatim("node3 is empty"), undo));
            shell.leaveCluster();
        });
        console.photograph("notices-of-left-cluster");

        assertThat(FxThread.ask(() -> List.copyOf(shell.notices())))
                .allMatch(notice -> notice.choices().isEmpty())
                .map(notice -> shell.messages().get().text(notice.text()))
                .containsExactly(
                        "Settings were not saved",
                        "prod-east: This connection is read-only",
                        "prod-east: node2 has failed",
                        "prod-east: node3 is empty");
    }

    @Test
    void takesOneLineAndShowsTheRestOnRequest() {
        var words = "Since 15:41 the cluster cannot be read; " + "why ".repeat(60) + "end";
        tell(WindowNotice.of(Tone.DANGER, Phrase.verbatim(words)));
        console.photograph("notice-long");

        assertThat(bounds(".notice").getHeight()).isEqualTo(36);

        console.click("#notice-unfold");
        console.photograph("notice-unfolded");

        var bar = console.find(".notice .label", Label.class);
        assertThat(FxThread.ask(bar::isTextTruncated)).isFalse();
        assertThat(FxThread.ask(bar::getText)).isEqualTo(words);
    }

    @Test
    void keepsLineBreaksAndAFailedRequestBehindTheLink() {
        tell(WindowNotice.of(Tone.CAUTION, Phrase.verbatim("first\nsecond")));
        assertThat(bounds(".notice").getHeight()).isEqualTo(36);
        assertThat(console.shows("#notice-unfold")).isFalse();

        tell(
                WindowNotice.of(
                        Tone.DANGER, new Phrase.Failed(Phrase.verbatim("No space"), "PUT /1.0")));
        assertThat(console.says("PUT /1.0")).isFalse();
        console.click("#notice-unfold");

        assertThat(console.says("PUT /1.0")).isTrue();
    }

    @Test
    void saysWhatTheUserWaitsFor() {
        var wait = FxThread.ask(() -> console.shell().await(Phrase.verbatim("Connecting…")));
        assertThat(console.says("Connecting…")).isTrue();

        Desktop.act(wait::close);

        assertThat(console.says("Connecting…")).isFalse();
    }

    @Test
    void neitherMoveNorCoverTheView() {
        var view = bounds("#view");
        for (int index = 0; index < 6; index++) {
            tell(
                    WindowNotice.of(
                            Tone.DANGER, Phrase.verbatim("node" + index + " was not restored")));
        }

        assertThat(bounds("#view")).isEqualTo(view);
        assertThat(shownBounds()).hasSize(3).noneMatch(view::intersects);
        assertThat(console.says("+3")).isTrue();
        var pane = bounds(".activity-place > *");
        assertThat(shownBounds()).noneMatch(pane::intersects);

        console.click("#notices-more");
        assertThat(shownBounds()).hasSize(6);
    }

    @Test
    void appearOnTheWelcomePageToo() {
        Desktop.act(() -> console.shell().clusters().open().set(Optional.empty()));
        tell(WindowNotice.of(Tone.CAUTION, Phrase.verbatim("prod-east was not reopened.")));
        console.photograph("notice-welcome");

        assertThat(shownBounds()).hasSize(1).noneMatch(bounds(".welcome-card")::intersects);
    }

    @Test
    void showALongErrorBelowAFoldedActivityPane() {
        Desktop.act(() -> console.shell().activityOpen().set(false));
        tell(WindowNotice.of(Tone.DANGER, Phrase.verbatim("older")));
        tell(WindowNotice.of(Tone.DANGER, Phrase.verbatim("why ".repeat(90))));
        console.photograph("notices-folded");

        assertThat(shownBounds())
                .hasSize(1)
                .noneMatch(bounds("#view")::intersects)
                .allMatch(bar -> bar.getMinY() >= bounds(".activity-head").getMaxY());
        console.assertNothingCut("#notices");
    }

    @Test
    void aSuccessResizesNothingAndAnErrorGivesItsRoomBack() {
        Desktop.act(() -> console.shell().activityOpen().set(false));
        Desktop.settle();
        var view = bounds("#view");
        tell(WindowNotice.of(Tone.OK, Phrase.verbatim("node1 is restored")));
        assertThat(bounds("#view")).isEqualTo(view);

        tell(WindowNotice.of(Tone.DANGER, Phrase.verbatim("node2 was not restored")));
        assertThat(bounds("#view").getHeight()).isLessThan(view.getHeight());
        console.click(".notice .tool");
        await().until(() -> bounds("#view").equals(view));
    }

    @Test
    void theReasonForARefusedClickLeaves() {
        Desktop.act(() -> {
            console.shell().showSuccessesFor(Duration.ofHours(1));
            console.shell().hint(Phrase.verbatim("node5 is away"));
            console.shell().hint(Phrase.verbatim("node6 is away"));
        });
        assertThat(console.says("node6 is away")).isTrue();

        console.robot().moveTo(console.node("#search"));
        Desktop.act(() -> console.shell().showSuccessesFor(Duration.ofMillis(1)));
        await().until(() -> shownBounds().isEmpty());
    }

    @Test
    void theReasonForARefusedClickHidesNoUndo() {
        Desktop.act(() -> console.shell().showSuccessesFor(Duration.ofHours(1)));
        var undo = new WindowNotice.Choice(Phrase.verbatim("Take back"), Role.UNDO, () -> {});
        var success =
                new WindowNotice(Tone.OK, Phrase.verbatim("node3 was changed"), List.of(undo));
        tell(success);

        Desktop.act(() -> console.shell().hint(Phrase.verbatim("node5 is away")));

        assertThat(console.shell().noticeBoard().shown()).hasSize(2).contains(success);
    }

    @Test
    void aSuccessLeavesButCanStillBeUndoneAndADangerStays() {
        List<String> undone = new CopyOnWriteArrayList<>();
        Desktop.act(() -> console.shell().showSuccessesFor(Duration.ofHours(1)));
        tell(WindowNotice.of(Tone.DANGER, Phrase.verbatim("node2 was not restored")));
        for (var name : List.of("node3", "node4")) {
            var undo =
                    new WindowNotice.Choice(
                            Phrase.verbatim("Take back"), Role.UNDO, () -> undone.add(name));
            tell(new WindowNotice(Tone.OK, Phrase.verbatim(name + " was changed"), List.of(undo)));
        }
        assertThat(console.says("node3 was changed")).isFalse();
        assertThat(console.says("node4 was changed")).isTrue();

        console.robot().moveTo(console.node("#search"));
        Desktop.act(() -> console.shell().showSuccessesFor(Duration.ofMillis(1)));
        await().until(() -> !console.says("node4 was changed"));
        assertThat(console.says("node2 was not restored")).isTrue();

        console.robot().push(KeyCode.CONTROL, KeyCode.Z);
        assertThat(undone).containsExactly("node4");
    }

    private Bounds bounds(String selector) {
        var node = console.node(selector);
        return FxThread.ask(() -> node.localToScene(node.getLayoutBounds()));
    }

    private List<Bounds> shownBounds() {
        return FxThread.ask(() ->
                console.scene().getRoot().lookupAll(".notice").stream()
                        .filter(Node::isVisible)
                        .map(bar -> bar.localToScene(bar.getLayoutBounds()))
                        .toList());
    }

    private void tell(WindowNotice notice) {
        Desktop.act(() -> console.shell().notices().add(notice));
        Desktop.settle();
    }
}
