package dev.pileus.desktop.definitions.images;

import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.client.remotes.ImageRemote;
import dev.pileus.desktop.definitions.images.ImageCatalogs.Reading;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.definitions.images.ImageRemotes;
import dev.pileus.model.definitions.images.LocalImages;
import dev.pileus.model.definitions.images.OciImages;
import dev.pileus.model.definitions.images.RemoteCatalog.Offer;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// The form field for an image. After `REMOTE:`, its text also searches that remote's catalog,
/// whose matches are listed below it.
public final class ImageInputs {
    private static final int ROW_HEIGHT = 28;
    private static final int ROWS = 6;

    private final ImageCatalogs catalogs;
    private final ClusterImage cluster;
    private final Needs needs;
    private final ObjectProperty<ImageRemotes> remotes = new SimpleObjectProperty<>();
    private final StringProperty text = new SimpleStringProperty("");
    private final ObjectProperty<Reading> reading =
            new SimpleObjectProperty<>(new Reading.Pending());
    private Optional<ImageRemote> remote = Optional.empty();

    /// Whether the text is being set from the list, which then keeps its rows.
    private boolean picking;

    /// The instance that the image is for.
    public record Needs(
            ObservableValue<String> project,
            ObservableValue<Boolean> machine,
            ObservableValue<List<String>> architectures,
            boolean isNew) {
        public static Needs of(Instance instance) {
            return new Needs(
                    new SimpleStringProperty(instance.project()),
                    new SimpleBooleanProperty(instance.isVirtualMachine()),
                    new SimpleObjectProperty<>(List.of(instance.architecture())),
                    false);
        }
    }

    public ImageInputs(ImageCatalogs catalogs, ClusterImage cluster, Needs needs) {
        this.catalogs = catalogs;
        this.cluster = cluster;
        this.needs = needs;
        // Binds instead of listening, so that the catalogs do not keep a closed form alive.
        remotes.bind(catalogs.reloadRemotes(cluster.capabilities()));
        remotes.subscribe(_ -> followRemote());
        // Listens for invalidation, so that this runs before all other listeners.
        text.subscribe(this::followRemote);
    }

    private void followRemote() {
        var named = remotes.get().namedIn(typed());
        if (!named.equals(remote)) {
            remote = named;
            named.filter(one -> !isRegistry(one)).map(catalogs::open).ifPresent(reading::bind);
        }
    }

    private static boolean isRegistry(ImageRemote remote) {
        return remote.protocol().equals(OciImages.PROTOCOL);
    }

    private Optional<Phrase> registryRefusal() {
        return needs.isNew()
                ? OciImages.refusal(cluster.server(), needs.machine().getValue())
                : Optional.of(Phrase.of("catalog.oci.rebuild"));
    }

    /// Returns the values on which [#source] and [#isComplete] depend.
    public Stream<ObservableValue<?>> inputs() {
        return Stream.of(text, remotes, reading);
    }

    public void choose(Image image) {
        text.set(LocalImages.nameOf(image));
    }

    public void addTo(Form form) {
        var causes =
                Stream.concat(
                                inputs(),
                                Stream.of(needs.project(), needs.machine(), needs.architectures()))
                        .toArray(ObservableValue<?>[]::new);
        var list = list(form.messages());
        var field =
                form.part()
                        .changing(
                                "instance-images", () -> Optional.of(field(form)), needs.project())
                        .node();
        var browse =
                form.part()
                        .changing("image-remotes", () -> Optional.of(menu(form, field)), remotes)
                        .node();
        HBox.setHgrow(field, Priority.ALWAYS);
        form.section(Phrase.of("instances.image"))
                .add(Widgets.row(8, field, browse))
                .changing("image-matches", () -> refill(list), causes)
                .note(this::note, causes);
    }

    private Node field(Form form) {
        var names = local().all().map(LocalImages::nameOf).distinct().sorted().toList();
        return form.part()
                .suggesting("instance-image", text, FXCollections.observableArrayList(names))
                .node();
    }

    private Node menu(Form form, Node field) {
        var menu = new MenuButton(form.messages().text("catalog.browse"));
        menu.setId("image-browse");
        menu.setMinWidth(Region.USE_PREF_SIZE);
        boolean registries = needs.isNew() && OciImages.areSupported(cluster.server());
        for (var one : remotes.get().all()) {
            if (isRegistry(one) && !registries) {
                continue;
            }
            var item = new MenuItem(one.name() + ":");
            item.setId("image-remote-" + one.name());
            item.setMnemonicParsing(false);
            item.setOnAction(_ -> {
                // Leaves the remote first, so that choosing it again retries a failed reading.
                text.set("");
                text.set(one.name() + ":");
                if (field.lookup("#instance-image") instanceof TextField editor) {
                    editor.requestFocus();
                    editor.end();
                }
            });
            menu.getItems().add(item);
        }
        return menu;
    }

