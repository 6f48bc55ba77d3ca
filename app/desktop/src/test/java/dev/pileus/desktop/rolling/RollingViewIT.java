package dev.pileus.desktop.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.api.Profile;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.RunState.Status;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.scene.control.ListView;
import javafx.scene.control.TextArea;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(Desktop.class)
@SuppressWarnings("NullAway.Init") // each test opens the window in the size that it needs
@Slow
class RollingViewIT {
    private static final Hold OVERDUE =
            new Hold(
                    Hold.Kind.OVERDUE,
                    List.of("node3"),
                    Step.REBOOT,
                    List.of(
                            new Remark(
                                    Tone.CAUTION,
                                    Phrase.verbatim("node3 is not back after 10 min."),
                                    Phrase.verbatim("The run goes on by itself when it answers."))),
                    Map.of(),
                    List.of(Choice.RETRY, Choice.SKIP),
                    Set.of());

    @TempDir static Path settings;

    private RollingWindow window;
    private SampleConsole console;
    private ScriptedControl control;

    private void open(String size) {
        window = new RollingWindow(settings, size);
        console = window.console;
        control = window.control;
    }

    private void show(SampleRun run, String size) {
        open(size);
        control.publish(run.state());
        window.wire();
        window.showView();
        console.awaitSaid("Update and reboot");
    }

    @AfterEach
    void close() {
        window.close();
    }

    @Test
    void showsThatTheRunWaitsForCeph() {
        show(SampleRun.waitingForCeph(), "1440x900");

        console.awaitSaid("Ceph cannot do without node3 now.");
        console.photograph("rolling-ceph");
        assertThat(console.says("node3 is rebooting")).isFalse();
    }

    @Test
    void offersTheOutputOfAFailedReadinessCommand() {
        var remark =
                new Remark(
                        Tone.CAUTION,
                        Phrase.of("rollingrun.ready.failed", "queue", "node2"),
                        Phrase.verbatim("The command exited with status 1.\n> no broker\n> retry"));
        var hold =
                new Hold(
                        Hold.Kind.GATE,
                        List.of("node3"),
                        Step.EVACUATE,
                        List.of(remark),
                        Map.of(),
                        List.of(Choice.RESUME, Choice.APPROVE),
                        Set.of("unready"));
        show(SampleRun.rebooting().held(hold), "1440x900");

        console.awaitSaid("queue is on node2, but is not ready.");
        assertThat(console.says("no broker")).isFalse();
        console.click("#rolling-show-output");
        String output = FxThread.ask(((TextArea) console.node(".remark-output"))::getText);
        assertThat(output).isEqualTo("no broker\nretry");
        console.photograph("rolling-unready");
    }

    @Test
    void showsARunAndPassesOnItsControls() {
        show(SampleRun.rebooting(), "1440x900");

        assertThat(
                        List.of(
                                "Update and reboot 5 members",
                                "Reboot in turn",
                                "node3 is rebooting (3 of 5). About 18 minutes left.",
                                "6.0.4 → 7.0.2",
                                "6:00",
                                "2:05",
                                "BEFORE NODE2 STARTS",
                                "waiting 0:48 of 10:00",
                                "Pause after node3"))
                .allMatch(console::says);
        window.photographInAllLooks("rolling");

        console.click("#rolling-pause");
        window.awaitCalls("pause true");
        console.click("#rolling-ask");
        window.awaitCalls("pause true", "ask true");
        console.click("#rolling-stop");
        console.awaitSaid("A stopped run cannot be resumed.");
        console.photograph("rolling-stop");
        console.click("#rolling-cancel");
        assertThat(control.calls).doesNotContain("stop");
        console.click("#rolling-stop");
        console.click("#rolling-confirm");
        window.awaitCalls("pause true", "ask true", "stop");

        var left = new AtomicBoolean();
        Desktop.act(() -> console.shell().unfinished().beforeSwitching(() -> left.set(true)));
        console.awaitSaid("It is saved, and resumes when you open this cluster again.");
        assertThat(left).isFalse();
    }

