package dev.pileus.desktop.definitions;

import dev.pileus.api.Image;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.context.RequestReader;
import dev.pileus.desktop.wizards.ChoiceWorkflow;
import dev.pileus.desktop.wizards.NameWorkflow;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.definitions.DefinitionPlan;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.DefinitionRequest.Kind;
import dev.pileus.model.definitions.DefinitionSurvey;
import dev.pileus.model.definitions.ImageChange;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Phrase;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/// Registers the actions on storage pools, networks, images, profiles and projects.
public final class DefinitionActions {
    private final ClusterContext context;
    private final ConnectionBook book;
    private final Connector connector;

    /// The latest creation request for each pool and network, kept for a retry: the server stores
    /// few settings of a pending or errored one.
    private final Map<Subject, DefinitionRequest> requests = new HashMap<>();

    /// The input of an unfinished pool or network that the user has chosen to delete and create
    /// again. It fills the next wizard that opens after the deletion.
    private final Map<Kind, DefinitionRequest> drafts = new EnumMap<>(Kind.class);

    /// Creates the actions of a connected cluster.
    ///
    /// @param book the saved connections, from whose clusters images can be copied
    /// @param connector opens those connections
    public DefinitionActions(ClusterContext context, ConnectionBook book, Connector connector) {
        this.context = context;
        this.book = book;
        this.connector = connector;
    }

    /// Registers the actions on pools, networks, images, profiles and projects, until the
    /// connection ends.
    public void offer() {
        create(
                "pool.create",
                "pool",
                () -> new Entity.StoragePool(""),
                () -> define(Kind.POOL, Optional.empty()));
        create(
                "network.create",
                "network",
                () -> new Entity.Network(context.home("features.networks"), ""),
                () -> define(Kind.NETWORK, Optional.empty()));
        create(
                "image.import",
                "image",
                () -> new Entity.Image(context.home("features.images"), ""),
                this::importImage);
        create(
                "profile.create",
                "profile",
                () -> new Entity.Profile(context.home("features.profiles"), ""),
                () -> create(false));
        create("project.create", "projects", () -> new Entity.Project(""), () -> create(true));
        context.offer(
                Action.of(
                                "definition.finish",
                                Phrase.of("definitions.do.finish"),
                                MaterialDesignP.PLAY,
                                this::isUnfinished,
                                this::finish)
                        .needs(Right.CREATE));
        // Gives pool deletion its own title: next to the pool's volume list, "Delete" would seem to
        // mean the volumes.
        offerDeletion(
                "pool.delete", "definitions.do.deletePool", Entity.StoragePool.class::isInstance);
        offerDeletion(
                "definition.delete", "definitions.do.delete", DefinitionActions::isOtherDefinition);
        offerAlias(false);
        offerAlias(true);
    }

    private void offerDeletion(String id, String title, Predicate<Subject> kind) {
        context.offer(
                Action.of(
                                id,
                                Phrase.of(title),
                                MaterialDesignD.DELETE,
                                entity -> entity.all().stream().allMatch(kind),
                                this::delete)
                        .on("Delete")
                        .unless(entity ->
                                entity.all().stream().anyMatch(ResourceKinds::isPermanent)
                                        ? Optional.of(Phrase.of("definitions.delete.kept"))
                                        : Optional.empty())
                        .dangerous());
    }

    private void offerAlias(boolean removes) {
        var word = removes ? "remove" : "add";
        context.offer(
                Action.of(
                                "alias." + word,
                                Phrase.of("definitions.do.alias." + word),
                                MaterialDesignT.TAG_OUTLINE,
                                entity ->
                                        entity instanceof Entity.Image image
                                                && !(removes && aliases(image).isEmpty()),
                                entity -> askAlias((Entity.Image) entity, removes))
                        .needs(removes ? Right.REMOVE_ALIAS : Right.ADD_ALIAS));
    }

    private List<String> aliases(Entity.Image image) {
        return definitions().image(image.project(), image.fingerprint()).stream()
                .flatMap(found -> found.aliases().stream())
                .map(Image.Alias::name)
                .toList();
    }

    private void askAlias(Entity.Image image, boolean removes) {
        var title = Phrase.of("definitions.aliases.of", image.name());
        var button =
                Phrase.of(removes ? "definitions.alias.remove.run" : "definitions.alias.add.run");
        var label = Phrase.of("definitions.name");
        context.<String>ask(
                done ->
                        removes
                                ? new ChoiceWorkflow(
                                        context.tasks(), title, button, label, aliases(image), done)
                                : new NameWorkflow(
                                        context.tasks(),
                                        title,
                                        button,
                                        "",
                                        _ -> Optional.empty(),
                                        done),
                (alias, edit) ->
                        run(
                                removes
                                        ? new ImageChange.RemoveAlias(image, alias)
                                        : new ImageChange.AddAlias(image, alias),
                                edit));
    }

    private void create(String id, String word, Supplier<Subject> created, Runnable run) {
        context.offer(
                Action.of(
                                id,
                                Phrase.of("definitions.do." + word),
                                MaterialDesignP.PLUS,
                                entity ->
                                        entity instanceof Entity.Console
                                                && context.image().isRead(),
                                _ -> run.run())
                        .needs(Right.CREATE, _ -> created.get()));
    }

