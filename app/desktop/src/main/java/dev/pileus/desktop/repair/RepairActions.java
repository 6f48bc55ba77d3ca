package dev.pileus.desktop.repair;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;

/// Offers to repair the database of the open cluster.
public final class RepairActions {
    private RepairActions() {}

    /// Registers the repair action for the lifetime of the connection; it is available even if no
    /// member responds.
    public static void offer(ClusterContext context, Path directory, InstantSource time) {
        Supplier<SavedHosts> hosts = () -> SavedHosts.duringOutage(context.connection(), directory);
        Function<Consumer<StepPlan>, RepairWorkflow> wizard =
                done ->
                        new RepairWorkflow(
                                        context.cluster().image(),
                                        context.connection(),
                                        hosts,
                                        time,
                                        context.tasks(),
                                        () -> context.shell().actions().run(ClusterStatus.DIAGNOSE),
                                        done)
                                .adopting();
        context.offer(
                Action.of(
                        ClusterStatus.REPAIR,
                        Phrase.of("repair.do"),
                        MaterialDesignD.DATABASE_COG,
                        Entity.Console.class::isInstance,
                        _ -> context.<StepPlan>ask(wizard::apply, plan -> propose(plan, context))));
    }

    /// Shows the plan of a repair, which needs no readable cluster.
    public static void propose(StepPlan plan, ClusterContext context) {
        context.shell().activityOpen().set(true);
        context.plans().propose(new Entity.Cluster(""), plan);
    }
}
