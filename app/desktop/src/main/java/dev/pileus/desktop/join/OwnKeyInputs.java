package dev.pileus.desktop.join;

import dev.pileus.api.HostDevices;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.desktop.resources.edits.ConfigEditor.ConfigLines;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.definitions.MemberValue;
import dev.pileus.model.join.ServerReview;
import dev.pileus.model.join.check.KeyChoice;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.OwnKeys.Owner;
import dev.pileus.model.join.token.MemberSettings;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.scene.Node;

/// The fields for a joining server's own settings of pools and networks. Defaults are shown below
/// the fields and never filled in, since a source that the user names gives up the search for a
/// former member's data.
final class OwnKeyInputs {
    private static final String WIPE = "source.wipe";

    private final ClusterImage image;
    private final List<KeyField> fields = new ArrayList<>();

    /// The keys without a field, as `ID=VALUE` lines.
    private final StringProperty further = new SimpleStringProperty("");

    /// What the server and the members have answered.
    ///
    /// @param review made without any settings, so that its keys are the defaults
    record Offers(ServerReview review, MemberSettings others) {}

    private static final class KeyField {
        final Owner owner;
        final MemberConfigKey key;
        final StringProperty text = new SimpleStringProperty("");

        /// Whether an empty text is the value, and does not stand for the default.
        final BooleanProperty empty = new SimpleBooleanProperty();

        final BooleanProperty wipe = new SimpleBooleanProperty();
        final BooleanProperty scan = new SimpleBooleanProperty();

        KeyField(MemberConfigKey key) {
            this.key = key;
            owner = MemberSettings.isOfNetwork(key) ? Owner.NETWORK : Owner.POOL;
            // A tick holds only for the source that it was given for.
            text.addListener((_, _, _) -> {
                wipe.set(false);
                scan.set(false);
                empty.set(false);
            });
        }

        String id() {
            return owner.id(key.name(), key.key());
        }

        String scanId() {
            return owner.id(key.name(), KeyChoice.SCAN);
        }

        boolean isSource() {
            return key.key().equals(OwnKeys.SOURCE);
        }
    }

    OwnKeyInputs(ClusterImage image) {
        this.image = image;
        image.cluster().memberConfig().forEach(this::add);
        for (var pool : OwnKeys.pools(image)) {
            add(new MemberConfigKey("storage-pool", pool.name(), OwnKeys.SOURCE, "", ""));
        }
        fields.sort(
                Comparator.<KeyField, Owner>comparing(field -> field.owner)
                        .thenComparing(field -> field.key.name())
                        .thenComparing(field -> !field.isSource()));
    }

    private void add(MemberConfigKey key) {
        var field = new KeyField(key);
        boolean known = fields.stream().map(KeyField::id).anyMatch(field.id()::equals);
        if (!known && field.owner.isOwn(key.key()) && !key.key().equals(WIPE)) {
            fields.add(field);
        }
    }

    List<ObservableValue<?>> typed() {
        var all = new ArrayList<ObservableValue<?>>(List.of(further));
        fields.forEach(
                field -> all.addAll(List.of(field.text, field.empty, field.wipe, field.scan)));
        return all;
    }

    /// Restores what [#chosen] has returned for an earlier run.
    void fill(Map<String, String> settings) {
        var rest = new TreeMap<>(settings);
        for (var field : fields) {
            var value = rest.remove(field.id());
            if (value != null) {
                field.text.set(value);
                field.empty.set(value.isEmpty());
                field.wipe.set(
                        field.isSource()
                                && rest.remove(field.owner.id(field.key.name(), WIPE), "true"));
            }
            field.scan.set(field.isSource() && rest.remove(field.scanId(), "true"));
        }
        further.set(ConfigLines.write(rest));
    }

    /// Returns only what the user has typed or ticked.
    Map<String, String> chosen() {
        var chosen = inFields();
        chosen.putAll(ConfigLines.readWithEmpty(further.get()));
        return chosen;
    }

    private Map<String, String> inFields() {
        var values = new TreeMap<String, String>();
        for (var field : fields) {
            if (!field.text.get().isBlank() || field.empty.get()) {
                values.put(field.id(), field.text.get().strip());
            }
            if (field.wipe.get()) {
                values.put(field.owner.id(field.key.name(), WIPE), "true");
            }
            if (field.scan.get()) {
                values.put(field.scanId(), "true");
            }
        }
        return values;
    }