    @Test
    void raisesAnAlertWhenItPausesInTheBackground() {
        show(SampleRun.rebooting(), "1100x700");
        var shell = console.shell();
        var delivered = new CopyOnWriteArrayList<Remark>();
        Desktop.act(() -> {
            shell.alerts().deliverTo(delivered::add);
            shell.alerts().foreground().set(false);
        });

        control.publish(SampleRun.rebooting().held(OVERDUE).state());

        await().until(() -> !delivered.isEmpty());
        assertThat(shell.messages().get().text(delivered.getFirst().sentences()))
                .contains("waits for you", "node3 is not back after 10 min.");
    }

    @Test
    void saysWhyItPausesAndAsksBeforeRepeatingAStep() {
        show(SampleRun.rebooting(), "1100x700");
        window.photographInAllLooks("rolling-small");
        window.show(View.Place.MEMBERS);

        control.publish(SampleRun.rebooting().held(OVERDUE).state());

        console.awaitSaid("The rolling maintenance waits for you. node3 is not back after 10 min.");
        Desktop.act(() -> console.shell().notices().clear());
        window.showView();
        console.awaitSaid("Skip “Reboot”");
        console.photograph("rolling-paused");
        console.click("#rolling-retry");
        console.awaitSaid("will run once more on node3");
        assertThat(control.calls).isEmpty();
        console.click("#rolling-confirm");
        window.awaitCalls("RETRY REBOOT [node3]");

        console.click("#rolling-amend");
        console.type("#rolling-destination", "admin@{address}");
        console.click("#wizard-next");
        window.awaitCalls("RETRY REBOOT [node3]", "amend admin@{address}");
    }

    @Test
    void showsTheCommandOfAManualStepAndTheOutputOfAMember() {
        var manual =
                new Hold(
                        Hold.Kind.MANUAL,
                        List.of("node3"),
                        Step.REBOOT,
                        List.of(new Remark(Tone.ACCENT, Phrase.verbatim("Reboot node3 now."))),
                        Map.of("node3", "restart-host node3"),
                        List.of(Choice.CONFIRM),
                        Set.of());
        show(
                SampleRun.rebooting()
                        .step(
                                "node5",
                                Step.UPDATE,
                                StepState.Status.DONE,
                                "Setting up incus (7.0.2)")
                        .held(manual),
                "1440x900");

        assertThat(List.of("Run as root on node3:", "restart-host node3", "Copy"))
                .allMatch(console::says);
        Desktop.act(
                ((ListView<?>) console.node("#rolling-members")).getSelectionModel()::selectFirst);
        console.awaitSaid("Output of node5");
        assertThat(FxThread.<String>ask(((TextArea) console.node("#rolling-output"))::getText))
                .isEqualTo("Update: done\nSetting up incus (7.0.2)");
        console.photograph("rolling-manual");
        console.click("#rolling-confirm");
        window.awaitCalls("CONFIRM REBOOT [node3]");
    }

    @Test
    void keepsShowingAnUpdateWhileTheApiIsAway() {
        show(SampleRun.updating(), "1440x900");

        console.show(ClusterImage.nothing());

        assertThat(
                        List.of(
                                "Updating the daemons on all members.",
                                "6.0.4 · waits",
                                "6.0.4 · behind",
                                "Pause after the update"))
                .allMatch(console::says);
        console.show(RollingWindow.IMAGE);
        console.photograph("rolling-update");
        console.click("#rolling-tab-versions");
        console.awaitSaid(
                "Behind: node3, node2, node1. Starting, or waiting for the others: node5, node4.");
        console.click("#rolling-tab-run");
        control.publish(SampleRun.finished().state());
        console.awaitSaid("5 members were updated and rebooted.");
        assertThat(console.says("All members serve 7.0.2.")).isTrue();
        assertThat(console.shows("#rolling-stop")).isFalse();
        console.photograph("rolling-finished");
    }

    @Test
    void drawsOnlyTheVisibleRowsOfAThousandMembers() {
        show(SampleRun.rebooting(1000, 400), "1440x900");

        console.awaitSaid("node400 is rebooting (601 of 1,000). About 40 hours left.");
        console.awaitSaid("node399");
        assertThat(FxThread.ask(() -> console.node("#rolling-members").lookupAll(".list-cell")))
                .hasSizeLessThan(40);
        console.photograph("rolling-1000");
    }

