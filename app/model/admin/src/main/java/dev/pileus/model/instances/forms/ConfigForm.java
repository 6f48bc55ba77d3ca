package dev.pileus.model.instances.forms;

import dev.pileus.api.ConfigKeys;
import dev.pileus.api.Instance;
import dev.pileus.api.Profile;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.resources.SharedConfig.Field;
import dev.pileus.model.resources.SharedConfig.Section;
import dev.pileus.model.settings.SettingCatalog;
import dev.pileus.model.settings.SettingKey;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Everything that the form of one resource shows at one moment. Immutable.
public final class ConfigForm {
    private static final FormKey DESCRIPTION =
            FormKey.plain("description").shownAs(Phrase.of("inspector.description"), "", List.of());

    private final FormTarget<?, ?, ?> target;
    private final FormDraft draft;
    private final ConfigKeys metadata;
    private final ClusterImage image;
    private final FormCatalog catalog;
    private final SharedConfig edited;
    private final List<Instance> instances;
    private final Map<Field, Inherited> inherited = new HashMap<>();

    /// A key or device that an instance gets from a profile, unless it has its own.
    public record Inherited(String profile, Map<String, String> value) {
        String text() {
            return value.getOrDefault("", "");
        }
    }

    public ConfigForm(
            FormTarget<?, ?, ?> target, FormDraft draft, ConfigKeys metadata, ClusterImage image) {
        this.target = target;
        this.draft = draft;
        this.metadata = metadata;
        this.image = image;
        catalog = new FormCatalog(target, metadata, image);
        edited = draft.edited();
        instances = target.configured(image);
        for (var name : profiles()) {
            image.definitions()
                    .profile(profileProject(), name)
                    .ifPresent(profile ->
                            SharedConfig.of(profile.writable())
                                    .fields()
                                    .forEach((field, value) ->
                                            inherited.put(field, new Inherited(name, value))));
        }
        inherited.remove(SharedConfig.DESCRIPTION);
    }

    public FormTarget<?, ?, ?> target() {
        return target;
    }

    public Entity subject() {
        return target.subject();
    }

    public FormDraft draft() {
        return draft;
    }

    public ConfigKeys metadata() {
        return metadata;
    }

    public ClusterImage image() {
        return image;
    }

    public FormCatalog catalog() {
        return catalog;
    }

    /// Returns what the profiles of the draft supply; a later one overrides an earlier one.
    public Map<Field, Inherited> inherited() {
        return Collections.unmodifiableMap(inherited);
    }

    public List<String> profiles() {
        return edited.list("profiles");
    }

    /// Returns the profiles that an instance can have.
    public List<String> availableProfiles() {
        var project = profileProject();
        return image.definitions().profiles().stream()
                .filter(one -> one.project().equals(project))
                .map(Profile::name)
                .sorted()
                .toList();
    }

    private String profileProject() {
        return image.definitions().home(subject().project(), "features.profiles");
    }

    /// Returns the fields of a section. [FormCatalog#OTHER] begins with those that have a value.
    ///
    /// @param member whose keys [FormCatalog#MEMBERS] has
    public List<Field> fields(String section, String member) {
        var fields =
                keys().filter(key ->
                                !FormCatalog.isInternal(key.name())
                                        && catalog.section(key).equals(section))
                        .map(key -> field(key, member));
        return section.equals(FormCatalog.OTHER)
                ? Stream.concat(
                                Stream.of(SharedConfig.DESCRIPTION),
                                fields.sorted(Comparator.comparing(field -> !isSet(field))))
                        .toList()
                : fields.toList();
    }

    /// Returns whether a field has a value on the server, in the draft or in a profile.
    public boolean isSet(Field field) {
        return inherited.containsKey(field)
                || !edited.get(field).isEmpty()
                || !draft.stored().get(field).isEmpty();
    }

    /// Returns the fields that have all words in their name, title or summary. Text that looks like
    /// a key is offered as a new one.
    public List<Field> search(String text, String member, Messages messages) {
        var wanted = text.strip();
        var found =
                keys().filter(key ->
                        SettingCatalog.matches(
                                new SettingKey(
                                        key.name(),
                                        "",
                                        "",
                                        false,
                                        new Phrase.Joined(
                                                " ",
                                                List.of(
                                                        key.title(),
                                                        Phrase.verbatim(key.summary())))),
                                wanted,
                                messages));
        var typed =
                Stream.of(wanted)
                        .filter(name -> name.matches("[\\w-]+(\\.[\\w-]+)+"))
                        .map(catalog::key);
        return Stream.concat(found, typed).map(key -> field(key, member)).distinct().toList();
    }

    private Stream<FormKey> keys() {
        var set =
                Stream.of(
                                draft.stored().fields().keySet(),
                                edited.fields().keySet(),
                                inherited.keySet())
                        .flatMap(Set::stream)
                        .filter(field -> field.section() == Section.CONFIG)
                        .map(Field::name)
                        .sorted()
                        .map(catalog::key);
        return Stream.concat(catalog.keys().stream(), set).distinct();
    }

