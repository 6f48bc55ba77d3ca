package dev.pileus.desktop.definitions;

import dev.pileus.api.MemberState.Usage;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ClientException;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.definitions.ImageChange;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.history.History;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Provides the additional inspector tabs of storage pools, images and networks.
public final class DefinitionTabs {
    /// Maximum number of members queried concurrently.
    private static final int AT_ONCE = 8;

    private final ClusterContext context;
    private final VolumeTab volumes;

    /// Creates the tabs of a connected cluster.
    ///
    /// @param history the cluster's event history, whose volume events reload the volume list
    public DefinitionTabs(ClusterContext context, History history) {
        this.context = context;
        this.volumes = new VolumeTab(context, history);
    }

    /// Adds the tabs to the inspector and registers the volume actions, until the connection ends.
    public void addTo(Inspector inspector) {
        volumes.offer();
        inspector.add(
                new DetailTab(
                        "usage",
                        Phrase.of("definitions.members"),
                        Entity.StoragePool.class::isInstance,
                        pool -> (messages, shown) -> usage(pool.name(), messages, shown)),
                context.lifetime());
        inspector.add(
                new DetailTab(
                        "volumes",
                        Phrase.of("definitions.volumes"),
                        Entity.StoragePool.class::isInstance,
                        volumes::open),
                context.lifetime());
        inspector.add(
                new DetailTab(
                        "aliases",
                        Phrase.of("definitions.aliases"),
                        Entity.Image.class::isInstance,
                        image ->
                                (messages, shown) ->
                                        aliases((Entity.Image) image, messages, shown)),
                context.lifetime());
        new NetworkTabs(context).addTo(inspector);
        new CreationFailure(context).addTo(inspector);
    }

    /// A pool's space usage on one member.
    ///
    /// @param usage empty if unknown
    /// @param own the pool's status there, unless it is `Created`, and its member-specific settings
    private record Fill(String member, Tone tone, Optional<Usage> usage, List<Phrase> own) {}

    /// Caches a pool's status and settings per member until its cluster-wide state changes.
    private final class OwnSettings {
        private final Map<List<?>, List<Phrase>> known = new ConcurrentHashMap<>();

        List<Phrase> of(String member, StoragePool pool) {
            return known.computeIfAbsent(
                    List.of(member, pool.name(), pool.status(), pool.config(), pool.locations()),
                    _ -> read(member, pool));
        }

        private List<Phrase> read(String member, StoragePool pool) {
            try {
                var there = context.server().storagePools().getAt(member, pool.name());
                var status =
                        States.defined(there.status()) == Tone.OK
                                ? Stream.<Phrase>empty()
                                : Stream.of(States.definition(there.status()));
                var settings =
                        there.config().entrySet().stream()
                                .filter(entry -> !pool.config().containsKey(entry.getKey()))
                                .filter(entry -> !entry.getKey().startsWith("volatile."))
                                .sorted(Map.Entry.comparingByKey())
                                .map(entry ->
                                        Phrase.verbatim(entry.getKey() + " " + entry.getValue()));
                return Stream.concat(status, settings).toList();
            } catch (ClientException silent) {
                return List.of();
            }
        }
    }

    private Node usage(String pool, Messages messages, Lifetime shown) {
        var own = new OwnSettings();
        return DetailPage.of(
                list(
                        image ->
                                List.of(
                                        image.definitions().pool(pool),
                                        image.members().stream()
                                                .map(member ->
                                                        List.of(
                                                                member.condition(),
                                                                told(pool, member)))
                                                .toList()),
                        () -> fills(pool, own),
                        fill -> usage(fill, messages),
                        "",
                        shown));
    }