    @Test
    void resumesASavedRunWhenTheClusterIsOpened() {
        open("1440x900");
        control.publish(SampleRun.rebooting().in(Status.INTERRUPTED).state());

        window.wire();

        console.awaitSaid("The rolling maintenance that began at 15:12 was saved, and is resumed.");
        console.awaitSaid("node3 is rebooting");
        assertThat(control.calls).containsExactly("attach");
    }

    /// The sample's last step began two minutes ago; a negative age is a clock that was set back.
    @ParameterizedTest
    @ValueSource(strings = {"PT13M", "P30D", "-PT2H"})
    void leavesAnOldRunToTheAdministrator(Duration age) {
        open("1100x700");
        control.publish(SampleRun.rebooting().earlierBy(age).in(Status.INTERRUPTED).state());

        window.wire();

        console.awaitSaid("It waits until you resume or stop it.");
        console.awaitSaid("The run is interrupted");
        console.photograph("rolling-old");
        assertThat(control.calls).isEmpty();
        Desktop.act(() -> console.shell().notices().clear());
        console.click("#rolling-attach");
        window.awaitCalls("attach");
    }

    @Test
    void leavesASavedRunAloneOnAReadOnlyConnection() {
        open("1440x900");
        window.readOnly = true;
        control.publish(SampleRun.rebooting().in(Status.INTERRUPTED).state());

        window.wire();

        console.awaitSaid("It is not resumed, because this connection is read-only.");
        window.showView();
        console.awaitSaid("The run is interrupted");
        Desktop.act(() -> console.shell().notices().clear());
        console.click("#rolling-attach");
        console.awaitSaid("This connection is marked read-only");
        assertThat(control.calls).isEmpty();
    }

    @Test
    void onlyShowsARunThatAnotherConsoleDrives() {
        show(SampleRun.rebooting().in(Status.ELSEWHERE), "1440x900");

        console.awaitSaid("Pause or stop it there");
        assertThat(List.of("#rolling-stop", "#rolling-pause", "#rolling-attach", "#rolling-new"))
                .noneMatch(console::shows);
        assertThat(control.calls).isEmpty();
    }

    @Test
    void showsTheVersionsAndTheRunOfAnotherComputerWithoutARunOfItsOwn() {
        open("1440x900");
        control.board = SampleRun.updating().state().versions();
        window.wire();
        window.showView();
        console.awaitSaid("The members have different versions.");
        assertThat(window.isDisabled("#rolling-new")).isFalse();
        console.photograph("rolling-versions");

        console.show(withMarker());

        console.awaitSaid("kim@laptop");
        assertThat(window.isDisabled("#rolling-new")).isTrue();
        console.photograph("rolling-held");
        console.click("#rolling-release");
        console.click("#rolling-confirm");
        window.awaitCalls("release other");
    }

    @Test
    void reportsASavedRunThatCannotBeRead() {
        open("1440x900");
        control.unreadable =
                Optional.of(new IllegalStateException("the file is of a newer version"));

        window.wire();

        console.awaitSaid("the file is of a newer version");
        assertThat(window.notices()).hasSize(1);
    }

    private static ClusterImage withMarker() {
        var marker =
                Json.mapper()
                        .convertValue(
                                Map.of(
                                        "name",
                                        RunMarker.PROFILE,
                                        "project",
                                        "default",
                                        "config",
                                        Map.of(
                                                "user.pileus.run",
                                                "other",
                                                "user.pileus.holder",
                                                "kim@laptop")),
                                Profile.class);
        var image = RollingWindow.IMAGE;
        var before = image.definitions();
        return new ClusterImage(
                SampleCluster.NOW,
                image.link(),
                image.server(),
                image.cluster(),
                image.members(),
                image.groups(),
                image.instances(),
                image.operations(),
                image.warnings(),
                image.certificates(),
                image.unread(),
                new ClusterDefinitions(
                        before.pools(),
                        before.networks(),
                        before.images(),
                        before.holders(),
                        List.of(marker),
                        before.projects()),
                Set.of(),
                image.observations());
    }
}
