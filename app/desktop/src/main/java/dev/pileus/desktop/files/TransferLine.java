package dev.pileus.desktop.files;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.instances.files.FileTransfer.Downloaded;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The status line of the files tab: shows results and the progress of transfers, with a button to
/// cancel them. Transfers continue when the tab is closed.
public final class TransferLine {
    private static final long PER_MESSAGE = 1 << 20;

    private final Tasks tasks;
    private final Messages messages;
    private final Lifetime shown;
    private final Lifetime connection;
    private final Consumer<? super Throwable> report;
    private final Label said = Widgets.wrapped("");
    private final Button stop;
    private final TextArea details = new TextArea();
    private final VBox node;

    /// The lifetime of the running transfers; closing it cancels them all.
    private Lifetime running = new Lifetime();

    private int moving;
    private int reading;

    /// Creates the status line of a files tab.
    ///
    /// @param connection the lifetime of transfers
    /// @param report receives failures once the tab is closed
    public TransferLine(
            Tasks tasks,
            Messages messages,
            Lifetime shown,
            Lifetime connection,
            Consumer<? super Throwable> report) {
        this.tasks = tasks;
        this.messages = messages;
        this.shown = shown;
        this.connection = connection;
        this.report = report;
        said.setId("files-said");
        Widgets.stretch(said);
        stop = new Button(messages.text("activity.cancel"));
        stop.setId("files-stop");
        stop.setMinWidth(Region.USE_PREF_SIZE);
        stop.setOnAction(_ -> running.close());
        count(0);
        var line = new HBox(8, said, stop);
        line.setAlignment(Pos.CENTER_LEFT);
        details.setId("files-details");
        details.setEditable(false);
        details.setPrefRowCount(5);
        details.setMinHeight(Region.USE_PREF_SIZE);
        said.setLabelFor(details);
        Widgets.show(details, false);
        node = new VBox(8, line, details);
    }

    public Node node() {
        return node;
    }

    private void count(int more) {
        moving += more;
        Widgets.show(stop, moving + reading > 0);
    }

    public boolean isMoving() {
        return moving > 0;
    }

    public void say(Phrase what) {
        said.setText(messages.text(what));
        Widgets.show(details, false);
    }

    /// Shows the result of a download. Skipped and renamed files are reported even if the tab is
    /// closed.
    void sayDownloaded(Downloaded done) {
        if (done.isExact()) {
            say(done.summary());
            return;
        }
        fail(done.summary());
        var lines = done.details().stream().map(messages::text).toList();
        details.setText(String.join("\n", lines));
        Widgets.show(details, true);
    }

    /// Shows a failure, and also passes it to `report` if the tab is closed.
    public void fail(Phrase why) {
        say(why);
        if (shown.hasEnded()) {
            report.accept(new IllegalStateException(messages.text(why)));
        }
    }

    /// Returns a listener for the number of bytes transferred, which updates the line at most once
    /// per MiB.
    public LongConsumer progress(Phrase name, OptionalLong size) {
        var told = new AtomicLong();
        FxThread.later(() -> sayProgress(name, 0, size));
        return done -> {
            if (done - told.get() >= PER_MESSAGE) {
                told.set(done);
                FxThread.later(() -> sayProgress(name, done, size));
            }
        };
    }

    private void sayProgress(Phrase name, long done, OptionalLong size) {
        if (moving + reading > 0) {
            var bytes = new Phrase.Bytes(done);
            // Omits the total size if it is unknown or 0, which files in /proc report.
            say(
                    size.orElse(0) > 0
                            ? Phrase.of(
                                    "instances.files.moving.of",
                                    name,
                                    bytes,
                                    new Phrase.Bytes(size.getAsLong()))
                            : Phrase.of("instances.files.moving", name, bytes));
        }
    }

    /// Runs a transfer that the user can stop.
    public <T> void transfer(
            String title,
            Callable<T> work,
            Consumer<? super T> done,
            Consumer<? super Throwable> failed) {
        var transfer = connection.child();
        count(1);
        transfer.atEnd(() -> count(-1));
        run(title, transfer, work, done, failed, () -> fail(Phrase.of("instances.files.stopped")));
    }

    /// Runs work that changes nothing, and so ends silently with its owner.
    ///
    /// @param cancelled runs if the user stops it
    public <T> void read(
            Lifetime owner,
            Callable<T> work,
            Consumer<? super T> done,
            Consumer<? super Throwable> failed,
            Runnable cancelled) {
        var read = owner.child();
        reading++;
        count(0);
        read.atEnd(() -> {
            reading--;
            count(0);
        });
        run(
                "read files",
                read,
                work,
                done,
                failed,
                () -> {
                    if (!owner.hasEnded()) {
                        say(Phrase.of("putback.stopped"));
                        cancelled.run();
                    }
                });
    }

    private <T> void run(
            String title,
            Lifetime transfer,
            Callable<T> work,
            Consumer<? super T> done,
            Consumer<? super Throwable> failed,
            Runnable stopped) {
        if (running.hasEnded()) {
            running = new Lifetime();
        }
        running.atEnd(transfer::close);
        var over = new AtomicBoolean();
        transfer.atEnd(() -> {
            if (!over.get()) {
                stopped.run();
            }
        });
        tasks.start(
                title,
                transfer,
                work,
                result -> {
                    over.set(true);
                    transfer.close();
                    done.accept(result);
                },
                failure -> {
                    over.set(true);
                    transfer.close();
                    failed.accept(failure);
                });
    }
}
