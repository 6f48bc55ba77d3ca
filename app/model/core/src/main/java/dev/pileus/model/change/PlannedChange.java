package dev.pileus.model.change;

import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// A change to the cluster that the user reviews before it runs. It is computed from a snapshot of
/// the cluster's state, without asking a server; equal changes show and do the same. [PlanRunner]
/// runs it.
public interface PlannedChange {
    /// Returns the localized content of the plan dialog.
    PlanSheet sheet(Messages messages);

    /// Returns the remarks on the effect on the cluster, shown above the steps.
    default List<Remark> verdicts() {
        return List.of();
    }

    /// Returns what the plan does to users; does not block. [#cautions] and [#isDestructive] follow
    /// from it.
    ///
    /// @param image the current state, which adds what the plan does not hold, such as whether an
    ///   instance runs; it may lack the plan's subjects
    default List<Effect> effects(ClusterImage image) {
        return List.of();
    }

    /// Returns the effects that the plan's own fields imply. Consent rests on these, so that it
    /// covers equal plans in any state of the cluster.
    private List<Effect> inherentEffects() {
        return effects(ClusterImage.nothing());
    }

    /// Returns the warnings to show before the user confirms the plan; by default, the grounds of
    /// its effects. A plan with further warnings returns all, in the order of their display.
    default List<Remark> cautions() {
        return Effect.cautions(inherentEffects());
    }

    /// Returns the reasons why the plan cannot run; empty if it can. A reason that passes by
    /// itself, such as a list that is still being read, has the tone [Tone#ACCENT].
    default List<Remark> obstacles() {
        return List.of();
    }

    /// Returns whether the plan cannot run yet, and all its obstacles pass by themselves.
    default boolean waits() {
        var obstacles = obstacles();
        return !obstacles.isEmpty()
                && obstacles.stream().allMatch(obstacle -> obstacle.tone() == Tone.ACCENT);
    }

    /// Returns whether the plan is irreversible, so that it needs a review and has a red button; by
    /// default, whether an effect loses data.
    default boolean isDestructive() {
        return inherentEffects().stream()
                .anyMatch(effect -> effect.kind() == Effect.Kind.DATA_LOST);
    }

    /// Returns the text of a check box that must be ticked before the plan can run, if any.
    default Optional<Phrase> acknowledgement() {
        return Optional.empty();
    }

    /// Returns the parts of the [#acknowledgement], except [#otherProduction], for a command that
    /// asks for each.
    default List<Phrase> statements() {
        return acknowledgement().stream().toList();
    }

    /// Returns the part of the [#acknowledgement] that confirms a change of another cluster, which
    /// is marked as production.
    default Optional<Phrase> otherProduction() {
        return Optional.empty();
    }

    /// Returns whether a successful run leaves an original that was meant to be deleted.
    default boolean keepsOriginal() {
        return false;
    }

    /// Returns whether there is nothing to do: the subject is gone or already in the target state.
    default boolean isEmpty() {
        return false;
    }

    /// Returns whether the change affects users of the cluster, e.g. by downtime. It is then shown
    /// for confirmation even as an undo.
    default boolean isNoticed() {
        return false;
    }

    /// Returns whether the table is the plan's main content, so that its effects do not fold it.
    default boolean leadsWithTable() {
        return false;
    }

    /// Returns whether the row with this key tells the user anything. The window leaves out the
    /// others; plan files and the command line list all.
    default boolean isNotable(Object row) {
        return true;
    }

    /// Returns whether the plan works on the hosts and not through the API. No lifecycle event
    /// tells of it, so the runner also reports its success to the history.
    default boolean changesHosts() {
        return false;
    }

    /// Returns one untranslated line for each thing that the plan relies on and that its rows do
    /// not tell from others of the same name, such as an archive: the name, and a checksum or a
    /// creation time. A plan file is applied only while they are the same.
    default List<String> identities() {
        return List.of();
    }

    /// Returns whether the plan continues an interrupted run of the same request, and loses nothing
    /// beyond what was accepted for that. Its plan file can then be applied again, although the run
    /// has changed the cluster.
    default boolean resumes() {
        return false;
    }

    /// Returns whether its plan file may be applied again after a run that did not succeed, as long
    /// as the consequences are the same. Its steps must check what is left to do.
    default boolean isRetryable() {
        return false;
    }

    /// Returns the title for the activity pane; empty if the pane already shows the server's own
    /// operation.
    default Optional<Phrase> activity() {
        return Optional.empty();
    }

    /// Returns what the change works on, which the runner records in the cluster while it runs;
    /// empty for a change that other consoles need not wait for.
    default Optional<WorkClaim> claim() {
        return Optional.empty();
    }

    /// Returns whether some rows show their progress only through [#states], so that a command has
    /// to watch the cluster while the change runs.
    default boolean needsWatching() {
        return false;
    }

    /// Derives the progress of each table row, by row key, from the current cluster state while the
    /// change runs.
    default Map<Object, State> states(ClusterImage now) {
        return Map.of();
    }

    /// Runs the change; blocks. Server failures are returned in the outcome, not thrown.
    ///
    /// @param context comes from [PlanRunner], which has checked the guards
    Outcome run(StepContext context, Progress progress);

    /// Receives the progress of a running change; may be called on any thread.
    interface Progress {
        /// Discards all reports, and never cancels.
        Progress NONE =
                new Progress() {
                    @Override
                    public void tell(Phrase what, double share) {
                        // Discards the activity.
                    }

                    @Override
                    public void tell(Object row, State state) {
                        // Discards the state, which the outcome holds too.
                    }
                };

        /// Reports the current activity and the completed fraction.
        ///
        /// @param share 0 to 1; negative while unknown
        void tell(Phrase what, double share);

        /// Reports the state of the row with the given key.
        void tell(Object row, State state);

        /// Reports the exception that has ended a step, which the outcome holds only as text.
        default void failed(RuntimeException cause) {
            // Does nothing by default: the outcome already describes the failure.
        }

        /// Returns whether the user has cancelled the remaining steps.
        default boolean isStopped() {
            return false;
        }

        /// Returns whether an earlier attempt has completed the step of this table row, so that a
        /// retry skips it.
        default boolean isDone(Object row) {
            return false;
        }
    }

    /// A change that is offered after another one, such as its undo.
    ///
    /// @param change computes the change from the latest cluster image on each call
    record FollowUp(Phrase title, Function<ClusterImage, ? extends PlannedChange> change) {
        /// The title of a follow-up that undoes the change.
        public static final Phrase UNDO = Phrase.of("plan.undo");

        /// Creates an offer, such as Undo after a finished change, whose plan is fixed instead of
        /// being recomputed from the latest cluster state.
        public FollowUp(Phrase title, PlannedChange change) {
            this(title, _ -> change);
        }

        /// Returns whether this follow-up was created with [#UNDO].
        public boolean isUndo() {
            return title.equals(UNDO);
        }
    }
}
