package dev.pileus.desktop.plan;

import dev.pileus.desktop.i18n.Phrase;
import dev.pileus.desktop.plan.PlannedChange.Outcome;
import dev.pileus.desktop.shell.Notice;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// One of the ways in which something can be changed.
///
/// @param change computed anew from the newest image each time it is asked for
/// @param again proposes it once more after a failure, where the image does not tell enough; empty:
///   the change does. Gets the rows that the failed run has done.
/// @param next what the notice of its end offers
public record PlanOption(
        Phrase title,
        Supplier<? extends PlannedChange> change,
        Optional<Consumer<Set<Object>>> again,
        Function<Outcome, Optional<Notice.Choice>> next) {
    public PlanOption(Phrase title, Supplier<? extends PlannedChange> change) {
        this(title, change, Optional.empty());
    }

    public PlanOption(
            Phrase title,
            Supplier<? extends PlannedChange> change,
            Optional<Consumer<Set<Object>>> again) {
        this(title, change, again, _ -> Optional.empty());
    }

    PlanOption map(UnaryOperator<PlannedChange> wrapper) {
        return new PlanOption(title, () -> wrapper.apply(change.get()), again, next);
    }

    /// Offers something when the change has ended.
    ///
    /// @param made whether it is offered after the change was made, or after it failed
    PlanOption then(boolean made, Phrase what, Runnable work) {
        return new PlanOption(
                title,
                change,
                again,
                outcome ->
                        outcome.isDone() == made
                                ? Optional.of(new Notice.Choice(what, work))
                                : Optional.empty());
    }

    /// Offers to take it back, once it is made.
    public PlanOption undoneBy(Phrase what, Runnable work) {
        return then(true, what, work);
    }
}