    private Field field(FormKey key, String member) {
        return catalog.section(key).equals(FormCatalog.MEMBERS)
                ? Field.ofMember(member, key.name())
                : Field.ofKey(key.name());
    }

    public FormRow row(Field field) {
        boolean describes = field.equals(SharedConfig.DESCRIPTION);
        var key = describes ? DESCRIPTION : catalog.key(field.key());
        var value = edited.value(field);
        return new FormRow(
                key,
                value,
                draft.stored().value(field),
                Optional.ofNullable(inherited.get(field)),
                value.isEmpty() ? fallback(field) : owner(field),
                describes
                        ? KeyEffect.AT_ONCE
                        : KeyEffect.of(target.scope(), key, instances, image.warnings()));
    }

    /// Returns what applies while a field is empty; may be empty text.
    public Phrase placeholder(Field field) {
        var key = field.key();
        boolean sizes = key.matches("limits\\.(cpu|memory)");
        boolean limit =
                switch (target.scope()) {
                    case INSTANCE -> sizes || key.equals("limits.processes");
                    case PROJECT -> key.startsWith("limits.");
                    case NETWORK, STORAGE -> false;
                };
        if (!limit
                || inherited.containsKey(field)
                || !availableProfiles().containsAll(profiles())) {
            return row(field).placeholder();
        }
        // A virtual machine without these keys gets a default size.
        return sizes
                        && (subject() instanceof Entity.Profile
                                || instances.stream().anyMatch(Instance::isVirtualMachine))
                        && target.scope() == FormTarget.Scope.INSTANCE
                ? Phrase.of("forms.unlimited.containers", key.equals("limits.cpu") ? "1" : "1GiB")
                : Phrase.of("forms.unlimited");
    }

    /// Returns when a device that is added, changed or removed takes effect.
    ///
    /// @param hotplug whether servers attach its kind to a running instance
    public KeyEffect deviceEffect(boolean hotplug) {
        var running =
                instances.stream().filter(one -> one.statusCode() != StatusCode.STOPPED).toList();
        if (running.isEmpty()) {
            return KeyEffect.NEXT_START;
        }
        if (!hotplug) {
            return KeyEffect.UNSTATED;
        }
        return running.stream().anyMatch(Instance::isVirtualMachine)
                ? KeyEffect.HOTPLUG
                : KeyEffect.AT_ONCE;
    }

    private Phrase fallback(Field field) {
        if (!availableProfiles().containsAll(profiles())) {
            return Phrase.of("forms.origin.unknown");
        }
        var from = inherited.get(field);
        return from == null
                ? Phrase.of("forms.origin.default")
                : Phrase.of("forms.origin.inherited", from.profile());
    }

    private Phrase owner(Field field) {
        return field.member().isEmpty()
                ? Phrase.of(
                        "forms.origin."
                                + (subject() instanceof Entity.Profile
                                        ? "profile"
                                        : target.scope().id()))
                : Phrase.of("forms.origin.member", field.member());
    }

    /// Returns the free memory of an instance's member for its memory limit; otherwise empty.
    public Optional<Phrase> room(Field field) {
        return instances.stream()
                .findFirst()
                .filter(_ ->
                        subject() instanceof Entity.Instance
                                && field.name().equals("limits.memory"))
                .flatMap(instance -> image.member(instance.location()))
                .filter(MemberImage::answers)
                .flatMap(member ->
                        member.load()
                                .filter(load -> load.memoryTotal() > 0)
                                .map(load ->
                                        Phrase.of(
                                                "forms.room",
                                                member.name(),
                                                new Phrase.Bytes(
                                                        load.memoryTotal() - load.memoryUsed()))));
    }

    private Stream<FormRow> changedRows() {
        return draft.changes().stream()
                .filter(one -> one.is(Section.CONFIG) || one.is(Section.MEMBERS))
                .map(one -> row(one.field()));
    }

    public List<String> changedKeys(KeyEffect effect) {
        return changedRows()
                .filter(row -> row.effect() == effect)
                .map(row -> row.key().name())
                .toList();
    }

    /// Returns why the draft cannot be saved.
    public Optional<Phrase> obstacle() {
        if (target.listed(image).isEmpty()) {
            return Optional.of(Phrase.of("forms.unlisted", subject().name()));
        }
        var conflicts = draft.conflicts().stream().map(one -> one.field().name()).toList();
        return conflicts.isEmpty()
                ? changedRows()
                        .flatMap(row ->
                                row
                                        .problem()
                                        .map(why ->
                                                Phrase.of("forms.problem", row.key().title(), why))
                                        .stream())
                        .findFirst()
                : Optional.of(Phrase.of("forms.conflict", String.join(", ", conflicts)));
    }

    /// Returns the number of changes, and how many of them need a restart or a stop.
    public Phrase summary() {
        return Phrase.of(
                "forms.summary",
                draft.changes().size(),
                changedKeys(KeyEffect.RESTART).size(),
                changedKeys(KeyEffect.STOPPED_ONLY).size());
    }
}
