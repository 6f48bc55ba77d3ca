package dev.pileus.desktop.fleet;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.model.fleet.ClusterSummary;
import dev.pileus.model.fleet.Fleet;
import dev.pileus.model.fleet.FleetBoard;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.util.Duration;

/// Checks each cluster in a task of its own, again and again until the lifetime ends. FX thread
/// only.
final class FleetPoll {
    private static final Duration TICK = Duration.seconds(1);

    private final Tasks tasks;
    private final ConnectServices services;
    private final Lifetime lifetime;
    private final Consumer<Throwable> onFailure;
    private final Fleet fleet;
    private final ObjectProperty<Optional<List<ClusterSummary>>> rows =
            new SimpleObjectProperty<>(Optional.empty());
    private Optional<FleetBoard> listed = Optional.empty();

    FleetPoll(
            Tasks tasks,
            ConnectServices services,
            Lifetime lifetime,
            Consumer<Throwable> onFailure) {
        this.tasks = tasks;
        this.services = services;
        this.lifetime = lifetime;
        this.onFailure = onFailure;
        this.fleet = new Fleet(services.book(), services.connector(), services.time());
    }

    /// Returns the rows; empty until the clusters are listed.
    ObservableValue<Optional<List<ClusterSummary>>> rows() {
        return rows;
    }

    void start() {
        tasks.start(
                "list clusters",
                lifetime,
                () ->
                        new FleetBoard(
                                fleet.entries(services.remotes().get(), services.sandbox().get()),
                                services.time()),
                this::follow,
                onFailure);
    }

    void checkAgain() {
        listed.ifPresent(board -> {
            board.reset();
            poll(board);
        });
    }

    private void follow(FleetBoard board) {
        listed = Optional.of(board);
        var timer = new Timeline(new KeyFrame(TICK, _ -> poll(board)));
        timer.setCycleCount(Animation.INDEFINITE);
        timer.play();
        lifetime.atEnd(timer::stop);
        poll(board);
    }

    private void poll(FleetBoard board) {
        for (var entry : board.takeDue()) {
            tasks.start(
                    "check " + entry.name(),
                    lifetime,
                    () -> fleet.check(entry, Fleet.TIME_LIMIT, false).summary(),
                    summary -> {
                        board.record(summary);
                        poll(board);
                    },
                    onFailure);
        }
        rows.set(Optional.of(board.rows()));
    }
}
