package dev.pileus.desktop.change;

import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/// A change request for the plan dialog, with its variants (such as evacuation modes) and the
/// follow-up action (such as Undo) shown with its outcome. Immutable.
public final class Proposal {
    private final List<Variant> variants;
    private final Map<Need<?>, Object> known;
    private final Function<Outcome, Optional<WindowNotice.Choice>> next;
    private final Optional<Runnable> retry;

    private Proposal(
            List<Variant> variants,
            Map<Need<?>, Object> known,
            Function<Outcome, Optional<WindowNotice.Choice>> next,
            Optional<Runnable> retry) {
        this.variants = List.copyOf(variants);
        this.known = known;
        this.next = next;
        this.retry = retry;
    }

    /// One way to make a change, such as an evacuation mode.
    public record Variant(Phrase title, PlanRequest request) {}

    public static Proposal of(PlanRequest request) {
        return of(List.of(new Variant(Phrase.verbatim(""), request)));
    }

    /// Returns a proposal that lets the user choose among requests for one subject.
    ///
    /// @param variants at least one; the first is the default
    public static Proposal of(List<Variant> variants) {
        return new Proposal(variants, Map.of(), _ -> Optional.empty(), Optional.empty());
    }

    /// Returns a copy with the facts that a form has read already.
    public Proposal with(PlanFacts read) {
        var all = new HashMap<>(known);
        all.putAll(read.values());
        return new Proposal(variants, Map.copyOf(all), next, retry);
    }

    /// Returns whether every need of the variants has its value.
    boolean isRead(ClusterImage image) {
        return variants.stream()
                .allMatch(one -> known.keySet().containsAll(one.request().needs(image)));
    }

    /// Returns a copy with the values of the remaining needs; blocks.
    Proposal read(Sources sources, ClusterImage image) {
        var facts = new PlanFacts(image, sources.remote(), known);
        for (var variant : variants) {
            facts = Planner.read(variant.request(), sources, facts);
        }
        return with(facts);
    }

    /// Returns a copy that offers to reopen the form after a failure.
    public Proposal editedBy(Runnable edit) {
        return then(false, Phrase.of("plan.editAgain"), edit);
    }

    /// Returns a copy that offers a reverse action after a success.
    public Proposal undoneBy(Phrase title, Runnable undo) {
        return then(true, title, undo);
    }

    /// Returns a copy that offers the next step after a success.
    public Proposal followedBy(WindowNotice.Choice step) {
        return then(true, step.title(), step.run());
    }

    /// Returns a copy whose retry runs `again` instead of resuming the plan, for a request whose
    /// planning data must be read anew.
    public Proposal retriedBy(Runnable again) {
        return new Proposal(variants, known, next, Optional.of(again));
    }

    private Proposal then(boolean afterSuccess, Phrase title, Runnable work) {
        var choice = Optional.of(new WindowNotice.Choice(title, work));
        return new Proposal(
                variants,
                known,
                outcome -> outcome.isDone() == afterSuccess ? choice : next.apply(outcome),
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
    PlanRequest request() {
        return variants.getFirst().request();
    }

    /// Returns a plan dialog option for each alternative of the proposed change, such as each
    /// evacuation mode. An option plans its request anew on every call.
    ///
    /// @param image returns the latest cluster state for a request
    /// @param reopened receives the failure once the form is open again
    List<PlanOption> options(
            String remote, Function<PlanRequest, ClusterImage> image, Consumer<Remark> reopened) {
        var facts = new PlanFacts(image.apply(request()), remote, known);
        Optional<BiConsumer<PlannedChange, Set<Object>>> again =
                retry.map(work -> (_, _) -> work.run());
        return variants.stream()
                .map(variant ->
                        new PlanOption(
                                variant.title(),
                                PlanOption.planner(
                                        variant.request(),
                                        facts,
                                        () -> image.apply(variant.request())),
                                again,
                                outcome ->
                                        next.apply(outcome)
                                                .map(choice ->
                                                        explained(choice, outcome, reopened)),
                                Optional.of(new PlanOption.Source(variant.request(), facts))))
                .toList();
    }
}
