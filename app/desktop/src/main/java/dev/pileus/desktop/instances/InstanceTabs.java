package dev.pileus.desktop.instances;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.instances.PowerChange;
import dev.pileus.model.instances.files.StartLog;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/// The tabs that only an instance's page has: overview, terminal, files and logs.
public final class InstanceTabs {
    static final String LOG = "log";

    private final ClusterContext context;
    private final Inspector inspector;

    public InstanceTabs(ClusterContext context, Inspector inspector) {
        this.context = context;
        this.inspector = inspector;
    }

    /// Registers the tabs, and the action that opens the logs, until the connection ends.
    public void offer(InstanceOverview overview) {
        add(
                DetailTab.OVERVIEW,
                "inspector.overview",
                Right.NONE,
                (key, shown) -> overview.open(key, messages(), shown));
        add(
                "terminal",
                "instances.do.terminal",
                Right.EXEC,
                new KeptPanes(context.lifetime(), this::terminal)::open);
        add(
                "files",
                "instances.do.files",
                Right.FILES,
                new KeptPanes(context.lifetime(), this::files)::open);
        add(LOG, "page.logs", Right.NONE, this::logs);
        context.offer(
                Action.of(
                                "instance.log",
                                Phrase.of("instances.do.log"),
                                MaterialDesignT.TEXT_BOX_OUTLINE,
                                subject ->
                                        subject instanceof Entity.Instance
                                                && !context.image().instancesOf(subject).isEmpty(),
                                subject -> context.shell().views().openPage(subject, LOG))
                        .needs(Right.NONE)
                        .in(Action.Section.OPEN));
    }

    private void add(
            String id, String title, Right right, BiFunction<InstanceKey, Lifetime, Node> content) {
        inspector.addToPage(
                new DetailTab(
                        id,
                        Phrase.of(title),
                        Entity.Instance.class::isInstance,
                        subject -> (_, shown) -> guarded(subject, right, content, shown)),
                context.lifetime());
    }

    /// Shows the content, or for as long as there is one, the reason why it is unavailable.
    private Node guarded(
            Subject subject,
            Right right,
            BiFunction<InstanceKey, Lifetime, Node> content,
            Lifetime shown) {
        var place = new StackPane();
        var obstacle = new SimpleObjectProperty<>(obstacle(subject, right));
        shown.follow(context.cluster().image(), _ -> obstacle.set(obstacle(subject, right)));
        shown.follow(context.shell().mark(), _ -> obstacle.set(obstacle(subject, right)));
        var present = new AtomicReference<>(shown.child());
        shown.follow(
                obstacle,
                reason -> {
                    var next = shown.child();
                    present.getAndSet(next).close();
                    place.getChildren()
                            .setAll(
                                    reason.<Node>map(why ->
                                                    Widgets.wrapped(
                                                            messages().text(why), "quiet-text"))
                                            .orElseGet(() ->
                                                    content.apply(
                                                            new InstanceKey(
                                                                    subject.project(),
                                                                    subject.name()),
                                                            next)));
                });
        return place;
    }

    private Optional<Phrase> obstacle(Subject subject, Right right) {
        if (right == Right.EXEC) {
            if (context.connection().mark().readOnly()) {
                return Optional.of(Phrase.of("plan.readOnly"));
            }
            if (context.image().instancesOf(subject).stream()
                    .anyMatch(PowerChange.Power.START::suits)) {
                return Optional.of(Phrase.of("page.terminal.stopped", subject.name()));
            }
        }
        return context.refusal(right, subject);
    }

    private KeptPanes.Kept terminal(InstanceKey instance, Lifetime kept) {
        var place = new StackPane();
        var terminal =
                new TerminalTab(
                        context, instance, place.sceneProperty().isNotNull(), kept, () -> {});
        place.getChildren().add(terminal.node());
        context.shell()
                .unfinished()
                .add(
                        Phrase.of("instances.terminal.unfinished", instance.title()),
                        terminal::isOpen,
                        kept);
        terminal.connect();
        return new KeptPanes.Kept(place, terminal::isOpen, kept);
    }

    private KeptPanes.Kept files(InstanceKey instance, Lifetime kept) {
        var files = InstanceFilePanes.open(context, instance, kept);
        // Keeps keys that are meant for a file from deleting or renaming the instance.
        files.node()
                .addEventHandler(
                        KeyEvent.KEY_PRESSED,
                        key -> {
                            if (Set.of(KeyCode.DELETE, KeyCode.BACK_SPACE, KeyCode.F2)
                                    .contains(key.getCode())) {
                                key.consume();
                            }
                        });
        return new KeptPanes.Kept(files.node(), files::isBusy, kept);
    }

    private Node logs(InstanceKey instance, Lifetime shown) {
        var first =
                context.image()
                        .instance(instance)
                        .filter(one -> !one.isUp())
                        .map(StartLog::nameFor);
        return new LogPane(
                        context.server().instances(), instance, context.tasks(), messages(), shown)
                .node(first);
    }

    private Messages messages() {
        return context.shell().messages().get();
    }
}
