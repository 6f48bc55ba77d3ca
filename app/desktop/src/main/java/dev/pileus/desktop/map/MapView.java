package dev.pileus.desktop.map;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.map.MapActions.LaneMode;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.shell.Views;
import dev.pileus.desktop.theme.Screens;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.repair.outage.OutageMap;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/// The cluster map as a view of the window. It outlives its nodes, which are recreated when the
/// language changes, and so preserves whether members are arranged by failure domain, group or Raft
/// role.
public final class MapView implements Content {
    /// ID of the action that shows the map with the moves that would balance the cluster.
    public static final String BALANCE = "cluster.balance";

    private final Shell shell;
    private final ShownCluster cluster;
    private final MapActions actions;
    private final ObjectProperty<LaneMode> lanes =
            new SimpleObjectProperty<>(LaneMode.FAILURE_DOMAINS);
    private final ObjectProperty<Optional<PastMap>> past =
            new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Optional<OutageMap>> outage =
            new SimpleObjectProperty<>(Optional.empty());
    private final BooleanProperty sliderShown = new SimpleBooleanProperty();
    private final List<Content> above = new ArrayList<>();
    private Optional<Content> slider = Optional.empty();
    private Optional<BalancePreview> balance = Optional.empty();
    private @Nullable MapController drawn;

    public MapView(Shell shell, ShownCluster cluster, MapActions actions) {
        this.shell = shell;
        this.cluster = cluster;
        this.actions = actions;
    }

    /// Adds content to show above the lanes; call it before the map is opened.
    public void showAbove(Content content) {
        above.add(content);
    }

    /// Returns the property with what replaces the present while the cluster cannot be read.
    public ObjectProperty<Optional<OutageMap>> outage() {
        return outage;
    }

    /// Sets the time slider; call it before the map is opened.
    public void offerSlider(Content content) {
        slider = Optional.of(content);
    }

    /// Returns whether the time slider is wanted, which a button below the map switches.
    public BooleanProperty sliderShown() {
        return sliderShown;
    }

    /// Returns the property with the past cluster state that the map shows; empty while it shows
    /// the present.
    public ObjectProperty<Optional<PastMap>> past() {
        return past;
    }

    /// Registers the action that shows the Raft view, until `lifetime` ends.
    public void offerRaft(Lifetime lifetime) {
        shell.actions()
                .add(
                        Action.of(
                                Views.SHOW_RAFT,
                                Phrase.of("shell.raft"),
                                MaterialDesignS.SITEMAP,
                                entity ->
                                        entity instanceof Entity.Console
                                                && cluster.image().get().cluster().enabled(),
                                _ -> {
                                    lanes.set(LaneMode.RAFT);
                                    shell.views().show(View.Place.MAP);
                                }),
                        lifetime);
    }

    /// Adds the measured memory of the containers to a state of the cluster; blocks.
    public interface MemoryMeter {
        ClusterImage measure(ClusterImage image) throws InterruptedException;
    }

    /// Registers the action that draws the moves of Balance, until `lifetime` ends. Call it before
    /// the map is opened.
    ///
    /// @param review opens the plan of a proposal
    public void offerBalance(
            Tasks tasks, MemoryMeter meter, Consumer<PlanRequest> review, Lifetime lifetime) {
        var preview = new BalancePreview(cluster.image(), tasks, meter, review, lifetime);
        balance = Optional.of(preview);
        var action =
                Action.of(
                        BALANCE,
                        Phrase.of("map.balance"),
                        MaterialDesignS.SCALE_BALANCE,
                        entity ->
                                entity instanceof Entity.Console
                                        && outage.get().isEmpty()
                                        && cluster.image().get().members().size() > 1,
                        _ -> {
                            if (lanes.get() == LaneMode.RAFT) {
                                lanes.set(LaneMode.FAILURE_DOMAINS);
                            }
                            shell.views().show(View.Place.MAP);
                            preview.propose();
                        });
        var now = action.unless(_ -> past.get().map(_ -> Phrase.of("map.balance.past")));
        shell.actions().add(now.needs(Right.NONE), lifetime);
    }

    /// Returns the map's entry in the navigation.
    public View view() {
        return new View(
                View.Place.MAP,
                MaterialDesignS.SITEMAP,
                Phrase.of("map.title"),
                new ReadOnlyObjectWrapper<>(CountBadge.NONE),
                this);
    }

    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        var map =
                new MapController(
                        messages, shell.look(), actions, shell.actions(), lanes, lifetime);
        var node = Screens.MAP_VIEW.open(messages, map);
        slider.ifPresent(content -> map.addSlider(content.open(messages, lifetime), sliderShown));
        above.forEach(content -> map.addAbove(content.open(messages, lifetime)));
        drawn = map;
        lifetime.atEnd(() -> drawn = null);
        // Pauses map updates while another view is shown, and resumes with the latest cluster
        // state.
        var inView = node.parentProperty().isNotNull();
        var states = cluster.states();
        var listed = map.listed().when(inView);
        states.watch(
                () ->
                        listed.getValue().stream()
                                .filter(_ -> inView.get())
                                .map(key -> new Entity.Instance(key.project(), key.name())),
                lifetime);
        lifetime.follow(listed, _ -> states.update());
        lifetime.follow(inView, _ -> states.update());
        var drawnFrom = new AtomicReference<ClusterImage>();
        lifetime.follow(
                states.image().when(inView),
                polled -> {
                    var plain = cluster.image().get();
                    // A change of the polled states alone concerns only cards with rows.
                    if (!plain.equals(drawnFrom.getAndSet(plain)) || !listed.getValue().isEmpty()) {
                        map.show(polled);
                    }
                });
        lifetime.follow(cluster.failed(), map::markFailed);
        balance.ifPresent(preview -> {
            var bar = new BalanceBar(preview, messages, lifetime);
            map.addBar(bar);
            lifetime.follow(preview.state(), state -> map.showMoves(state.moves()));
            lifetime.follow(past, moment -> moment.ifPresent(_ -> preview.discard()));
            lifetime.follow(outage, down -> down.ifPresent(_ -> preview.discard()));
        });
        lifetime.follow(
                shell.selection().entity(), entity -> map.mark(members(entity), instances(entity)));
        Runnable showPast =
                () ->
                        map.showPast(
                                past.get()
                                        .or(() ->
                                                outage.get()
                                                        .map(down -> PastMap.of(down, messages))));
        lifetime.follow(past, _ -> showPast.run());
        lifetime.follow(outage, _ -> showPast.run());
        return node;
    }

    /// Returns the map's content for `--dump`, read from its nodes; empty while the map is not open
    /// or shows no cluster.
    public Optional<MapDump> dump(MapDump.Pills pills) {
        return Optional.ofNullable(drawn)
                .filter(_ -> !cluster.image().get().equals(ClusterImage.nothing()))
                .map(map -> map.dump(pills));
    }

    private static Set<String> members(Optional<Subject> entity) {
        return entity.stream()
                .flatMap(one -> one.all().stream())
                .filter(Entity.Member.class::isInstance)
                .map(Subject::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Set<InstanceKey> instances(Optional<Subject> entity) {
        return entity.stream()
                .flatMap(subject -> subject.all().stream())
                .filter(Entity.Instance.class::isInstance)
                .map(instance -> new InstanceKey(instance.project(), instance.name()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
