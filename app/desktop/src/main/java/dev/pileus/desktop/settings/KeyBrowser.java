package dev.pileus.desktop.settings;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.settings.SettingCatalog;
import dev.pileus.model.settings.SettingChange;
import dev.pileus.model.settings.SettingKey;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// Loads the server's configuration keys and the selected member's configuration, and keeps the
/// search text, for as long as the cluster is open. FX thread only.
final class KeyBrowser {

    final StringProperty search = new SimpleStringProperty("");

    /// The member whose member-specific configuration keys are shown; empty on a standalone server.
    final StringProperty member = new SimpleStringProperty("");

    final ObjectProperty<Optional<SettingCatalog>> catalog =
            new SimpleObjectProperty<>(Optional.empty());
    final ObjectProperty<Optional<Phrase>> catalogFailure =
            new SimpleObjectProperty<>(Optional.empty());

    /// Why the keys of the chosen member cannot be edited; empty once they are read.
    final ObjectProperty<Optional<Phrase>> memberMissing =
            new SimpleObjectProperty<>(Optional.empty());

    private final ClusterContext context;
    private final SettingsEditor editor;

    /// The keys that have been set or added since the tab was opened, so that no row vanishes while
    /// it is edited.
    private final Set<String> seen = new HashSet<>();

    private Lifetime reading = new Lifetime();

    KeyBrowser(ClusterContext context, SettingsEditor editor) {
        this.context = context;
        this.editor = editor;
    }

    /// Loads the key catalog and the selected member's configuration, and keeps them current until
    /// `page` ends.
    void start(Lifetime page) {
        seen.clear();
        readCatalog(page);
        var image = context.image();
        if (!image.server().environment().serverClustered()) {
            member.set(SettingsEditor.CLUSTER);
        } else if (image.member(member.get()).isEmpty()) {
            member.set(image.server().environment().serverName());
        }
        var silent =
                context.cluster()
                        .image()
                        .map(now ->
                                now.member(member.get()).filter(MemberImage::isSilent).isPresent());
        var again =
                member.subscribe((_, _) -> readMember(page))
                        .and(editor.writes().subscribe((_, _) -> readMember(page)))
                        .and(silent.subscribe((_, _) -> readMember(page)));
        page.atEnd(again::unsubscribe);
        readMember(page);
    }

    void readAgain(Lifetime page) {
        readCatalog(page);
        readMember(page);
    }

    private void readCatalog(Lifetime page) {
        var image = context.image();
        catalogFailure.set(Optional.empty());
        context.tasks()
                .start(
                        "read the server keys",
                        page,
                        () ->
                                SettingCatalog.of(
                                        context.server().server().configKeys(image.server()),
                                        image.capabilities()),
                        read -> catalog.set(Optional.of(read)),
                        failure -> catalogFailure.set(Optional.of(ErrorTexts.of(failure))));
    }

    private void readMember(Lifetime page) {
        reading.close();
        reading = page.child();
        var name = member.get();
        if (name.isEmpty()) {
            memberMissing.set(Optional.empty());
        } else if (context.image().member(name).filter(MemberImage::isSilent).isPresent()) {
            memberMissing.set(Optional.of(Phrase.of("settings.silent", name)));
        } else {
            memberMissing.set(Optional.of(Phrase.of("settings.keys.readingMember", name)));
            context.tasks()
                    .start(
                            "read the keys of a member",
                            reading,
                            () -> context.server().server().get(name).value().config(),
                            config -> {
                                editor.read(name, config);
                                memberMissing.set(Optional.empty());
                            },
                            failure ->
                                    memberMissing.set(
                                            Optional.of(
                                                    Phrase.of(
                                                            "settings.keys.unreadMember",
                                                            name,
                                                            ErrorTexts.reason(
                                                                    ErrorTexts.of(failure))))));
        }
    }

    /// Returns the configuration keys to list: those of the server's catalog, and any others that
    /// are set, edited or added.
    List<SettingKey> keys() {
        var state = editor.state().getValue();
        seen.addAll(state.configs().getOrDefault(SettingsEditor.CLUSTER, Map.of()).keySet());
        seen.addAll(state.configs().getOrDefault(member.get(), Map.of()).keySet());
        state.draft().changes().stream().map(SettingChange::key).forEach(seen::add);
        return catalog.get().orElse(new SettingCatalog(Map.of(), true)).with(seen);
    }

    /// Returns the key that the search names, if the server accepts it and it has no row yet.
    Optional<SettingKey> addable() {
        var name = search.get().strip();
        return catalog.get()
                .filter(known -> !seen.contains(name) && !known.keys().containsKey(name))
                .flatMap(known -> known.find(name));
    }

    void add(SettingKey key) {
        seen.add(key.name());
    }
}
