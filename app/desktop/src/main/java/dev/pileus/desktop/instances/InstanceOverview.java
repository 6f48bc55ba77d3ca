package dev.pileus.desktop.instances;

import dev.pileus.api.Instance;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.desktop.wizards.FactTable;
import dev.pileus.model.internal.forms.devices.DeviceRow;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Subject;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The first tab of an instance's page: a failed start, its properties, limits and devices.
record InstanceOverview(ClusterContext context, Subject subject, Messages messages) {
    Node open(Lifetime shown) {
        var edit =
                Widgets.link(
                        "overview-edit",
                        messages.text("page.edit"),
                        () -> context.shell().views().openPage(subject, "configuration"));
        var left = new VBox(section("page.properties", this::properties, shown));
        var right =
                new VBox(
                        20,
                        section("page.limits", (instance, _) -> limits(instance), shown),
                        section("page.devices", (instance, _) -> devices(instance), shown),
                        edit);
        for (var column : List.of(left, right)) {
            column.setPrefWidth(300);
            Widgets.stretch(column);
        }
        return DetailPage.of(
                new VBox(
                        16,
                        new FailureTrace(context, subject, messages, shown).open(),
                        new HBox(32, left, right)));
    }

    private Node section(
            String title,
            BiFunction<Instance, ClusterImage, List<FactTable.Fact>> facts,
            Lifetime shown) {
        var box = new VBox(8);
        shown.follow(
                context.cluster()
                        .states()
                        .image()
                        .map(image ->
                                image.instancesOf(subject).stream()
                                        .flatMap(one -> facts.apply(one, image).stream())
                                        .toList()),
                rows ->
                        box.getChildren()
                                .setAll(
                                        Widgets.label(messages.text(title), "field-title"),
                                        FactTable.of(messages, rows)));
        return box;
    }

    private List<FactTable.Fact> properties(Instance instance, ClusterImage image) {
        var description = instance.setting("image.description");
        var fingerprint = instance.setting("volatile.base_image");
        var source =
                description.isEmpty()
                        ? fingerprint.substring(0, Math.min(12, fingerprint.length()))
                        : description;
        return Stream.concat(
                        Stream.of(new FactTable.Fact("page.image", Phrase.verbatim(source))),
                        Inspector.facts(instance, image).stream()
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
