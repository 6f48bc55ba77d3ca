package dev.pileus.model.instances.forms;

import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.resources.SharedConfig.Field;
import dev.pileus.model.resources.SharedConfig.Section;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The unsaved changes of a form, on top of the newest known version of its resource.
///
/// @param changes each remembers the value that was stored when its field was first edited
public record FormDraft(SharedConfig stored, List<FieldChange> changes) {
    public static final FormDraft EMPTY = new FormDraft(SharedConfig.EMPTY, List.of());

    public FormDraft {
        changes = List.copyOf(changes);
    }

    public SharedConfig edited() {
        return stored.with(changes);
    }

    public Optional<FieldChange> change(Field field) {
        return changes.stream().filter(one -> one.field().equals(field)).findFirst();
    }

    /// Sets a field; an empty value removes it.
    public FormDraft with(Field field, Map<String, String> value) {
        var before = change(field).map(FieldChange::before).orElseGet(() -> stored.get(field));
        var all = new ArrayList<>(changes);
        all.removeIf(one -> one.field().equals(field));
        if (!value.equals(stored.get(field))) {
            all.add(new FieldChange(field, before, value));
        }
        return new FormDraft(stored, all);
    }

    /// Takes an edit that began with an earlier value, as in a dialog. It conflicts with whatever
    /// the server has stored in its field since.
    public FormDraft with(FieldChange edit) {
        if (edit.before().equals(edit.after())) {
            return this;
        }
        if (change(edit.field()).isPresent()) {
            return with(edit.field(), edit.after());
        }
        var all = new ArrayList<>(changes);
        all.add(edit);
        return new FormDraft(stored, all).on(stored);
    }

    /// Sets a key or the description; an empty text removes it.
    public FormDraft withValue(Field field, String value) {
        return with(field, value.isEmpty() ? Map.of() : Map.of("", value));
    }

    public FormDraft withProfiles(List<String> profiles) {
        var field = new Field(Section.LISTS, "profiles");
        return with(field, SharedConfig.EMPTY.withList(field.name(), profiles).get(field));
    }

    /// Takes over newer cluster-wide fields, and drops the changes that they already have.
    public FormDraft rebased(SharedConfig newest) {
        var fields =
                new HashMap<>(stored.only(field -> field.section() == Section.MEMBERS).fields());
        fields.putAll(newest.fields());
        return on(new SharedConfig(fields));
    }

    /// Takes over the newer keys of one member.
    public FormDraft rebased(String member, SharedConfig newest) {
        return on(stored.withMember(member, newest));
    }

    private FormDraft on(SharedConfig newest) {
        return new FormDraft(
                newest,
                changes.stream()
                        .filter(one -> !one.after().equals(newest.get(one.field())))
                        .toList());
    }

    /// Returns the changes whose field has been given a third value on the server.
    public List<FieldChange> conflicts() {
        return changes.stream().filter(one -> one.conflictsWith(stored)).toList();
    }

    /// Resolves all conflicts in favour of the draft.
    public FormDraft overwriting() {
        return new FormDraft(stored, stored.changesTo(edited()));
    }

    public FormDraft without(List<FieldChange> dropped) {
        return new FormDraft(
                stored, changes.stream().filter(one -> !dropped.contains(one)).toList());
    }
}
