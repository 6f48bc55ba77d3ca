package dev.pileus.model.planfile;

import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.RefusedPlan;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.power.StopMarks;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.connections.KnownClusters;
import dev.pileus.model.planfile.SavedPlan.Consequence;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One attempt to apply a saved plan file. The recomputed plan is blocked if it is for another
/// cluster, if its consequences differ from the saved ones, or if the file was run before.
/// Thread-safe.
public final class PlanApplication {
    private static final Logger LOG = LoggerFactory.getLogger(PlanApplication.class);
    private static final int MOST_DIFFERENCES = 20;

    private final SavedPlan file;
    private final AppliedPlans applied;
    private final KnownClusters known;
    private final boolean again;
    private final Optional<AppliedPlans.RunRecord> earlier;

    /// Whether the plan has started to run. Later plans retry what a failure has left, and are
    /// reviewed by the user instead of being compared with the file.
    private volatile boolean begun;

    /// Reads whether the file was run before; blocks.
    ///
    /// @param again whether to run it even so
    public PlanApplication(SavedPlan file, AppliedPlans applied, boolean again) {
        this.file = file;
        this.applied = applied;
        this.known = applied.knownClusters();
        this.again = again;
        this.earlier = again ? Optional.empty() : applied.of(file);
    }

    public SavedPlan saved() {
        return file;
    }

    /// Checks that a cluster is the one for which the plan was made.
    public void verifyCluster(ClusterImage image) throws PlanFileException {
        file.cluster().verify(image, known);
    }

    /// Computes the plan again, without asking a server.
    ///
    /// @param messages the language of the differences
    public ReopenedPlan plan(PlanFacts facts, Messages messages) {
        var image = facts.image();
        var plan =
                file.request() instanceof ConfigChange change
                                && Consequences.areOfPlainWrite(file, facts)
                        ? Consequences.plainWrite(change, facts)
                        : Planner.plan(file.request(), facts);
        List<Remark> objections = begun ? List.of() : objections(plan, facts, messages);
        return new ReopenedPlan(
                plan,
                objections.stream().map(objection -> withLeftStopped(objection, image)).toList(),
                this);
    }

    /// Adds the instances that an interrupted run has left stopped, as a new plan would leave them.
    private Remark withLeftStopped(Remark objection, ClusterImage image) {
        var lines = new ArrayList<>(StopMarks.leftStopped(image.instances(), applied.now()));
        if (lines.isEmpty()) {
            return objection;
        }
        lines.addFirst(objection.detail());
        return new Remark(objection.tone(), objection.headline(), new Phrase.Joined("\n", lines));
    }

    private List<Remark> objections(PlannedChange plan, PlanFacts facts, Messages messages) {
        try {
            verifyCluster(facts.image());
        } catch (PlanFileException other) {
            return List.of(new Remark(Tone.DANGER, other.words()));
        }
        if (plan.resumes()) {
            return List.of();
        }
        if (earlier.isPresent() && !retries(plan)) {
            return List.of(remark(earlier.get()));
        }
        // Other work only delays a plan, whose own obstacle says so.
        if (Consequences.areOfPlainWrite(file, facts) || isHeldBack(plan, facts.image())) {
            return List.of();
        }
        var now = Consequences.of(file.request(), facts, messages);
        var lines = new ArrayList<Phrase>();
        lines("planfile.differs.saved", Consequences.missing(file.consequences(), now))
                .forEach(lines::add);
        lines("planfile.differs.now", Consequences.missing(now, file.consequences()))
                .forEach(lines::add);
        return lines.isEmpty()
                ? List.of()
                : List.of(
                        new Remark(
                                Tone.DANGER,
                                Phrase.of(
                                        "planfile.differs", new Phrase.FullMoment(file.savedAt())),
                                new Phrase.Joined("\n", lines)));
    }

    private boolean retries(PlannedChange plan) {
        return plan.isRetryable() && earlier.filter(run -> !run.done()).isPresent();
    }

    private static boolean isHeldBack(PlannedChange plan, ClusterImage image) {
        return plan instanceof RefusedPlan refused
                && refused.draft().claim().flatMap(OwnWork.of(image)::refusal).isPresent();
    }

    private static Stream<Phrase> lines(String key, List<Consequence> differences) {
        int omitted = differences.size() - MOST_DIFFERENCES;
        return Stream.concat(
                        differences.stream()
                                .limit(MOST_DIFFERENCES)
                                .map(one -> Phrase.verbatim(one.text())),
                        omitted > 0 ? Stream.of(Phrase.more(omitted)) : Stream.empty())
                .map(text -> Phrase.of(key, text));
    }

    private static Remark remark(AppliedPlans.RunRecord run) {
        var ended = run.endedAt();
        return new Remark(
                Tone.DANGER,
                ended == null
                        ? Phrase.of("planfile.applied.unknown")
                        : Phrase.of(
                                run.done() ? "planfile.applied.done" : "planfile.applied.failed",
                                new Phrase.FullMoment(ended)),
                Phrase.of("planfile.applied.detail"));
    }

    /// Runs the plan and records that it was applied. The record is written before the first
    /// request; if that fails, the plan does not run.
    Outcome run(PlannedChange plan, StepContext context, Progress progress) {
        try {
            if (!applied.begin(file, again || begun || plan.resumes() || retries(plan))) {
                return Outcome.failed(
                        List.of(remark(applied.of(file).orElse(AppliedPlans.RunRecord.UNKNOWN))));
            }
        } catch (IOException unwritable) {
            return Outcome.failed(
                    List.of(Remark.danger("planfile.applied.unwritable", unwritable.toString())));
        }
        begun = true;
        var outcome = plan.run(context, progress);
        try {
            applied.end(file, outcome.isDone() && context.readBack().confirm().isAsPlanned());
        } catch (IOException unwritable) {
            // Only logs that the run's result could not be saved: the record written at its start
            // already marks the plan file as run.
            LOG.warn("The end of the plan {} was not recorded", file.title(), unwritable);
        }
        return outcome;
    }
}
