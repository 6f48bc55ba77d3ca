package dev.pileus.desktop.history.timeline;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.history.ClusterHistory;
import dev.pileus.desktop.history.timeline.SliderState.Shown;
import dev.pileus.desktop.map.MapView;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.history.HistoryRecorder;
import dev.pileus.model.history.HistoryStore;
import dev.pileus.model.history.timeline.Timeline;
import dev.pileus.model.history.timeline.TimelineTrack;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/// Wires the time slider to the map and the history of the open cluster. FX thread only.
///
/// A past moment is never displayed together with controls that act on the live cluster: showing
/// one clears the selection and replaces the inspector, and a new selection, a dialog or another
/// view returns to the present.
public final class TimeSlider {
    /// The space above the slider's bar, in pixels.
    private static final double MARGIN = 6;

    private final Shell shell;
    private final ShownCluster cluster;
    private final MapView map;
    private final ClusterHistory history;
    private final ObjectProperty<Optional<SliderState>> state =
            new SimpleObjectProperty<>(Optional.empty());
    private Lifetime inPast = new Lifetime();
    private Lifetime ofStore = new Lifetime();

    public TimeSlider(Shell shell, ShownCluster cluster, MapView map, ClusterHistory history) {
        this.shell = shell;
        this.cluster = cluster;
        this.map = map;
        this.history = history;
    }

    /// Offers the time slider below the map until `lifetime` ends; call it before the map is
    /// opened.
    public void offer(InstantSource time, Tasks tasks, Lifetime lifetime) {
        history.addTrack(() -> new TimelineTrack());
        history.showMomentsWith(this::show);
        map.offerSlider(this::open);
        lifetime.follow(
                history.store(),
                store -> store.ifPresent(one -> start(one, time, tasks, lifetime)));
    }

    /// Opens the map as it was at a moment.
    public void show(Instant moment) {
        shell.views().show(View.Place.MAP);
        state.get().ifPresent(slider -> slider.show(moment));
    }

    /// Creates the container of the slider's bar, which is filled only while the slider is wanted.
    private Node open(Messages messages, Lifetime lifetime) {
        var place = new VBox();
        place.setPadding(new Insets(MARGIN, 0, 0, 0));
        place.setMinSize(0, Region.USE_PREF_SIZE);
        lifetime.follow(map.sliderShown(), wanted -> Widgets.show(place, wanted));
        lifetime.follow(
                state.when(map.sliderShown()),
                started -> place.getChildren().setAll(bar(started, messages, lifetime)));
        return place;
    }

    private Node bar(Optional<SliderState> started, Messages messages, Lifetime lifetime) {
        var idle = history.state().map(TimeSlider::idle);
        return started.isPresent()
                ? new SliderBar(messages, started.get(), idle, lifetime)
                : Widgets.label(messages.text("timeline.idle"), "quiet-text");
    }

    private static Phrase idle(HistoryRecorder.State recorder) {
        return switch (recorder.status()) {
            case OFF -> Phrase.of("timeline.idle.off");
            case FAILING -> Phrase.of("timeline.idle.failing");
            case WAITING, RECORDING, ELSEWHERE -> Phrase.of("timeline.idle");
        };
    }

    private void start(HistoryStore store, InstantSource time, Tasks tasks, Lifetime connection) {
        // The recorder's store replaces the one that was opened during an outage.
        ofStore.close();
        var lifetime = connection.child();
        ofStore = lifetime;
        var slider =
                new SliderState(new Timeline(store, time), cluster.image(), time, tasks, lifetime);
        lifetime.atEnd(slider::showLive);
        lifetime.follow(history.state(), _ -> slider.refresh());
        lifetime.follow(
                history.revision(),
                _ -> {
                    if (showsMap()) {
                        slider.refreshIfDue();
                    }
                });
        // Nothing is recorded during an outage, but the present moves on.
        lifetime.follow(
                cluster.image(),
                image -> {
                    if (image.link() instanceof Link.Interrupted && showsMap()) {
                        slider.refreshIfDue();
                    }
                });
        lifetime.follow(
                shell.views().shown(),
                _ -> {
                    if (showsMap()) {
                        slider.refresh();
                    } else {
                        slider.showLive();
                    }
                });
        lifetime.follow(shell.selection().entity(), now -> now.ifPresent(_ -> slider.showLive()));
        lifetime.follow(shell.dialog(), now -> now.ifPresent(_ -> slider.showLive()));
        lifetime.follow(
                map.sliderShown(),
                wanted -> {
                    if (wanted) {
                        slider.refresh();
                    } else {
                        slider.showLive();
                    }
                });
        lifetime.follow(slider.shown(), shown -> show(slider, shown, lifetime));
        lifetime.atEnd(() -> map.past().set(Optional.empty()));
        offerActions(slider, lifetime);
        state.set(Optional.of(slider));
    }

    private boolean showsMap() {
        return shell.views().shown().get().filter(one -> one.place() == View.Place.MAP).isPresent();
    }

    private void show(SliderState slider, Optional<Shown> shown, Lifetime lifetime) {
        if (shown.isEmpty()) {
            inPast.close();
        } else if (inPast.hasEnded()) {
            inPast = lifetime.child();
            map.sliderShown().set(true);
            shell.selection().clear();
            var inspector = shell.inspector().get();
            shell.inspector().set(Optional.of(new DifferencePane(slider)));
            inPast.atEnd(() -> shell.inspector().set(inspector));
            inPast.atEnd(() -> shell.inspectorNeeded().set(false));
            inPast.follow(slider.comparing, shell.inspectorNeeded()::set);
        }
        map.past().set(shown.map(Shown::map));
    }

    private void offerActions(SliderState slider, Lifetime lifetime) {
        BooleanSupplier past =
                () ->
                        slider.position().getValue().isPresent()
                                || slider.shown().getValue().isPresent();
        var actions = shell.actions();
        actions.add(
                action(
                                "timeline.previous",
                                MaterialDesignS.SKIP_PREVIOUS_OUTLINE,
                                () -> showsMap() && slider.overview().getValue().isPresent(),
                                slider::previous)
                        .onCharacter("["),
                lifetime);
        actions.add(
                action("timeline.next", MaterialDesignS.SKIP_NEXT_OUTLINE, past, slider::next)
                        .onCharacter("]"),
                lifetime);
        actions.add(
                action(
                        "timeline.compare",
                        MaterialDesignC.COMPARE,
                        past,
                        () -> slider.comparing.set(!slider.comparing.get())),
                lifetime);
        actions.add(
                action("timeline.live", MaterialDesignH.HISTORY, past, slider::showLive).on("Esc"),
                lifetime);
    }

    /// Creates a global timeline action that is available while `offered` is true.
    ///
    /// @param key the action's ID, and the key of its title
    private static Action action(String key, Ikon icon, BooleanSupplier offered, Runnable run) {
        return Action.of(
                        key,
                        Phrase.of(key),
                        icon,
                        entity -> entity instanceof Entity.Console && offered.getAsBoolean(),
                        _ -> run.run())
                .in(Action.Section.NONE);
    }
}
