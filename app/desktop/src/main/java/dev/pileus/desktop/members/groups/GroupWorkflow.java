package dev.pileus.desktop.members.groups;

import dev.pileus.api.ClusterGroup;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.members.GroupEdit;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/// Form for the name, description and members of a cluster group.
final class GroupWorkflow extends FormWorkflow {
    private final ClusterImage image;
    private final ClusterGroup before;
    private final Consumer<ClusterGroup> finished;
    private final StringProperty name;
    private final StringProperty description;
    private final Map<String, BooleanProperty> members = new LinkedHashMap<>();

    /// Creates the form for a new or existing cluster group.
    ///
    /// @param before the group to edit; empty for a new one
    /// @param finished receives the edited group
    GroupWorkflow(
            ClusterImage image,
            Optional<ClusterGroup> before,
            Tasks tasks,
            Consumer<ClusterGroup> finished) {
        super(
                tasks,
                before.map(group -> Phrase.of("groups.edit.title", group.name()))
                        .orElse(Phrase.of("groups.new")),
                Phrase.of(before.isPresent() ? "groups.edit.run" : "groups.create.run"));
        this.image = image;
        this.before = before.orElse(GroupEdit.empty());
        this.finished = finished;
        name = new SimpleStringProperty(this.before.name());
        description = new SimpleStringProperty(this.before.description());
        image.memberNames()
                .forEach(member ->
                        members.put(
                                member,
                                new SimpleBooleanProperty(this.before.members().contains(member))));
        var inputs = new ArrayList<Observable>(members.values());
        inputs.add(name);
        inputs.add(description);
        watch(inputs);
    }

    @Override
    protected void fill(Form form) {
        form.section(Phrase.of("groups.name"))
                .text("group-name", name, Phrase.verbatim("gpu"))
                .note(this::nameNote, name)
                .section(Phrase.of("groups.description"))
                .text("group-description", description, Phrase.verbatim(""))
                .section(Phrase.of("groups.members"))
                .ticks("group-member", members)
                .note(
                        () ->
                                stuck().map(member -> Note.danger("groups.members.stuck", member))
                                        .orElse(Note.NONE),
                        members.values().toArray(ObservableValue<?>[]::new));
    }

    /// Returns a member that would be left without a group. Applies only to `default`, since
    /// members leaving any other group fall back to it.
    private Optional<String> stuck() {
        return before.name().equals(GroupEdit.DEFAULT)
                ? before.members().stream()
                        .filter(member -> members.containsKey(member) && !members.get(member).get())
                        .filter(member ->
                                image.member(member)
                                        .filter(one -> one.member().groups().size() == 1)
                                        .isPresent())
                        .findFirst()
                : Optional.empty();
    }

    private Note nameNote() {
        return nameFault()
                .map(fault -> new Note(Tone.DANGER, fault))
                .orElse(Note.neutral("groups.name.note"));
    }

    private Optional<Phrase> nameFault() {
        var wanted = name.get().strip();
        if (wanted.equals(before.name())) {
            return Optional.empty();
        }
        if (before.name().equals(GroupEdit.DEFAULT)) {
            return Optional.of(Phrase.of("groups.name.default"));
        }
        if (!wanted.isEmpty() && !wanted.matches("[^/\\s,@.-][^/\\s,]{0,62}")) {
            return Optional.of(Phrase.of("groups.name.bad"));
        }
        return image.groups().stream().anyMatch(group -> group.name().equals(wanted))
                ? Optional.of(Phrase.of("groups.name.taken", wanted))
                : Optional.empty();
    }

    private ClusterGroup wanted() {
        return new ClusterGroup(
                name.get().strip(),
                description.get().strip(),
                Form.ticked(members),
                before.config(),
                before.usedBy());
    }

    @Override
    protected boolean isComplete() {
        var wanted = wanted();
        return !wanted.name().isEmpty()
                && nameFault().isEmpty()
                && stuck().isEmpty()
                && !(wanted.name().equals(before.name())
                        && wanted.description().equals(before.description())
                        && Set.copyOf(wanted.members()).equals(Set.copyOf(before.members())));
    }

    @Override
    protected void finish() {
        finished.accept(wanted());
    }
}
