package dev.pileus.desktop.networks;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.networks.ForwardKind;
import dev.pileus.model.networks.LoadBalancerKind;
import dev.pileus.model.networks.NetworkItem;
import dev.pileus.model.networks.NetworkItemKind;
import dev.pileus.model.networks.NetworkPeerKind;
import dev.pileus.model.networks.NetworkSurvey;
import dev.pileus.model.networks.acl.AclTarget;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// Registers the actions that publish ports, and that create and edit what a network's page lists.
final class NetworkActions {
    private final ClusterContext context;

    /// An ACL in relation to one network, whether or not it is attached.
    record AclOnNetwork(String name, Entity.Network network) implements Subject {}

    private interface FormFactory<S extends NetworkItem.Id, U extends Record> {
        FormWorkflow create(
                Tasks tasks, NetworkItemWorkflow.Start<S, U> start, Consumer<PlanRequest> finished);
    }

    /// A kind with its form, and the content of a new item.
    private record ItemForm<S extends NetworkItem.Id, U extends Record>(
            NetworkItemKind<S, U> kind, U empty, FormFactory<S, U> factory) {}

    NetworkActions(ClusterContext context) {
        this.context = context;
    }

    /// Registers the actions until the connection ends.
    void offer() {
        var forms =
                List.<ItemForm<?, ?>>of(
                        new ItemForm<>(
                                ForwardKind.INSTANCE,
                                ForwardKind.Update.EMPTY,
                                ForwardWorkflow::new),
                        new ItemForm<>(
                                LoadBalancerKind.INSTANCE,
                                LoadBalancerKind.Update.EMPTY,
                                LoadBalancerWorkflow::new),
                        new ItemForm<>(
                                NetworkPeerKind.INSTANCE,
                                NetworkPeerKind.Update.to("", ""),
                                NetworkPeerWorkflow::new));
        context.offer(
                onNetwork(
                                "networks.publish",
                                ForwardKind.INSTANCE,
                                survey ->
                                        ask(done -> new PublishPortWorkflow(context, survey, done)))
                        .in(Action.Section.MAIN));
        for (var form : forms) {
            context.offer(
                    onNetwork(creation(form.kind()), form.kind(), survey -> create(form, survey))
                            .in(Action.Section.NONE));
        }
        context.offer(
                Action.of(
                        "networks.edit",
                        Phrase.of("networks.edit"),
                        MaterialDesignP.PENCIL,
                        NetworkItem.Id.class::isInstance,
                        id ->
                                forms.stream()
                                        .filter(form ->
                                                form.kind().equals(ResourceKinds.collectionOf(id)))
                                        .forEach(form -> edit(form, id))));
        offerAttachment(
                "networks.attachment.add", (target, acl) -> target.attach(acl, context.server()));
        offerAttachment(
                "networks.attachment.remove",
                (target, acl) -> target.detach(acl, context.server()));
    }

    /// Returns the ID and message key of the action that creates an item.
    static String creation(NetworkItemKind<?, ?> kind) {
        return "networks.create." + kind.descriptor().id();
    }

    private Action onNetwork(String id, NetworkItemKind<?, ?> kind, Consumer<NetworkSurvey> run) {
        return Action.of(
                        id,
                        Phrase.of(id),
                        MaterialDesignP.PLUS,
                        subject ->
                                subject instanceof Entity.Network
                                        && ResourceKinds.NETWORK
                                                .find(subject, context.image())
                                                .filter(one -> kind.isOffered(one, context.image()))
                                                .isPresent(),
                        subject -> survey(subject, run))
                .needs(Right.EDIT);
    }

    private void offerAttachment(String id, BiFunction<AclTarget, String, ConfigChange> request) {
        context.offer(
                Action.of(
                                id,
                                Phrase.of(id),
                                MaterialDesignL.LINK,
                                AclOnNetwork.class::isInstance,
                                acl ->
                                        context.start(
                                                "read a network",
                                                () ->
                                                        request.apply(
                                                                new AclTarget(
                                                                        ((AclOnNetwork) acl)
                                                                                .network(),
                                                                        ""),
                                                                acl.name()),
                                                change -> context.plans().propose(change),
                                                context::report))
                        .needs(
                                Right.EDIT,
                                acl ->
                                        acl instanceof AclOnNetwork(_, var network)
                                                ? network
                                                : acl));
    }

    private void survey(Subject subject, Consumer<NetworkSurvey> then) {
        var image = context.image();
        ResourceKinds.NETWORK
                .find(subject, image)
                .ifPresent(network ->
                        context.start(
                                "survey a network",
                                () -> NetworkSurvey.read(context.server(), network, image),
                                then,
                                context::report));
    }

    private <S extends NetworkItem.Id, U extends Record> void create(
            ItemForm<S, U> form, NetworkSurvey survey) {
        var id =
                form.kind()
                        .id(
                                survey.network(),
                                "",
                                survey.image().memberNames().stream().findFirst().orElse(""));
        open(form, new NetworkItemWorkflow.Start<>(form.kind(), id, form.empty(), "", survey));
    }

    private <S extends NetworkItem.Id, U extends Record> void edit(
            ItemForm<S, U> form, Subject subject) {
        var kind = form.kind();
        var id = kind.descriptor().subject().cast(subject);
        survey(
                id.parent(),
                survey ->
                        context.start(
                                "read " + id.name(),
                                () -> kind.read(context.server(), id),
                                read ->
                                        open(
                                                form,
                                                new NetworkItemWorkflow.Start<>(
                                                        kind,
                                                        id,
                                                        read.value(),
                                                        read.etag(),
                                                        survey)),
                                context::report));
    }

    private <S extends NetworkItem.Id, U extends Record> void open(
            ItemForm<S, U> form, NetworkItemWorkflow.Start<S, U> start) {
        ask(done -> form.factory().create(context.tasks(), start, done));
    }

    private void ask(Function<Consumer<PlanRequest>, WizardWorkflow<?>> workflow) {
        context.<PlanRequest>ask(
                workflow,
                (request, again) -> context.plans().propose(Proposal.of(request).editedBy(again)));
    }
}