    /// Returns why the further keys cannot be used.
    Optional<Phrase> fault() {
        var repeated =
                ConfigLines.readWithEmpty(further.get()).keySet().stream()
                        .filter(inFields()::containsKey)
                        .findFirst();
        return ConfigLines.firstWrong(further.get())
                .map(line -> Phrase.of("join.keys.malformed", line))
                .or(() -> repeated.map(id -> Phrase.of("join.keys.repeated", id)));
    }

    void addTo(Form form, Offers offers, boolean replaces) {
        var causes = typed().toArray(ObservableValue<?>[]::new);
        for (var field : fields) {
            var id = JoinSettingsPage.id(field.key);
            form.section(JoinSettingsPage.title(field.key));
            addInput(form, id, field, offers.review());
            form.note(() -> hint(field, offers), causes)
                    .changing(
                            id + "-option",
                            () -> option(form.part(), id, field, replaces),
                            field.text);
            if (field.scan.get() || (replaces && asksToScan(field, offers.review()))) {
                form.tick(id + "-scan", Phrase.of("join.keys.scan"), field.scan);
            }
        }
        form.section(Phrase.of("join.keys.further"))
                .lines("join-further", further, 2)
                .note(Phrase.of("join.keys.further.note"))
                .fault(this::fault, causes);
    }

    private void addInput(Form form, String id, KeyField field, ServerReview review) {
        var disks = review.disks();
        if (takesDisk(field) && !disks.isEmpty()) {
            var paths = disks.stream().map(HostDevices.Disk::path).toList();
            var sizes =
                    disks.stream()
                            .map(disk ->
                                    Phrase.of(
                                            "join.settings.value",
                                            disk.path(),
                                            form.messages().quantities().bytes(disk.size())))
                            .toList();
            form.suggesting(id, field.text, FXCollections.observableArrayList(paths))
                    .note(Phrase.of("join.keys.disks", new Phrase.Joined(", ", sizes)));
        } else if (field.key.key().matches(".*(parent|interfaces?)")) {
            form.suggesting(id, field.text, FXCollections.observableArrayList(review.interfaces()));
        } else {
            form.code(id, field.text, Phrase.of("join.settings.usual"));
        }
    }

    private boolean asksToScan(KeyField field, ServerReview review) {
        return field.isSource()
                && review.server().scansOnlyWithConsent()
                && image.definitions()
                        .pool(field.key.name())
                        .filter(pool -> !image.capabilities().storage().isShared(pool))
                        .isPresent();
    }

    private boolean takesDisk(KeyField field) {
        return field.isSource()
                && image.definitions()
                        .pool(field.key.name())
                        .filter(pool -> MemberValue.takesDisks(pool.driver()))
                        .isPresent();
    }

    private Note hint(KeyField field, Offers offers) {
        var chosen = chosen();
        var usual =
                KeyChoice.of(image, offers.review().keys().effective(), new OwnKeys(chosen))
                        .effective()
                        .values()
                        .getOrDefault(field.id(), "");
        if (!usual.isEmpty() && !chosen.containsKey(field.id())) {
            return Note.neutral("join.keys.default", usual);
        }
        return image.cluster().memberConfig().contains(field.key)
                ? new Note(Tone.NEUTRAL, offers.others().describe(field.key))
                : Note.NONE;
    }

    /// Returns the check box that suits a field's text, if any does.
    private Optional<Node> option(Form part, String id, KeyField field, boolean replaces) {
        boolean blank = field.text.get().isBlank();
        if (field.empty.get() || (blank && field.isSource())) {
            var title = field.isSource() ? "join.keys.noSource" : "join.settings.unset";
            return Optional.of(part.tick(id + "-empty", Phrase.of(title), field.empty).node());
        }
        if (field.wipe.get() || (!replaces && !blank && takesDisk(field))) {
            return Optional.of(
                    part.tick(id + "-wipe", Phrase.of("join.keys.wipe"), field.wipe).node());
        }
        return Optional.empty();
    }
}