    private List<Fill> fills(String pool, OwnSettings own) {
        var image = context.image();
        if (image.members().isEmpty()) {
            var name = image.server().environment().serverName();
            return List.of(new Fill(name, Tone.OK, ask("", pool), List.of()));
        }
        boolean isTold = image.tellsLoad();
        return image.members().stream()
                .gather(
                        Gatherers.mapConcurrent(
                                AT_ONCE,
                                member ->
                                        new Fill(
                                                member.name(),
                                                States.tone(member),
                                                isTold || member.isSilent()
                                                        ? told(pool, member)
                                                        : ask(member.name(), pool),
                                                member.isSilent()
                                                        ? List.of()
                                                        : image.definitions().pool(pool).stream()
                                                                .flatMap(all ->
                                                                        own
                                                                                .of(
                                                                                        member
                                                                                                .name(),
                                                                                        all)
                                                                                .stream())
                                                                .toList())))
                .toList();
    }

    private static Optional<Usage> told(String pool, MemberImage member) {
        return member.load().flatMap(load -> Optional.ofNullable(load.pools().get(pool)));
    }

    private Optional<Usage> ask(String member, String pool) {
        return Reads.attempt(() -> context.server().storagePools().usage(member, pool).space());
    }

    private static Node usage(Fill fill, Messages messages) {
        var dot = Widgets.dot(fill.tone());
        var name = new Label(fill.member());
        Widgets.stretch(name);
        var used = fill.usage().filter(known -> known.total() > 0);
        var words =
                DetailPage.remark(
                        messages.text(
                                used.map(known ->
                                                Phrase.of(
                                                        "members.state.used",
                                                        new Phrase.Bytes(known.used()),
                                                        new Phrase.Bytes(known.total())))
                                        .orElse(Phrase.verbatim("?"))));
        var line = Widgets.row(8, dot, name, words);
        var bar = new ProgressBar(used.map(DefinitionTabs::share).orElse(0.0));
        bar.setMaxWidth(Double.MAX_VALUE);
        bar.getStyleClass().add("wait-bar");
        var place = new VBox(4, line, bar);
        if (!fill.own().isEmpty()) {
            place.getChildren()
                    .add(DetailPage.remark(messages.text(new Phrase.Joined(" · ", fill.own()))));
        }
        return place;
    }

    private static double share(Usage usage) {
        return usage.total() == 0 ? 0 : (double) usage.used() / usage.total();
    }

    /// Returns the rows of an inspector tab, such as a pool's usage by member or an image's
    /// aliases, loaded in the background.
    ///
    /// @param cause extracts the part of the cluster state whose change reloads the rows
    private <T> Node list(
            Function<ClusterImage, ?> cause,
            Supplier<List<T>> read,
            Function<T, Node> row,
            String none,
            Lifetime shown) {
        return DetailPage.list(
                context.tasks(),
                context.shell().messages().get(),
                shown,
                context.cluster().image().map(cause),
                read,
                row,
                none);
    }

    private Node aliases(Entity.Image image, Messages messages, Lifetime shown) {
        var name = new TextField();
        name.setId("alias-name");
        HBox.setHgrow(name, Priority.ALWAYS);
        var add = new Button(messages.text("definitions.alias.add.run"));
        add.setId("alias-add");
        add.setDefaultButton(true);
        add.disableProperty().bind(name.textProperty().map(String::isBlank));
        add.setOnAction(_ -> {
            context.plans().run(new ImageChange.AddAlias(image, name.getText().strip()));
            name.clear();
        });
        var aliases =
                list(
                        ClusterImage::definitions,
                        () ->
                                context.server()
                                        .images()
                                        .get(image.project(), image.fingerprint())
                                        .value()
                                        .aliases(),
                        alias -> alias(image, alias.name(), messages),
                        messages.text("definitions.aliases.none"),
                        shown);
        return DetailPage.of(new HBox(8, name, context.guarded(add, "alias.add", image)), aliases);
    }

    private Node alias(Entity.Image image, String alias, Messages messages) {
        var name = new Label(alias);
        var remove =
                Widgets.button(
                        "alias-remove-" + alias,
                        messages.text("definitions.alias.remove.run"),
                        () -> context.plans().run(new ImageChange.RemoveAlias(image, alias)));
        return DetailPage.row(name, context.guarded(remove, "alias.remove", image));
    }
}
