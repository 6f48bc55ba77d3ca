package dev.pileus.desktop.instances;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.LatestTask;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.desktop.instances.schedules.ScheduleSummary;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.live.LiveCluster;
import dev.pileus.model.cluster.operations.SnapshotChanges;
import dev.pileus.model.instances.InstanceEdit;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;

/// The inspector tab that lists an instance's snapshots, newest first, with buttons to restore or
/// delete them.
public final class SnapshotTab {
    private final ClusterContext context;
    private final LiveCluster live;

    /// Creates the snapshot tab for a connected cluster.
    ///
    /// @param live the source of the snapshot events that reload the list
    public SnapshotTab(ClusterContext context, LiveCluster live) {
        this.context = context;
        this.live = live;
    }

    /// Adds the tab to the inspector for the lifetime of the connection.
    public void addTo(Inspector inspector) {
        inspector.add(
                new DetailTab(
                        "snapshots",
                        Phrase.of("instances.snapshots"),
                        Entity.Instance.class::isInstance,
                        entity ->
                                (messages, shown) ->
                                        open((Entity.Instance) entity, messages, shown)),
                context.lifetime());
    }

    private Node open(Entity.Instance instance, Messages messages, Lifetime shown) {
        var key = new InstanceKey(instance.project(), instance.name());
        return DetailPage.of(
                new ScheduleSummary(context, instance).open(messages, shown),
                DetailPage.list(
                        context.tasks(),
                        messages,
                        shown,
                        changes(key, shown),
                        () -> snapshots(key),
                        snapshot -> row(key, snapshot, messages),
                        messages.text("instances.snapshots.none")));
    }

    /// Returns the name and time of an instance's newest snapshot, which is kept up to date until
    /// `shown` ends.
    ObservableValue<Phrase> newest(InstanceKey instance, Lifetime shown) {
        var text = new SimpleObjectProperty<>(Phrase.verbatim("…"));
        var reading =
                new LatestTask<InstanceKey, Phrase>(
                        context.tasks(),
                        "read the snapshots",
                        shown,
                        key ->
                                snapshots(key).stream()
                                        .max(Comparator.comparing(InstanceSnapshot::createdAt))
                                        .map(one ->
                                                Phrase.of(
                                                        "page.snapshot.taken",
                                                        new Phrase.FullMoment(one.createdAt()),
                                                        one.name()))
                                        .orElse(Phrase.of("page.none")),
                        text::set,
                        failure -> text.set(ErrorTexts.of(failure)));
        shown.follow(changes(instance, shown), _ -> reading.take(instance));
        return text;
    }

    /// Returns a value that changes whenever the instance's snapshots may have changed.
    private ObservableValue<?> changes(InstanceKey instance, Lifetime shown) {
        var count = new SimpleIntegerProperty();
        Runnable changed = () -> count.set(count.get() + 1);
        var events =
                live.onEvent(event -> {
                    if (SnapshotChanges.concerns(event, instance)) {
                        FxThread.run(changed);
                    }
                });
        shown.atEnd(events::close);
        shown.follow(
                context.cluster()
                        .image()
                        .map(image -> SnapshotChanges.workOn(instance, image.operations())),
                _ -> changed.run());
        return count;
    }

    private List<InstanceSnapshot> snapshots(InstanceKey instance) {
        return context.server()
                .instances()
                .snapshots(instance.project(), instance.name())
                .reversed();
    }

    private Node row(InstanceKey instance, InstanceSnapshot snapshot, Messages messages) {

        var name = Widgets.label(snapshot.name(), "fact-value");
        var taken = DetailPage.remark(messages.text(new Phrase.Moment(snapshot.createdAt())));
        return DetailPage.row(
                new VBox(name, taken),
                button(instance, snapshot, InstanceEdit.Kind.REVERT, messages),
                button(instance, snapshot, InstanceEdit.Kind.FORGET, messages));
    }

    private Button button(
            InstanceKey instance,
            InstanceSnapshot snapshot,
            InstanceEdit.Kind kind,
            Messages messages) {
        return context.guarded(
                Widgets.link(
                        kind.name().toLowerCase(Locale.ROOT) + "-" + snapshot.name(),
                        messages.text(kind.key() + "run"),
                        () -> context.plans().propose(request(kind, instance, snapshot.name()))),
                kind == InstanceEdit.Kind.REVERT ? "instance.revert" : "instance.forget",
                new Entity.Instance(instance.project(), instance.name()));
    }

    /// Returns the request that restores an instance snapshot if `kind` is `REVERT`, and otherwise
    /// the request that deletes it.
    static InstanceRequest request(InstanceEdit.Kind kind, InstanceKey instance, String snapshot) {
        return kind == InstanceEdit.Kind.REVERT
                ? new InstanceRequest.Revert(instance, snapshot)
                : new InstanceRequest.DeleteSnapshot(instance, snapshot);
    }
}
