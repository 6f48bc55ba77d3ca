package dev.pileus.desktop.context;

import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.client.ServerApi;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.change.PlanService;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.wizards.WizardDialog;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.event.ActionEvent;
import javafx.scene.control.Button;

/// The services shared by the features of a connected cluster. Confined to the FX thread.
///
/// @param remote the cluster's remote name in the `incus` or `lxc` client, for commands; may be
///   empty
/// @param lifetime the lifetime of the connection
public record ClusterContext(
        Shell shell,
        ShownCluster cluster,
        ClusterConnection connection,
        PlanService plans,
        Tasks tasks,
        String remote,
        Lifetime lifetime) {
    /// Returns the latest known state of the cluster.
    public ClusterImage image() {
        return cluster.image().get();
    }

    /// Returns the instance that a subject names; empty if it is gone or of another kind.
    public Optional<Instance> instance(Subject subject) {
        return subject instanceof Entity.Instance(var project, var name)
                ? image().instance(new InstanceKey(project, name))
                : Optional.empty();
    }

    /// Returns the API client of the connection.
    public ServerApi server() {
        return connection.api();
    }

    /// Returns the project in which new resources are created: the one selected in the window, or
    /// the default project if none is selected.
    public String project() {
        var chosen = shell.projects().chosen().get();
        return chosen.isEmpty() ? Project.DEFAULT : chosen;
    }

    /// Returns a builder of the equivalent `incus` or `lxc` commands for this cluster.
    public StockCommands commands() {
        return new StockCommands(image().server().product(), remote);
    }

    /// Returns the facts for a preview, which reads nothing besides the state of the cluster.
    public PlanFacts facts(ClusterImage image) {
        return PlanFacts.of(image, remote);
    }

    /// Returns the name under which the window shows the cluster.
    public String clusterName() {
        return shell.clusters().openName().orElse(connection.connection().name());
    }

    /// Starts background work that is cancelled when the connection ends.
    public <T> void start(
            String name,
            Callable<T> work,
            Consumer<? super T> succeeded,
            Consumer<Throwable> failed) {
        tasks.start(name, lifetime, work, succeeded, failed);
    }

    /// Starts background work without a result, which is cancelled when the connection ends.
    public void start(String name, Tasks.Work work, Consumer<Throwable> failed) {
        tasks.start(name, lifetime, work, failed);
    }

    /// Registers an action until the connection ends.
    public void offer(Action action) {
        shell.actions().add(action, lifetime);
    }

    /// Makes a button share an action's hindrance: it then looks disabled and only tells the
    /// reason.
    public Button guarded(Button button, String action, Subject entity) {
        var actions = shell.actions();
        Runnable update =
                () -> actions.showHindrance(button, action, entity, shell.messages().get());
        // Observes the cluster only while the button is in a scene, so that rows can be collected.
        var _ = button.sceneProperty().flatMap(_ -> cluster.image()).subscribe(_ -> update.run());
        button.addEventFilter(
                ActionEvent.ACTION,
                press ->
                        actions.hindrance(action, entity)
                                .ifPresent(reason -> {
                                    press.consume();
                                    shell.hint(reason);
                                }));
        return button;
    }

    /// Returns why the client lacks a right; empty if it has the right or if that is unknown.
    public Optional<Phrase> refusal(Right right, Subject entity) {
        return shell.actions().refusal(right, entity);
    }

    /// Returns the project that owns new resources of a feature, such as `features.images`.
    public String home(String feature) {
        return image().definitions().home(project(), feature);
    }

    /// Returns why actions on custom volumes are disabled while a plan is changing them: a copy or
    /// an export would miss those changes. Empty otherwise.
    public Optional<Phrase> whyVolumesAreBusy(Subject volumes) {
        return plans().isChanging(volumes)
                ? Optional.of(Phrase.of("definitions.volumes.busy"))
                : Optional.empty();
    }

    /// Opens a wizard that changes the cluster; shows a notice instead if the connection is
    /// read-only.
    ///
    /// @param workflow creates the wizard from a callback that closes it
    public void open(Function<Runnable, WizardWorkflow<?>> workflow) {
        if (plans.refuseIfReadOnly()) {
            return;
        }
        WizardDialog.open(
                shell,
                lifetime,
                close -> {
                    var opened = workflow.apply(close);
                    plans.productionQuestion().ifPresent(opened::askFirst);
                    return opened;
                });
    }

    /// Opens a wizard that closes when it is finished; shows a notice instead if the connection is
    /// read-only. While a plan for its result is shown, the user can go back to it.
    ///
    /// @param workflow creates the wizard from a callback that accepts its result
    /// @param finished receives the result
    public <T> void ask(Function<Consumer<T>, WizardWorkflow<?>> workflow, Consumer<T> finished) {
        ask(workflow, (result, _) -> finished.accept(result));
    }

    /// Opens a wizard whose result the server may reject later, so that it can be reopened; shows a
    /// notice instead if the connection is read-only.
    ///
    /// @param finished receives the result, and a callback that reopens the wizard with its input
    public <T> void ask(
            Function<Consumer<T>, WizardWorkflow<?>> workflow, BiConsumer<T, Runnable> finished) {
        if (!plans.refuseIfReadOnly()) {
            new FormDialog<>(workflow, finished).open();
        }
    }

    /// A wizard dialog that can be reopened with its input preserved.
    private final class FormDialog<T> {
        private final WizardWorkflow<?> workflow;
        private final BiConsumer<T, Runnable> finished;
        private Lifetime shown = lifetime.child();

        FormDialog(
                Function<Consumer<T>, WizardWorkflow<?>> workflow,
                BiConsumer<T, Runnable> finished) {
            this.finished = finished;
            this.workflow = workflow.apply(this::answered);
            plans.productionQuestion().ifPresent(this.workflow::askFirst);
        }

        void open() {
            shown = lifetime.child();
            new WizardDialog(shell, workflow, shown).show();
        }

        private void openAgain() {
            workflow.beginAgain();
            open();
        }

        private void answered(T result) {
            var wizard = shell.dialog().get();
            finished.accept(result, this::openAgain);
            if (shell.dialog().get().equals(wizard)) {
                shown.close();
            }
        }
    }

    /// Runs an action that has a dialog of its own, and runs `back` when the user closes that
    /// without going on to another.
    public void visit(String action, Runnable back) {
        var origin = shell.dialog().get();
        var away = lifetime.child();
        var changes =
                shell.dialog()
                        .subscribe((before, now) -> {
                            if (now.isEmpty() || now.equals(origin)) {
                                away.close();
                                if (!before.equals(origin)) {
                                    FxThread.later(() -> runIfNoDialog(back));
                                }
                            }
                        });
        away.atEnd(changes::unsubscribe);
        shell.actions().run(action);
    }

    private void runIfNoDialog(Runnable work) {
        if (shell.dialog().get().isEmpty() && !lifetime.hasEnded()) {
            work.run();
        }
    }

    /// Shows a failure's message as an error notice.
    public void report(Throwable failure) {
        shell.tell(WindowNotice.of(Tone.DANGER, ErrorTexts.of(failure)));
    }
}
