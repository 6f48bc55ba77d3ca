package dev.pileus.desktop.members.groups;

import dev.pileus.api.ClusterGroup;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.members.GroupEdit;
import dev.pileus.model.members.GroupRequest;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// Registers the actions that create, edit and delete cluster groups.
public final class GroupActions {
    private final ClusterContext context;

    public GroupActions(ClusterContext context) {
        this.context = context;
    }

    /// Registers the actions that create, edit and delete cluster groups, until the connection
    /// ends.
    public void offer() {
        context.offer(
                Action.of(
                                "group.create",
                                Phrase.of("groups.do.create"),
                                MaterialDesignP.PLUS,
                                entity ->
                                        entity instanceof Entity.Console
                                                && context.image().cluster().enabled(),
                                _ -> open(Optional.empty()))
                        .needs(Right.ADMINISTER));
        context.offer(
                Action.of(
                                "group.edit",
                                Phrase.of("groups.do.edit"),
                                MaterialDesignP.PENCIL,
                                entity -> group(entity).isPresent(),
                                entity -> open(group(entity)))
                        .on("F2"));
        context.offer(
                Action.of(
                                "group.delete",
                                Phrase.of("groups.do.delete"),
                                MaterialDesignD.DELETE,
                                entity -> group(entity).isPresent(),
                                entity ->
                                        context.plans().run(new GroupRequest.Delete(entity.name())))
                        .on("Delete")
                        .unless(GroupActions::isDefault)
                        .dangerous());
    }

    private static Optional<Phrase> isDefault(Subject entity) {
        return entity.name().equals(GroupEdit.DEFAULT)
                ? Optional.of(Phrase.of("groups.default.stays"))
                : Optional.empty();
    }

    private Optional<ClusterGroup> group(Subject entity) {
        return entity instanceof Entity.Group(var name)
                ? context.image().group(name)
                : Optional.empty();
    }

    private void open(Optional<ClusterGroup> before) {
        context.<ClusterGroup>ask(
                done -> new GroupWorkflow(context.image(), before, context.tasks(), done),
                wanted -> context.plans().run(request(before, wanted)));
    }

    private static GroupRequest request(Optional<ClusterGroup> before, ClusterGroup wanted) {
        return before.isPresent()
                ? GroupRequest.Edit.between(before.get(), wanted)
                : new GroupRequest.Create(wanted.name(), wanted.description(), wanted.members());
    }
}
