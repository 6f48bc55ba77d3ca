package dev.pileus.desktop.shell;

import dev.pileus.desktop.shell.WindowNotice.Choice.Role;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import javafx.animation.PauseTransition;
import javafx.collections.FXCollections;
import javafx.collections.ListChangeListener;
import javafx.collections.ObservableList;

/// Decides which notices are shown. A success notice is shown until it times out or a newer one
/// arrives; it then stays in the list, so that Ctrl+Z can still run its Undo. FX thread only.
final class NoticeBoard {
    /// The maximum number of success notices that are kept after they have timed out.
    private static final int REMEMBERED = 20;

    private final ObservableList<WindowNotice> all = FXCollections.observableArrayList();
    private final ObservableList<WindowNotice> shown = FXCollections.observableArrayList();
    private final PauseTransition timer = new PauseTransition(javafx.util.Duration.seconds(12));
    private final Set<WindowNotice> ofCluster = new HashSet<>();
    private Optional<WindowNotice> success = Optional.empty();
    private Optional<WindowNotice> hint = Optional.empty();
    private BooleanSupplier held = () -> false;

    NoticeBoard() {
        all.addListener(this::changed);
        timer.setOnFinished(_ -> expire());
    }

    /// Returns the modifiable list of all notices, newest last.
    ObservableList<WindowNotice> all() {
        return all;
    }

    /// Returns the notices to show, newest first.
    ObservableList<WindowNotice> shown() {
        return shown;
    }

    /// Sets how long a success notice is shown, and restarts the timer of the one that is showing.
    void showSuccessesFor(Duration time) {
        timer.stop();
        timer.setDuration(javafx.util.Duration.millis((double) time.toMillis()));
        timer.playFromStart();
    }

    /// Keeps a success notice visible past its timeout while `held` is true, e.g. while the mouse
    /// is over it.
    void holdWhile(BooleanSupplier held) {
        this.held = held;
    }

    /// Hides the success notice and the hint when they time out.
    private void expire() {
        if (held.getAsBoolean()) {
            timer.playFromStart();
            return;
        }
        timer.stop();
        success = Optional.empty();
        hint.ifPresent(this::dismiss);
        var successes = all.stream().filter(this::timesOut).toList();
        successes.stream().limit(Math.max(0, successes.size() - REMEMBERED)).forEach(all::remove);
        update();
    }

    /// Hides the success notice early. Its Undo stays available.
    void hideSuccess() {
        success = Optional.empty();
        update();
    }

    /// Removes a notice and all notices equal to it.
    void dismiss(WindowNotice notice) {
        all.removeIf(notice::equals);
    }

    /// Shows a notice as the newest one. Removes an equal notice, and earlier success notices that
    /// have no button other than "Details".
    ///
    /// @param aboutCluster whether [#leaveCluster] applies to it
    void tell(WindowNotice notice, boolean aboutCluster) {
        all.removeIf(old ->
                old.equals(notice)
                        || (timesOut(old)
                                && old.choices().stream()
                                        .allMatch(one -> one.role() == Role.DETAILS)));
        all.add(notice);
        if (aboutCluster) {
            ofCluster.add(notice);
        }
    }

    /// Shows a notice in place of the previous hint, for as long as a success is shown.
    void hint(WindowNotice notice) {
        hint.ifPresent(this::dismiss);
        hint = Optional.of(notice);
        tell(notice, false);
    }

    /// Puts the name of the cluster that is being left before its visible notices, and removes
    /// their buttons. The next cluster may have members and instances of the same names.
    void leaveCluster(String name) {
        hint.ifPresent(this::dismiss);
        var visible = shown.reversed().stream().filter(ofCluster::contains).toList();
        all.removeAll(Set.copyOf(ofCluster));
        visible.forEach(notice -> all.add(notice.from(name)));
    }

    private void changed(ListChangeListener.Change<? extends WindowNotice> change) {
        while (change.next()) {
            for (var added : change.getAddedSubList()) {
                if (added.tone() == Tone.OK) {
                    success = Optional.of(added);
                }
                if (timesOut(added)) {
                    timer.playFromStart();
                }
            }
        }
        update();
    }

    private void update() {
        ofCluster.retainAll(all);
        var wanted =
                all.reversed().stream()
                        .filter(notice ->
                                notice.tone() != Tone.OK || success.equals(Optional.of(notice)))
                        .distinct()
                        .toList();
        if (!shown.equals(wanted)) {
            shown.setAll(wanted);
        }
    }

    /// Returns whether a notice is hidden after a while: a success, or the newest hint.
    boolean timesOut(WindowNotice notice) {
        return notice.tone() == Tone.OK || hint.equals(Optional.of(notice));
    }
}
