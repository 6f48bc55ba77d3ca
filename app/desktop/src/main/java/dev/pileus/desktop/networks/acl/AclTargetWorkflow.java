package dev.pileus.desktop.networks.acl;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.networks.acl.AclTarget;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// Asks for the network or NIC to which an ACL is attached, or from which it is detached.
final class AclTargetWorkflow extends FormWorkflow {
    private final List<Group> groups;
    private final ObjectProperty<Group> shown;
    private final Function<AclTarget, ConfigChange> request;
    private final Consumer<ConfigChange> finished;

    /// The targets of one kind, and the title of the chosen one.
    private record Group(String id, List<AclTarget> targets, StringProperty chosen) {
        static Stream<Group> of(String id, Class<? extends Entity> kind, List<AclTarget> all) {
            var targets = all.stream().filter(one -> kind.isInstance(one.owner())).toList();
            return targets.stream()
                    .limit(1)
                    .map(first -> new Group(id, targets, new SimpleStringProperty(first.title())));
        }

        Form.Choice<Group> choice(Form content) {
            content.section(Phrase.of("acl.target." + id))
                    .select(
                            "acl-target-" + id,
                            chosen,
                            targets.stream().map(AclTarget::title).toList())
                    .note(Phrase.of("acl.target." + id + ".note"));
            return new Form.Choice<>(
                    this, "acl-kind-" + id, Phrase.of("acl.target." + id), content);
        }
    }

    /// Creates the form.
    ///
    /// @param targets at least one
    /// @param request reads from the server
    AclTargetWorkflow(
            Tasks tasks,
            Phrase title,
            List<AclTarget> targets,
            Function<AclTarget, ConfigChange> request,
            Consumer<ConfigChange> finished) {
        super(tasks, title, Phrase.of("acl.review"));
        this.request = request;
        this.finished = finished;
        groups =
                Stream.of(
                                Group.of("network", Entity.Network.class, targets),
                                Group.of("instance", Entity.Instance.class, targets),
                                Group.of("profile", Entity.Profile.class, targets))
                        .flatMap(group -> group)
                        .toList();
        shown = new SimpleObjectProperty<>(groups.getFirst());
    }

    @Override
    protected void fill(Form form) {
        form.choice(shown, groups.stream().map(group -> group.choice(form.part())).toList());
    }

    @Override
    protected boolean isComplete() {
        return true;
    }

    @Override
    protected void finish() {
        var group = shown.get();
        group.targets().stream()
                .filter(one -> one.title().equals(group.chosen().get()))
                .findFirst()
                .ifPresent(target ->
                        await(
                                Phrase.of("acl.reading", target.title()),
                                () -> request.apply(target),
                                change -> {
                                    stop();
                                    finished.accept(change);
                                }));
    }
}
