package dev.pileus.command;

import dev.pileus.model.change.Consent;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.Target;
import dev.pileus.model.instances.move.ReplicaReadiness;
import dev.pileus.model.planfile.AppliedPlans;
import dev.pileus.model.planfile.PlanApplication;
import dev.pileus.model.planfile.PlanFileException;
import dev.pileus.model.planfile.PlanFormat;
import dev.pileus.model.planfile.ReopenedPlan;
import dev.pileus.model.planfile.SavedPlan;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pileus apply`: recomputes a saved plan, and runs it if its consequences match the saved ones.
@Command(
        name = "apply",
        description = {
            "Computes a saved plan again, and runs it if its consequences are the same.",
            "Exits with 0 when done, 1 on failure, 3 if the consequences differ or the plan was applied before, 4 if it is refused or not confirmed, 5 if the result differs, and 6 if it cannot be read."
        })
final class ApplyCommand extends ConsoleCommand {
    /// The exit status when the plan file does not match the cluster's current state, or was
    /// applied before.
    static final int OUTDATED = 3;

    /// The exit status when a safety check refuses the plan or the user does not confirm it.
    static final int REFUSED = 4;

    @Parameters(paramLabel = "FILE", description = "a plan from pileus plan, or from the window")
    Path file = Path.of("");

    @Mixin private final ConnectOptions connect = new ConnectOptions();

    @Mixin private final ConsentOptions options = new ConsentOptions();

    @Option(names = "--dry-run", description = "only compare and print the plan")
    boolean dryRun;

    @Option(names = "--again", description = "run a plan that was applied on this computer before")
    boolean again;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "why you do it, for other consoles to show")
    String reason = "";

    @Override
    protected int run(Invocation invocation) throws InterruptedException {
        if (reason.length() > Consent.LONGEST_REASON) {
            throw new CommandFailure(
                    Phrase.of("command.apply.longReason", Consent.LONGEST_REASON),
                    CommandFailure.USAGE);
        }
        try {
            var saved = PlanFormat.open(file);
            var application =
                    new PlanApplication(
                            saved,
                            new AppliedPlans(invocation.directory(), invocation.clock()),
                            again);
            try (var cluster =
                    connect.open(invocation, connect.target().orElseGet(() -> address(saved)))) {
                return apply(application, cluster, invocation);
            }
        } catch (PlanFileException unusable) {
            throw new CommandFailure(unusable.words());
        }
    }

    private static Target address(SavedPlan saved) {
        try {
            return Target.parse(saved.cluster().address());
        } catch (IllegalArgumentException unusable) {
            throw new CommandFailure(Phrase.of("command.noTarget"), CommandFailure.USAGE);
        }
    }

    private int apply(PlanApplication application, ConnectedCluster cluster, Invocation invocation)
            throws InterruptedException, PlanFileException {
        var image = read(application, cluster, invocation);
        var plan = planAgain(application, image, cluster, invocation);
        review(plan, image, cluster, invocation);
        if (dryRun) {
            invocation.println(Phrase.of("command.apply.same"));
            return 0;
        }
        var consent = options.obtain(plan, cluster, invocation).because(reason);
        if (options.asks(plan, cluster)) {
            // Recomputes the plan: the cluster may have changed while the user answered the
            // prompts.
            image = read(application, cluster, invocation);
            plan = planAgain(application, image, cluster, invocation);
            refuse(PlanRunner.of(cluster.connection()).refusals(plan, consent), REFUSED);
        }
        var result = new TerminalRun(invocation, plan).carryOut(cluster, consent.basedOn(image));
        return status(plan, result);
    }

    /// Prints a plan, and fails if no consent would let it run.
    static void review(
            PlannedChange plan,
            ClusterImage image,
            ConnectedCluster cluster,
            Invocation invocation) {
        PlanText.lines(plan, image, invocation).forEach(invocation::println);
        invocation.println("");
        var runner = PlanRunner.of(cluster.connection());
        refuse(runner.refusals(plan, Consent.to(plan).onProduction()), REFUSED);
    }

    /// Returns the exit status of a run. A move that keeps its original has not succeeded.
    static int status(PlannedChange plan, Outcome result) {

        return result.isDone() && plan.keepsOriginal()
                ? CommandFailure.FAILED
                : TerminalRun.status(result);
    }

    /// Reads the cluster and its hosts, and fails unless the plan file is for this cluster.
    private static ClusterImage read(
            PlanApplication application, ConnectedCluster cluster, Invocation invocation)
            throws InterruptedException, PlanFileException {
        var image = ClusterReading.fresh(cluster, invocation);
        application.verifyCluster(image);
        return ClusterReading.withHosts(cluster, invocation, application.saved().request(), image);
    }

    /// Recomputes the plan from fresh cluster data, and fails unless the plan file covers its
    /// consequences.
    private ReopenedPlan planAgain(
            PlanApplication application,
            ClusterImage image,
            ConnectedCluster cluster,
            Invocation invocation)
            throws InterruptedException, PlanFileException {
        var request = application.saved().request();
        var sources = cluster.sources(invocation);
        var unread = PlanFacts.of(image, sources.remote());
        var known = dryRun ? ReplicaReadiness.unasked(request, unread) : unread;
        var facts = Planner.read(request, sources, known);
        var plan = application.plan(facts, invocation.messages());
        refuse(plan.objections(), OUTDATED);
        return plan;
    }

    static void refuse(List<Remark> reasons, int status) {
        if (!reasons.isEmpty()) {
            var first = reasons.getFirst();
            throw new CommandFailure(
                    Phrase.of("command.apply.refused", first.headline(), first.detail()), status);
        }
    }
}
