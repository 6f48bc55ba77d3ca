package dev.pileus.desktop.plan;

import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.Outcome;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.request.internal.ReviewedPlans;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// A change request for the plan dialog, with its variants (such as evacuation modes) and the
/// follow-up action (such as Undo) shown with its outcome. Immutable.
public final class Proposal {
    private final List<Variant> variants;
    private final UnaryOperator<PlanningContext> context;
    private final Function<Outcome, Optional<WindowNotice.Choice>> next;
    private final Optional<Runnable> retry;

    private Proposal(
            List<Variant> variants,
            UnaryOperator<PlanningContext> context,
            Function<Outcome, Optional<WindowNotice.Choice>> next,
            Optional<Runnable> retry) {
        this.variants = List.copyOf(variants);
        this.context = context;
        this.next = next;
        this.retry = retry;
    }

    /// One way to make a change, such as an evacuation mode.
    public record Variant(Phrase title, Plannable request) {}

    public static Proposal of(Plannable request) {
        return of(List.of(new Variant(Phrase.verbatim(""), request)));
    }

    /// Returns a proposal that lets the user choose among requests for one subject.
    ///
    /// @param variants at least one; the first is the default
    public static Proposal of(List<Variant> variants) {
        return new Proposal(
                variants, UnaryOperator.identity(), _ -> Optional.empty(), Optional.empty());
    }

    /// Returns a copy that adds data to the planning context, such as the pools' volumes.
    public Proposal with(UnaryOperator<PlanningContext> addition) {
        return new Proposal(variants, addition, next, retry);
    }

    /// Returns a copy that offers to reopen the form after a failure.
    public Proposal editedBy(Runnable edit) {
        return then(false, Phrase.of("plan.editAgain"), edit);
    }

    /// Returns a copy that offers a reverse action after a success.
    public Proposal undoneBy(Phrase title, Runnable undo) {
        return then(true, title, undo);
    }

    /// Returns a copy whose retry runs `again` instead of resuming the plan, for a request whose
    /// planning data must be read anew.
    public Proposal retriedBy(Runnable again) {
        return new Proposal(variants, context, next, Optional.of(again));
    }

    private Proposal then(boolean afterSuccess, Phrase title, Runnable work) {
        var choice = Optional.of(new WindowNotice.Choice(title, work));
        return new Proposal(
                variants,
                context,
                outcome -> choice.filter(_ -> outcome.isDone() == afterSuccess),
                retry);
    }

    private static WindowNotice.Choice explained(
            WindowNotice.Choice choice, Outcome outcome, Consumer<Remark> reopened) {
        return outcome.isDone()
                ? choice
                : new WindowNotice.Choice(
                        choice.title(),
                        () -> {
                            choice.run().run();
                            reopened.accept(outcome.remarks().getFirst());
                        });
    }

    /// Returns the default change request: the first of the alternatives, such as evacuation modes,
    /// that the user can choose from.
    Plannable request() {
        return variants.getFirst().request();
    }

    /// Returns a plan dialog option for each alternative of the proposed change, such as each
    /// evacuation mode. An option plans its request anew on every call.
    ///
    /// @param image returns the latest cluster state for a request
    /// @param reopened receives the failure once the form is open again
    List<PlanOption> options(
            PlanningContext base,
            Function<Plannable, ClusterImage> image,
            Consumer<Remark> reopened) {
        var planning = context.apply(base);
        Optional<BiConsumer<PlannedChange, Set<Object>>> again =
                retry.map(work -> (_, _) -> work.run());
        return variants.stream()
                .map(variant ->
                        new PlanOption(
                                variant.title(),
                                () -> {
                                    var now = image.apply(variant.request());
                                    return () -> ReviewedPlans.of(variant.request(), now, planning);
                                },
                                again,
                                outcome ->
                                        next.apply(outcome)
                                                .map(choice ->
                                                        explained(choice, outcome, reopened)),
                                Optional.of(new PlanOption.Source(variant.request(), planning))))
                .toList();
    }
}
