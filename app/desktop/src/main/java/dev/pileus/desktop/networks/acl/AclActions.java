package dev.pileus.desktop.networks.acl;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.networks.acl.AclTarget;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.networks.acl.NetworkAclKind;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.model.resources.edits.ResourceRequest;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// Registers the actions that create, edit, attach and detach network ACLs.
public final class AclActions {
    private static final NetworkAclKind KIND = NetworkAclKind.INSTANCE;

    private final ClusterContext context;

    public AclActions(ClusterContext context) {
        this.context = context;
    }

    /// Registers the actions until the connection ends.
    public void offer() {
        context.offer(
                Action.of(
                                "acl.create",
                                Phrase.of("acl.create"),
                                MaterialDesignP.PLUS,
                                subject ->
                                        subject instanceof Entity.Console
                                                && KIND.isSupported(context.image()),
                                _ -> create())
                        .needs(
                                Right.CREATE,
                                _ -> new NetworkAcl.Id(context.home(NetworkAcl.FEATURE), "")));
        context.offer(action("acl.edit", MaterialDesignP.PENCIL, this::edit));
        offerOnTarget(
                "acl.attach",
                MaterialDesignL.LINK,
                acl ->
                        choose(
                                "acl.attach.",
                                acl,
                                AclTarget.free(acl, context.image()),
                                target -> target.attach(acl.name(), context.server())));
        offerOnTarget(
                "acl.detach",
                MaterialDesignL.LINK_OFF,
                acl ->
                        choose(
                                "acl.detach.",
                                acl,
                                AclTarget.attached(acl, context.image()),
                                target -> target.detach(acl.name(), context.server())));
    }

    private static Action action(String id, Ikon icon, Consumer<NetworkAcl.Id> run) {
        return Action.of(
                id,
                Phrase.of(id),
                icon,
                NetworkAcl.Id.class::isInstance,
                subject -> run.accept((NetworkAcl.Id) subject));
    }

    /// Registers an action that edits a network, profile or instance, which is chosen later.
    private void offerOnTarget(String id, Ikon icon, Consumer<NetworkAcl.Id> run) {
        context.offer(action(id, icon, run).needs(Right.EDIT, _ -> editableKind()));
    }

    private Entity editableKind() {
        return Stream.<Entity>of(new Entity.Instance("", ""), new Entity.Profile("", ""))
                .filter(any -> context.refusal(Right.EDIT, any).isEmpty())
                .findFirst()
                .orElse(new Entity.Network("", ""));
    }

    private void create() {
        var project = context.home(NetworkAcl.FEATURE);
        ask(
                new NetworkAcl.Id(project, ""),
                NetworkAcl.Update.EMPTY,
                acl -> new ResourceRequest.Create(acl.id(), acl.writable()));
    }

    private void edit(NetworkAcl.Id id) {
        context.tasks()
                .start(
                        "read an ACL",
                        context.lifetime(),
                        () -> KIND.read(context.server(), id),
                        read ->
                                ask(
                                        id,
                                        read.value(),
                                        acl ->
                                                new ResourceRequest.Edit(
                                                        id, acl.writable(), read.etag())),
                        context::report);
    }

    private void ask(
            NetworkAcl.Id id,
            NetworkAcl.Update present,
            Function<NetworkAcl, PlanRequest> request) {
        context.<NetworkAcl>ask(
                done -> new AclWorkflow(context.tasks(), present.named(id), context.image(), done),
                (acl, again) ->
                        context.plans().propose(Proposal.of(request.apply(acl)).editedBy(again)));
    }

    private void choose(
            String texts,
            NetworkAcl.Id acl,
            List<AclTarget> targets,
            Function<AclTarget, ConfigChange> request) {
        if (targets.isEmpty()) {
            context.shell().hint(Phrase.of(texts + "none"));
            return;
        }
        context.<ConfigChange>ask(
                done ->
                        new AclTargetWorkflow(
                                context.tasks(),
                                Phrase.of(texts + "title", acl.name()),
                                targets,
                                request,
                                done),
                change -> context.plans().propose(change));
    }
}
