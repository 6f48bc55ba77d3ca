package dev.pileus.desktop.plan;

import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.Outcome;
import dev.pileus.model.request.ChangeRequest;
import dev.pileus.model.request.InstanceRequest;
import dev.pileus.model.request.MemberRequest;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.request.SettingsRequest;
import dev.pileus.model.request.internal.InternalRequest;
import dev.pileus.model.scriptlet.ScriptletSetup;
import dev.pileus.model.store.ClusterImage;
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
/// @param source the request behind the plan; empty for an undo or a repair, which cannot be saved
/// @param scripted whether planning may run a placement scriptlet, which can take most of a second
record PlanOption(
        Phrase title,
        Supplier<Supplier<? extends PlannedChange>> planner,
        Optional<BiConsumer<PlannedChange, Set<Object>>> again,
        Function<Outcome, Optional<WindowNotice.Choice>> next,
        Optional<Source> source,
        Predicate<ClusterImage> scripted) {
    /// The request and planning context from which a plan is computed.
    record Source(Plannable request, PlanningContext context) {
        private boolean mayRunScriptlet(ClusterImage image) {
            return switch (request) {
                case SettingsRequest(var changes) ->
                        changes.stream().anyMatch(one -> one.key().equals(ScriptletSetup.KEY));
                case MemberRequest.Evacuate _, MemberRequest.Remove _, InstanceRequest.Move _ ->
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

    /// Returns whether the request is of a kind that no plan file can hold, such as a backup.
    boolean lacksFileFormat() {
        return source.map(Source::request)
                .filter(request ->
                        !(request instanceof ChangeRequest || request instanceof InternalRequest))
                .isPresent();
    }

    /// Computes this option's plan from the latest cluster state.
    PlannedChange plan() {
        return planner.get().get();
    }

    /// Returns the option for a follow-up to this change, such as its undo, which may run the same
    /// scriptlet.
    PlanOption followedBy(PlannedChange.FollowUp followUp, Supplier<ClusterImage> cluster) {
        return new PlanOption(
                Phrase.verbatim(""),
                () -> {
                    var image = cluster.get();
                    return () -> followUp.change().apply(image);
                },
                Optional.empty(),
                _ -> Optional.empty(),
                Optional.empty(),
                scripted);
    }

    PlanOption retriedBy(BiConsumer<PlannedChange, Set<Object>> retry) {
        return new PlanOption(title, planner, Optional.of(retry), next, source, scripted);
    }
}