    private ListView<Offer> list(Messages messages) {
        var list = Widgets.styled(new ListView<Offer>(), "offers");
        list.setId("image-catalog");
        list.setAccessibleText(messages.text("instances.image"));
        list.setFixedCellSize(ROW_HEIGHT);
        list.setMinHeight(Region.USE_PREF_SIZE);
        list.setCellFactory(_ -> new CatalogCell(messages));
        list.getSelectionModel().selectedItemProperty().subscribe(this::pick);
        return list;
    }

    private void pick(@Nullable Offer offer) {
        if (offer != null) {
            picking = true;
            remote.ifPresent(one -> text.set(one.name() + ":" + offer.alias()));
            picking = false;
        }
    }

    private Optional<Node> refill(ListView<Offer> list) {
        if (!picking) {
            list.getSelectionModel().clearSelection();
            list.getItems().setAll(matches());
            list.setPrefHeight(Math.min(ROWS, list.getItems().size()) * ROW_HEIGHT + 6);
        }
        return list.getItems().isEmpty() ? Optional.empty() : Optional.of(list);
    }

    private List<Offer> matches() {
        var words = name();
        return remote.filter(one -> !isRegistry(one)).isPresent()
                        && reading.get() instanceof Reading.Read(var catalog, _)
                ? catalog
                        .offers(
                                cluster,
                                needs.architectures().getValue(),
                                needs.machine().getValue())
                        .stream()
                        .filter(offer -> offer.matches(words))
                        .toList()
                : List.of();
    }

    private Optional<Offer> offer() {
        return matches().stream().filter(offer -> offer.isNamed(name())).findFirst();
    }

    private Note note() {
        if (remote.isPresent()) {
            return isRegistry(remote.get())
                    ? registryNote(remote.get())
                    : catalogNote(remote.get());
        }
        if (typed().isEmpty() || local().named(typed()).isPresent()) {
            return Note.neutral("instances.image.note");
        }
        return typed().contains(":")
                ? Note.caution("catalog.noRemote", typed().split(":", -1)[0])
                : Note.caution("instances.image.unknown", needs.project().getValue());
    }

    private Note registryNote(ImageRemote named) {
        return registryRefusal()
                .map(why -> new Note(Tone.DANGER, why))
                .orElse(
                        OciImages.isReference(name())
                                ? Note.neutral("catalog.chosen", OciImages.hideLogin(named.url()))
                                : Note.neutral("catalog.oci.type", named.name()));
    }

    private Note catalogNote(ImageRemote named) {
        int found = matches().size();
        return switch (reading.get()) {
            case Reading.Pending _ -> Note.neutral("catalog.reading", named.url());
            case Reading.Failed(var reason) -> Note.caution("catalog.unreachable", reason);
            case Reading.Read(var catalog, _)
                    when catalog.isForAnotherProduct(cluster.capabilities()) ->
                    Note.caution("catalog.foreign", named.name());
            case Reading.Read _ when offer().isPresent() ->
                    Note.neutral("catalog.chosen", named.url());
            case Reading.Read _ ->
                    new Note(
                            found == 0 ? Tone.CAUTION : Tone.NEUTRAL,
                            Phrase.of(
                                    "catalog.found",
                                    found,
                                    needs.machine().getValue() ? 1 : 0,
                                    String.join(", ", needs.architectures().getValue())));
        };
    }

    private LocalImages local() {
        return new LocalImages(cluster.definitions(), needs.project().getValue());
    }

    private String typed() {
        return Objects.requireNonNullElse(text.get(), "").strip();
    }

    /// Returns the text without the remote.
    private String name() {
        return remote.isPresent() ? typed().replaceFirst("[^:]*:\\s*", "") : typed();
    }

    /// Returns whether the text can be an image's name, rather than words of a search. The server
    /// may know a name that the catalog lacks, such as the fingerprint of an older build.
    public boolean isComplete() {
        if (remote.filter(ImageInputs::isRegistry).isPresent()) {
            return registryRefusal().isEmpty() && OciImages.isReference(name());
        }
        return !name().isEmpty()
                && (remote.isEmpty()
                        || offer().isPresent()
                        || (matches().isEmpty() && !name().contains(" ")));
    }

    /// Returns the image's architecture, if the text decides it.
    public Optional<String> architecture() {
        return offer().filter(one -> one.alias().equals(name()))
                .map(Offer::architecture)
                .or(() -> local().named(typed()).map(Image::architecture));
    }

    public InstanceSource source() {
        var name = name();
        if (remote.isPresent()) {
            return remote.get().source(name);
        }
        return local().all().anyMatch(image -> image.fingerprint().equals(name))
                ? InstanceSource.fingerprint(name)
                : InstanceSource.image(name);
    }
}