    private ClusterDefinitions definitions() {
        return context.image().definitions();
    }

    private static boolean isOtherDefinition(Subject entity) {
        return !(entity instanceof Entity.StoragePool) && ResourceKinds.of(entity).isPresent();
    }

    private boolean isUnfinished(Subject entity) {
        return entity instanceof Entity known
                && DefinitionRequest.presence(known, definitions()).isUnfinished();
    }

    private void finish(Subject entity) {
        known(entity)
                .ifPresent(begun ->
                        define(begun.kind(), Optional.of(requests.getOrDefault(entity, begun))));
    }

    private Optional<DefinitionRequest> known(Subject entity) {
        return switch (entity) {
            case Entity.StoragePool(var name) ->
                    definitions()
                            .pool(name)
                            .map(pool ->
                                    begun(Kind.POOL, entity, pool.driver(), pool.description()));
            case Entity.Network(var project, var name) ->
                    definitions()
                            .network(project, name)
                            .map(network ->
                                    begun(
                                            Kind.NETWORK,
                                            entity,
                                            network.type(),
                                            network.description()));
            default -> Optional.empty();
        };
    }

    private static DefinitionRequest begun(
            Kind kind, Subject entity, String type, String description) {
        return new DefinitionRequest(
                kind,
                entity.project(),
                entity.name(),
                type,
                description,
                Map.of(),
                Map.of(),
                true,
                List.of());
    }

    private void define(Kind kind, Optional<DefinitionRequest> begun) {
        var image = context.image();
        context.start(
                "look what is defined",
                () -> DefinitionSurvey.read(kind, begun, context.server(), image),
                known -> {
                    context.<DefinitionWorkflow.Answer>ask(
                            done -> workflow(kind, begun, known, done), this::propose);
                    begun.ifPresent(this::showLastFailure);
                },
                context::report);
    }

    private DefinitionWorkflow workflow(
            Kind kind,
            Optional<DefinitionRequest> begun,
            DefinitionSurvey survey,
            Consumer<DefinitionWorkflow.Answer> done) {
        var image = context.image();
        var workflow =
                new DefinitionWorkflow(
                        kind,
                        begun,
                        survey,
                        context.home("features.networks"),
                        RequestReader.of(context),
                        context.tasks(),
                        done);
        var draft = drafts.get(kind);
        if (begun.isPresent()) {
            workflow.offerRestart(this::restart);
        } else if (draft != null && draft.in(image).equals(DefinitionRequest.Presence.NONE)) {
            workflow.restore(draft);
        }
        return workflow;
    }

    /// Proposes the deletion of an unfinished pool or network, and afterwards offers the wizard.
    private void restart(DefinitionRequest draft) {
        drafts.put(draft.kind(), draft);
        context.plans()
                .propose(
                        Proposal.of(DefinitionChange.deletion(draft.entity()))
                                .undoneBy(
                                        Phrase.of("definitions.restart.create"),
                                        () -> createAgain(draft)));
    }

    /// Opens the wizard once the image shows the deletion. Until then the name would be taken.
    private void createAgain(DefinitionRequest draft) {
        var waiting = context.lifetime().child();
        waiting.follow(
                context.cluster().image(),
                image -> {
                    if (!drafts.containsValue(draft) || !draft.in(image).isUnfinished()) {
                        waiting.close();
                        define(draft.kind(), Optional.empty());
                    }
                });
    }

    private void showLastFailure(DefinitionRequest begun) {
        context.plans()
                .lastOutcome(begun.entity())
                .filter(outcome -> DefinitionPlan.failureIn(outcome).isPresent())
                .ifPresent(outcome ->
                        context.shell()
                                .dialog()
                                .get()
                                .ifPresent(form -> form.showFailure(outcome.remarks().getFirst())));
    }

    /// Proposes the plan that creates a pool or network. It is recomputed for each attempt, so a
    /// retry repeats only the failed steps.
    private void propose(DefinitionWorkflow.Answer answer, Runnable edit) {
        var wanted = answer.wanted();
        var entity = wanted.entity();
        requests.put(entity, wanted);
        drafts.remove(wanted.kind());
        context.plans()
                .propose(
                        answer.proposal()
                                .editedBy(() -> {
                                    if (isUnfinished(entity)) {
                                        finish(entity);
                                    } else {
                                        edit.run();
                                    }
                                }));
    }

    private List<SavedConnection> others() {
        var open = context.shell().clusters().openName();
        return book.connections().stream()
                .filter(saved -> !open.equals(Optional.of(saved.name())))
                .toList();
    }

    private void importImage() {
        var others = others();
        context.<ImageChange>ask(
                done ->
                        new ImageWorkflow(
                                context.image(),
                                context.home("features.images"),
                                others,
                                connector,
                                context.tasks(),
                                done),
                this::run);
    }

    private void create(boolean project) {
        context.<DefinitionChange>ask(
                done ->
                        new ProfileOrProjectWorkflow(
                                project,
                                context.image(),
                                context.home("features.profiles"),
                                context.tasks(),
                                done),
                this::run);
    }

    private void run(PlanRequest request, Runnable edit) {
        context.plans().run(Proposal.of(request).editedBy(edit));
    }

    private void delete(Subject entity) {
        context.plans().propose(DefinitionChange.deletion(entity));
    }
}
