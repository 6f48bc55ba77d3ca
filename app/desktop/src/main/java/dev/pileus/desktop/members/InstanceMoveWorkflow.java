package dev.pileus.desktop.members;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.MemberMemory;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.move.InstanceMove;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The form that asks for the member to move instances to.
final class InstanceMoveWorkflow extends FormWorkflow {
    private static final int NAMES_IN_TITLE = 3;

    private final ClusterImage image;
    private final List<InstanceKey> instances;
    private final StockCommands commands;
    private final Consumer<String> finished;
    private final StringProperty target = new SimpleStringProperty("");

    /// Creates the form, preselecting the eligible member with the lowest memory usage.
    ///
    /// @param finished receives the name of the chosen member
    InstanceMoveWorkflow(
            ClusterImage image,
            List<InstanceKey> instances,
            StockCommands commands,
            Tasks tasks,
            Consumer<String> finished) {
        super(
                tasks,
                Phrase.of(
                        "members.move.choose",
                        Phrase.firstOf(
                                instances.stream().map(InstanceKey::title).toList(),
                                NAMES_IN_TITLE,
                                ", ")),
                Phrase.of("members.move.goOn"));
        this.image = image;
        this.instances = List.copyOf(instances);
        this.commands = commands;
        this.finished = finished;
        targets().stream().findFirst().ifPresent(target::set);
        watch(List.of(target));
    }

    /// Returns the possible targets, those with the lowest share of used memory first.
    private List<String> targets() {
        return InstanceMove.candidates(image, instances, commands).stream()
                .sorted((one, other) -> Double.compare(used(one), used(other)))
                .map(MemberImage::name)
                .toList();
    }

    private static double used(MemberImage member) {
        return member.load()
                .filter(load -> load.memoryTotal() > 0)
                .map(load -> load.memoryShare())
                .orElse(1.0);
    }

    @Override
    protected void fill(Form form) {
        form.section(Phrase.of("members.move.target"))
                .select("move-target", target, targets())
                .note(this::note, target);
    }

    private Note note() {
        return image.member(target.get())
                .map(member ->
                        Note.neutral(
                                "members.move.room",
                                image.instancesOn(member.name()).size(),
                                MemberMemory.of(image, member.name())
                                        .<Phrase>map(memory -> new Phrase.Bytes(memory.free()))
                                        .orElse(Phrase.verbatim("?"))))
                .orElseGet(() -> new Note(Tone.DANGER, reason()));
    }

    /// Explains why no member can take the instances.
    private Phrase reason() {
        return new InstanceRequest.Move(instances, "")
                .preview(PlanFacts.of(image, commands.remote())).hindrances().stream()
                        .filter(InstanceMove.Hindrance::isOfInstance)
                        .map(InstanceMove.Hindrance::text)
                        .findFirst()
                        .orElse(Phrase.of("members.move.nowhere"));
    }

    @Override
    protected boolean isComplete() {
        return !target.get().isEmpty();
    }

    @Override
    protected void finish() {
        finished.accept(target.get());
    }
}
