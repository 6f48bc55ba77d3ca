package dev.pileus.desktop.activity;

import dev.pileus.api.Operation;
import dev.pileus.client.CertificateCalls;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.shell.Problem;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// Cancels plans and server operations at the user's request, and shows a refusal. Does not remove
/// the line from the pane; that happens when the work ends.
public final class Cancelling {
    private final Shell shell;
    private final Tasks tasks;
    private final Predicate<String> plans;
    private final Consumer<String> server;
    private final BooleanSupplier refused;
    private final Lifetime lifetime;

    /// Creates the cancel handler of one connection.
    ///
    /// @param plans cancels the console's plan with an ID; returns false if there is no such plan
    /// @param server cancels the operation with an ID; blocks; throws with the server's error
    ///   message
    /// @param refused returns true, and tells the user, if the connection is read-only
    /// @param lifetime the lifetime of the connection
    public Cancelling(
            Shell shell,
            Tasks tasks,
            Predicate<String> plans,
            Consumer<String> server,
            BooleanSupplier refused,
            Lifetime lifetime) {
        this.refused = refused;
        this.plans = plans;
        this.shell = shell;
        this.tasks = tasks;
        this.server = server;
        this.lifetime = lifetime;
    }

    /// Handles the pane's cancel buttons until the connection ends.
    public void serve(Activity activity) {
        activity.cancelWith(unwanted -> {
            if (!plans.test(unwanted.id())) {
                cancel(unwanted.id(), unwanted.title());
            }
        });
        lifetime.atEnd(() -> activity.cancelWith(_ -> {}));
    }

    /// Registers the cancel action for the operations table, which also lists join tokens. A trust
    /// token has an action of its own.
    public void offer(Supplier<List<Operation>> operations) {
        shell.actions()
                .add(
                        Action.of(
                                        "operation.cancel",
                                        Phrase.of("activity.cancel"),
                                        MaterialDesignC.CLOSE,
                                        entity -> find(entity, operations.get()).isPresent(),
                                        entity ->
                                                find(entity, operations.get())
                                                        .ifPresent(one ->
                                                                cancel(
                                                                        one.id(),
                                                                        WorkTexts.title(
                                                                                OperationWork.of(
                                                                                        one)))))
                                .on("Delete")
                                .dangerous(),
                        lifetime);
    }

    private static Optional<Operation> find(Subject entity, List<Operation> operations) {
        return operations.stream()
                .filter(one -> entity.equals(new Entity.Operation(one.id())))
                .filter(one -> one.mayCancel() && !one.isFinished())
                .filter(one -> CertificateCalls.openToken(one).isEmpty())
                .findFirst();
    }

    private void cancel(String id, Phrase title) {
        if (refused.getAsBoolean()) {
            return;
        }
        tasks.start(
                "cancel an operation",
                lifetime,
                () -> server.accept(id),
                refusal -> shell.explain(problem(title, refusal)));
    }

    private static Problem problem(Phrase title, Throwable refusal) {
        return new Problem(
                Phrase.of("activity.uncancelled", title),
                ErrorTexts.plain(refusal),
                List.of(),
                Optional.empty());
    }
}
