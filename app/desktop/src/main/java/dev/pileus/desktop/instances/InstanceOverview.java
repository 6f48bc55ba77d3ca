package dev.pileus.desktop.instances;

import dev.pileus.api.Instance;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.InstanceAddresses;
import dev.pileus.desktop.cluster.figures.FigureTabs;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.history.ClusterHistory;
import dev.pileus.desktop.history.RecentChanges;
import dev.pileus.desktop.inspector.DetailPage;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.FactTable;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.history.HistorySubject;
import dev.pileus.model.instances.forms.devices.DeviceRow;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The first tab of an instance's page, which shows whether it is well: a failed start, its usage,
/// addresses, last snapshot and backup and recent events, then its properties, limits and devices.
public record InstanceOverview(
        ClusterContext context, FigureTabs figures, SnapshotTab snapshots, ClusterHistory history) {
    /// The facts of the inspector that the state and the charts show here.
    private static final Set<String> SHOWN_ABOVE =
            Set.of("inspector.ipv4", "inspector.ipv6", "inspector.memory");

    Node open(InstanceKey key, Messages messages, Lifetime shown) {
        var subject = new Entity.Instance(key.project(), key.name());
        var state =
                snapshots
                        .newest(key, shown)
                        .flatMap(snapshot ->
                                facts(
                                        subject,
                                        (one, image) -> state(one, image, snapshot, messages)));
        var properties = facts(subject, (one, image) -> properties(one, image, messages));
        var events =
                new RecentChanges(
                        history,
                        new HistorySubject(
                                HistorySubject.Kind.INSTANCE, key.project(), key.name()));
        var edit =
                Widgets.link(
                        "overview-edit",
                        messages.text("page.edit"),
                        () -> context.shell().views().openPage(subject, "configuration"));
        var left =
                new VBox(
                        20,
                        section("page.state", state, messages, shown),
                        section("page.properties", properties, messages, shown));
        var right =
                new VBox(
                        20,
                        events.open(messages, shown),
                        section(
                                "page.limits",
                                facts(subject, (one, _) -> limits(one)),
                                messages,
                                shown),
                        section(
                                "page.devices",
                                facts(subject, (one, _) -> devices(one)),
                                messages,
                                shown),
                        edit);
        for (var column : List.of(left, right)) {
            column.setPrefWidth(300);
            Widgets.stretch(column);
        }
        return DetailPage.of(
                new VBox(
                        16,
                        new FailureTrace(context, subject, messages, shown).open(),
                        figures.summary(subject, messages, shown),
                        new HBox(32, left, right)));
    }

    /// Returns the facts about an instance, which follow the state of the cluster.
    private ObservableValue<List<FactTable.Fact>> facts(
            Subject subject, BiFunction<Instance, ClusterImage, List<FactTable.Fact>> facts) {
        return context.cluster()
                .states()
                .image()
                .map(image ->
                        image.instancesOf(subject).stream()
                                .flatMap(one -> facts.apply(one, image).stream())
                                .toList());
    }

    private static Node section(
            String title,
            ObservableValue<List<FactTable.Fact>> facts,
            Messages messages,
            Lifetime shown) {
        var box = new VBox(8);
        shown.follow(
                facts,
                rows ->
                        box.getChildren()
                                .setAll(
                                        Widgets.label(messages.text(title), "field-title"),
                                        FactTable.of(messages, rows)));
        return box;
    }

    private static List<FactTable.Fact> state(
            Instance instance, ClusterImage image, Phrase snapshot, Messages messages) {
        var addresses =
                Stream.of(InstanceAddresses.ipv4(instance), InstanceAddresses.ipv6(instance))
                        .flatMap(List::stream)
                        .collect(Collectors.joining(", "));
        var none =
                instance.isUp() && instance.state() == null
                        ? Phrase.verbatim("…")
                        : Phrase.of("page.none");
        return List.of(
                new FactTable.Fact(
                        "page.addresses", addresses.isEmpty() ? none : Phrase.verbatim(addresses)),
                new FactTable.Fact("page.snapshot", snapshot),
                new FactTable.Fact(
                        "page.backup",
                        BackupStatus.of(image)
                                .map(status -> backup(instance, status, messages.moments().now()))
                                .orElse(Phrase.verbatim("…"))));
    }

    private static Phrase backup(Instance instance, BackupStatus status, Instant now) {
        var taken = status.inventory().copies().get(DataIdentity.of(instance));
        if (taken == null) {
            return status.fault().orElse(Phrase.of("page.backup.none"));
        }
        var moment = new Phrase.FullMoment(taken);
        return status.isOld(taken, now) ? Phrase.of("page.backup.old", moment) : moment;
    }

    private static List<FactTable.Fact> properties(
            Instance instance, ClusterImage image, Messages messages) {
        var description = instance.setting("image.description");
        var fingerprint = instance.setting("volatile.base_image");
        var source =
                description.isEmpty()
                        ? fingerprint.substring(0, Math.min(12, fingerprint.length()))
                        : description;
        return Stream.concat(
                        Stream.of(new FactTable.Fact("page.image", Phrase.verbatim(source))),
                        Inspector.facts(instance, image).stream()
                                .filter(fact -> !SHOWN_ABOVE.contains(fact.titleKey()))
                                .map(fact -> new FactTable.Fact(fact.titleKey(), fact.value())))
                .filter(fact -> !messages.text(fact.value()).isEmpty())
                .toList();
    }

    private static List<FactTable.Fact> limits(Instance instance) {
        var unset =
                Phrase.of(instance.isVirtualMachine() ? "forms.origin.default" : "page.unlimited");
        return Stream.of("limits.cpu", "limits.memory")
                .map(key ->
                        new FactTable.Fact(
                                "page." + key,
                                instance.setting(key).isEmpty()
                                        ? unset
                                        : Phrase.verbatim(instance.setting(key))))
                .toList();
    }

    private static List<FactTable.Fact> devices(Instance instance) {
        return new TreeMap<>(instance.expandedDevices())
                .entrySet().stream()
                        .map(device ->
                                new FactTable.Fact(
                                        Phrase.verbatim(device.getKey()),
                                        DeviceRow.summary(device.getValue()),
                                        false))
                        .toList();
    }
}
