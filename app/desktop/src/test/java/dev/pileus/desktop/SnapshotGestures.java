package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.PileusCluster;
import java.util.ArrayList;
import java.util.List;

/// Gestures on snapshots, and on several volumes at once, whose member dies. Leaves nothing behind.
final class SnapshotGestures {
    private static final List<String> VOLUMES = List.of("left", "right");

    private final ProjectUser user;
    private final LiveConsole window;
    private final List<WindowNotice> failures = new ArrayList<>();

    SnapshotGestures(ProjectUser user) {
        this.user = user;
        this.window = user.window();
    }

    /// Ends with an open plan, so that the member dies between the plan and its execution.
    void beforeTheFailure() {
        for (var volume : VOLUMES) {
            user.client(
                    "storage volume create default %s --target %s".formatted(volume, user.home()));
        }
        user.client("storage volume snapshot create default left monday");
        user.client("snapshot create web monday");
        window.awaitShown("the new volumes", () -> window.shows("#volume-right"));
        user.toPlan(() -> user.act("forget", "web"));
    }

    void whileTheMemberIsDown() {
        failures.add(user.confirm(Tone.DANGER));
        for (var verb : List.of("revert", "forget")) {
            window.dismissNotices();
            user.act(verb, "web");
            window.awaitNotice("GET /1.0/instances/web/snapshots");
            changeVolumeSnapshot(verb);
        }

        tickVolumes();
        user.selected("snapshot");
        user.toPlan(() -> window.type("#wizard-name", "friday"));
        failures.add(user.confirm(Tone.DANGER));
        user.selected("move");
        user.toPlan(() -> window.choose("#wizard-value", "m1"));
        user.confirm(Tone.DANGER);
        user.selected("delete");
        user.confirm(Tone.DANGER);
        tickVolumes();
    }

    /// Our engine lists a volume's snapshots from its database; Incus asks the member.
    private void changeVolumeSnapshot(String verb) {
        window.dismissNotices();
        user.volume(verb, "left");
        if (user.cluster() instanceof PileusCluster) {
            user.toPlan(() -> window.choose("#volume-target", "monday"));
            failures.add(user.confirm(Tone.DANGER));
        } else {
            window.awaitNotice("/volumes/custom/left/snapshots");
        }
    }

    private void tickVolumes() {
        VOLUMES.forEach(volume -> window.click("#select-volume-" + volume));
    }

    void afterItsReturn() {
        assertThat(user.client("snapshot list web -f csv")).contains("monday");
        failures.forEach(user::retry);
        assertThat(user.client("snapshot list web -f csv")).isEmpty();
        for (var volume : VOLUMES) {
            assertThat(user.client("storage volume snapshot list default " + volume))
                    .contains("friday");
            user.client("storage volume delete default " + volume);
        }
    }
}
