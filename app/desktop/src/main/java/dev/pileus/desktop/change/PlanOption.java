package dev.pileus.desktop.change;

import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.Sequel;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.planfile.SavedPlan;
import dev.pileus.model.settings.SettingsRequest;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// One variant of a change that the plan dialog offers, such as an evacuation mode.
///
/// @param planner called on the FX thread to capture the latest cluster state; returns a task that
///   computes the plan, which may run on any thread if `scripted` holds
/// @param again the retry handler for a change whose remaining work cannot be derived from the
///   cluster state. It receives the failed plan and its completed rows. If empty, a retry
///   recomputes the plan
/// @param next returns the extra action to offer when the change has ended
/// @param source the request behind the plan; empty for a repair
/// @param scripted whether planning may run a placement scriptlet, which can take most of a second
record PlanOption(
        Phrase title,
        Supplier<Supplier<? extends PlannedChange>> planner,
        Optional<BiConsumer<PlannedChange, Set<Object>>> again,
        Function<Outcome, Optional<WindowNotice.Choice>> next,
        Optional<Source> source,
        Predicate<ClusterImage> scripted) {
    /// The request and the facts from which a plan is computed.
    record Source(PlanRequest request, PlanFacts facts) {
        private Footprint footprint() {
            return request.touches(facts);
        }

        private boolean mayRunScriptlet(ClusterImage image) {
            return switch (request) {
                case SettingsRequest(var changes) ->
                        changes.stream().anyMatch(one -> one.key().equals(ScriptletSetup.KEY));
                case MemberRequest.Evacuate _,
                        MemberRequest.EvacuateSeveral _,
                        MemberRequest.Remove _,
                        InstanceRequest.Move _ ->
                        ScriptletSetup.saved(image).isSet();
                default -> false;
            };
        }
    }

    PlanOption(
            Phrase title,
            Supplier<Supplier<? extends PlannedChange>> planner,
            Optional<BiConsumer<PlannedChange, Set<Object>>> again,
            Function<Outcome, Optional<WindowNotice.Choice>> next,
            Optional<Source> source) {
        this(
                title,
                planner,
                again,
                next,
                source,
                image -> source.filter(one -> one.mayRunScriptlet(image)).isPresent());
    }

    PlanOption(Phrase title, Supplier<? extends PlannedChange> change) {
        this(title, () -> change, Optional.empty(), _ -> Optional.empty(), Optional.empty());
    }

    /// Returns whether a plan file can hold this option's plan. It cannot hold an undo, a repair, a
    /// secret, or a plan that cannot run.
    boolean canSave(PlannedChange plan) {
        return source.filter(one -> SavedPlan.refusal(one.request(), plan).isEmpty()).isPresent();
    }

    /// Computes this option's plan from the latest cluster state.
    PlannedChange plan() {
        return planner.get().get();
    }

    /// Returns what plans a request for the latest cluster state.
    static Supplier<Supplier<? extends PlannedChange>> planner(
            PlanRequest request, PlanFacts facts, Supplier<ClusterImage> cluster) {
        return () -> {
            var now = facts.at(cluster.get());
            return () -> Planner.plan(request, now);
        };
    }

    /// Returns this option with the state in which its plan starts. Its follow-ups keep the
    /// footprint of that moment, such as the member that a move has left.
    PlanOption startedIn(ClusterImage image) {
        var started = source.map(one -> new Source(one.request(), one.facts().at(image)));
        return new PlanOption(title, planner, again, next, started, scripted);
    }

    /// Returns the option for a follow-up to this change, such as its undo, which may run the same
    /// scriptlet.
    PlanOption followedBy(
            Subject subject, PlannedChange.FollowUp followUp, Supplier<ClusterImage> cluster) {
        return of(Sequel.of(subject, footprint(), followUp), cluster);
    }

    /// Returns the option that runs a failed plan again, if the guards still allow it.
    PlanOption repeating(Subject subject, PlannedChange failed, Supplier<ClusterImage> cluster) {
        var footprint = startedIn(cluster.get()).footprint();
        return of(new Sequel(subject, footprint, _ -> failed), cluster);
    }

    private Footprint footprint() {
        return source.map(Source::footprint).orElse(Footprint.NONE);
    }

    private PlanOption of(Sequel sequel, Supplier<ClusterImage> cluster) {
        var facts = PlanFacts.of(cluster.get(), "");
        return new PlanOption(
                Phrase.verbatim(""),
                planner(sequel, facts, cluster),
                Optional.empty(),
                _ -> Optional.empty(),
                Optional.of(new Source(sequel, facts)),
                scripted);
    }

    PlanOption retriedBy(BiConsumer<PlannedChange, Set<Object>> retry) {
        return new PlanOption(title, planner, Optional.of(retry), next, source, scripted);
    }
}
