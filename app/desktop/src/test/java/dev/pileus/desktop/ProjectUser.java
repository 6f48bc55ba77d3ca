package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.shell.WindowNotice.Choice.Role;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.RealCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Makes gestures on the instances and volumes of one project, which has an instance `web`.
///
/// @param home the member that has the instances and volumes; not the leader
/// @param project in which commands of the stock client run
record ProjectUser(RealCluster cluster, LiveConsole window, String home, String project) {
    static final String PROJECT = "shop";

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final InstanceKey WEB = new InstanceKey(PROJECT, "web");

    /// Cancels a gesture, has the server refuse it, and tries it again.
    ///
    /// @param gesture leads to its last dialog
    /// @param state command whose output the gesture changes
    /// @param obstacle command after which the server refuses
    /// @param remedy command that removes the obstacle
    void refused(Runnable gesture, String state, String obstacle, String remedy) {
        refused(gesture, state, () -> client(obstacle), () -> client(remedy));
    }

    /// The same where more than a command is needed.
    void refused(Runnable gesture, String state, Runnable obstacle, Runnable remedy) {
        refused(gesture, () -> client(state), obstacle, remedy);
    }

    /// The same where only a part of a command's output is the state.
    void refused(Runnable gesture, Supplier<?> state, Runnable obstacle, Runnable remedy) {
        var before = state.get();
        gesture.run();
        await("a dialog").atMost(TIMEOUT).until(() -> window.shows(".dialog-card"));
        Stream.of("#plan-cancel", "#wizard-cancel").filter(window::shows).forEach(window::click);

        gesture.run();
        await("a dialog").atMost(TIMEOUT).until(() -> window.shows(".dialog-card"));
        obstacle.run();
        var failure = confirm(Tone.DANGER);
        remedy.run();
        assertThat(state.get()).isEqualTo(before);

        retry(failure);
        assertThat(state.get()).isNotEqualTo(before);
    }

    void retry(WindowNotice failure) {
        Desktop.act(failure.choices().getLast().run());
        confirm(Tone.OK);
    }

    /// Confirms the open dialog, and returns the notice of the outcome.
    WindowNotice confirm(Tone expected) {
        var outcome = confirm();
        assertThat(outcome.tone()).as("%s", window.notices()).isEqualTo(expected);
        return outcome;
    }

    /// The same with any outcome.
    WindowNotice confirm() {
        await("a dialog").atMost(TIMEOUT).until(() -> window.shows(".dialog-card"));
        window.dismissNotices();
        window.click(window.shows("#plan-run") ? "#plan-run" : "#wizard-next");
        window.awaitShown("an outcome", () -> outcome().isPresent());
        return outcome().orElseThrow();
    }

    private Optional<WindowNotice> outcome() {
        var notices = window.console().shell().notices();
        return FxThread.ask(() -> notices.stream().filter(ProjectUser::isOutcome).findFirst());
    }

    private static boolean isOutcome(WindowNotice notice) {
        return notice.choices().stream().anyMatch(choice -> choice.role() == Role.DETAILS);
    }

    void toPlan(Runnable form) {
        form.run();
        window.click("#wizard-next");
        window.awaitClickable("#plan-run");
    }

    void act(String verb, String instance, String... name) {
        awaitCurrent();
        window.act("instance." + verb, new Entity.Instance(PROJECT, instance));
        Stream.of(name)
                .forEach(typed ->
                        window.type(
                                verb.equals("copy") ? "#instance-name" : "#wizard-name", typed));
    }

    /// Returns the ids of the actions that an instance has now.
    List<String> offeredFor(String instance) {
        var actions = window.console().shell().actions();
        var entity = new Entity.Instance(PROJECT, instance);
        return FxThread.ask(() -> actions.offeredFor(entity).stream().map(Action::id).toList());
    }

    void volume(String verb, String volume, String... name) {
        awaitCurrent();
        window.act("volume." + verb, new Entity.Volume("default", PROJECT, volume, home));
        Stream.of(name).forEach(typed -> window.type("#volume-name", typed));
    }

    /// Waits until the console has seen that an obstacle was removed.
    private void awaitCurrent() {
        window.awaitImage("web", TIMEOUT, image -> image.instance(WEB).isPresent());
    }

    void awaitDevice(String name) {
        window.awaitImage(
                "the device",
                TIMEOUT,
                image ->
                        image.instance(WEB)
                                .filter(web -> web.devices().containsKey(name))
                                .isPresent());
    }

    void attach(String volume) {
        volume("attach", volume);
        window.choose("#volume-target", PROJECT + "/web");
    }

    void newVolume(String name) {
        window.click("#do-volume-create");
        window.type("#volume-name", name);
        window.choose("#volume-target", home);
    }

    void selected(String verb) {
        window.pick("#volumes-selected", "menu-volumes-" + verb);
    }

    String client(String command) {
        return cluster.client((command + " --project " + project).split(" ", -1));
    }
}
