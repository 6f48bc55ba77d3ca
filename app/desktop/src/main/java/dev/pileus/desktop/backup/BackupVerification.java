package dev.pileus.desktop.backup;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupSummary;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.ProgressBar;

/// Verifies one backup at a time in the background, and draws the progress. FX thread only.
final class BackupVerification {
    private static final double STEPS = 500;

    private final ClusterContext context;
    private final BackupBrowser browser;
    private final ObjectProperty<Optional<Step>> step =
            new SimpleObjectProperty<>(Optional.empty());
    private Lifetime running = new Lifetime();

    private record Step(BackupSummary backup, long done) {}

    BackupVerification(ClusterContext context, BackupBrowser browser) {
        this.context = context;
        this.browser = browser;
    }

    ObservableValue<Boolean> isRunning() {
        return step.map(Optional::isPresent);
    }

    void start(StoredBackup backup, BackupSummary summary) {
        var run = context.lifetime().child();
        running = run;
        step.set(Optional.of(new Step(summary, 0)));
        run.atEnd(() -> step.set(Optional.empty()));
        context.shell().unfinished().add(Phrase.of("backups.verify.unfinished"), () -> true, run);
        // The task outlives the run and ends by itself: an interrupted read would count as damage.
        context.tasks()
                .<List<Phrase>>start(
                        "verify a backup",
                        new Lifetime(),
                        () -> BackupVerifier.verify(backup, progress(summary, run)),
                        problems -> end(run, () -> report(backup, summary, problems)),
                        failure -> end(run, () -> context.report(failure)));
    }

    /// Creates the line of progress, which takes no room while nothing is verified.
    Node bar(Messages messages, Lifetime shown) {
        var text = Widgets.label("");
        var bar = new ProgressBar();
        Widgets.stretch(bar);
        var cancel =
                Widgets.link(
                        "backup-verify-cancel",
                        messages.text("wizard.cancel"),
                        () -> running.close());
        var line = Widgets.styled(Widgets.row(16, text, bar, cancel), "work");
        shown.follow(
                step,
                now -> {
                    Widgets.show(line, now.isPresent());
                    if (now.orElse(null) instanceof Step(var backup, long done)) {
                        text.setText(
                                messages.text(
                                        Phrase.of(
                                                "backups.verify.progress",
                                                new Phrase.FullMoment(backup.startedAt()),
                                                new Phrase.Bytes(done),
                                                new Phrase.Bytes(backup.bytes()))));
                        bar.setProgress((double) done / Math.max(1, backup.bytes()));
                    }
                });
        return line;
    }

    private LongConsumer progress(BackupSummary backup, Lifetime run) {
        var told = new AtomicLong();
        return done -> {
            if (run.hasEnded()) {
                throw new CancellationException();
            }
            if (done - told.get() > backup.bytes() / STEPS) {
                told.set(done);
                FxThread.later(() -> {
                    if (!run.hasEnded()) {
                        step.set(Optional.of(new Step(backup, done)));
                    }
                });
            }
        };
    }

    private static void end(Lifetime run, Runnable report) {
        if (!run.hasEnded()) {
            run.close();
            report.run();
        }
    }

    private void report(StoredBackup backup, BackupSummary summary, List<Phrase> problems) {
        var time = new Phrase.FullMoment(summary.startedAt());
        var shell = context.shell();
        if (!problems.isEmpty()) {
            shell.tell(Tone.DANGER, Phrase.of("backups.verify.damaged", time, problems.getFirst()));
        } else if (backup.manifest().filter(BackupManifest::isComplete).isPresent()) {
            shell.tell(Tone.OK, Phrase.of("backups.verify.intact", time));
        } else {
            shell.tell(Tone.CAUTION, Phrase.of("backups.verify.incomplete", time));
        }
        browser.verified(backup, problems);
    }
}
