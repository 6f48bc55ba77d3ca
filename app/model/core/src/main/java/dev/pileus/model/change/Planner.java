package dev.pileus.model.change;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Turns requests into plans for the window, the command line and plan files. A plan is refused if
/// the client lacks a right of its footprint, or if other work holds its members or conflicts with
/// its claim.
public final class Planner {
    private Planner() {}

    /// Reads what a request needs; blocks.
    public static PlanFacts read(PlanRequest request, Sources sources, ClusterImage image) {
        return read(request, sources, PlanFacts.of(image, sources.remote()));
    }

    /// Reads the needs that are not known yet; blocks.
    public static PlanFacts read(PlanRequest request, Sources sources, PlanFacts known) {
        var facts = known;
        for (var need : request.needs(known.image())) {
            facts = read(need, sources, facts);
        }
        return facts;
    }

    private static <T> PlanFacts read(Need<T> need, Sources sources, PlanFacts known) {
        return known.find(need).isPresent()
                ? known
                : known.with(need, need.read(sources, known.image()));
    }

    /// Computes the plan to show and run, without asking a server: the request's own draft, or a
    /// [RefusedPlan].
    public static PlannedChange plan(PlanRequest request, PlanFacts facts) {
        return guard(request.draft(facts), request.touches(facts), facts.image());
    }

    /// Returns the draft, or a [RefusedPlan] if its footprint is refused.
    public static PlannedChange guard(
            PlannedChange draft, Footprint footprint, ClusterImage image) {
        return missingRights(footprint, image)
                .findFirst()
                .<PlannedChange>map(why -> new RefusedPlan(draft, why, true))
                .or(() ->
                        conflicts(footprint, image)
                                .findFirst()
                                .or(() -> draft.claim().flatMap(OwnWork.of(image)::refusal))
                                .map(why -> new RefusedPlan(draft, why, false)))
                .orElse(draft);
    }

    /// Returns all that refuses a footprint, for a run that checks again before a late step.
    public static List<Remark> refusals(Footprint footprint, ClusterImage image) {
        return Stream.concat(missingRights(footprint, image), conflicts(footprint, image))
                .distinct()
                .toList();
    }

    private static Stream<Remark> missingRights(Footprint footprint, ClusterImage image) {
        return footprint.touches().stream()
                .flatMap(touch ->
                        switch (touch) {
                            case Footprint.Access(var right, var subject) ->
                                    right.refusal(subject, image).stream();
                            case Footprint.Elsewhere(var other, var there) ->
                                    missingRights(there, other);
                            case Footprint.Occupation _, Footprint.Removal _ -> Stream.empty();
                        });
    }

    private static Stream<Remark> conflicts(Footprint footprint, ClusterImage image) {
        var work = OwnWork.of(image);
        return footprint.touches().stream()
                .flatMap(touch ->
                        switch (touch) {
                            case Footprint.Occupation(var member) -> work.refusal(member).stream();
                            case Footprint.Removal(var member) ->
                                    image
                                            .member(member)
                                            .flatMap(one -> removal(one, image))
                                            .stream();
                            case Footprint.Elsewhere(var other, var there) ->
                                    conflicts(there, other);
                            case Footprint.Access _ -> Stream.empty();
                        });
    }

    /// Refuses any removal while a run advances, since its gates have counted on the member. A
    /// paused run lets a dead member be removed, and a left-out member must be dead for it.
    private static Optional<Remark> removal(MemberImage member, ClusterImage image) {
        if (OwnWork.isLeftOut(member)) {
            return member.isSilent()
                    ? Optional.empty()
                    : Optional.of(
                            new Remark(
                                    Tone.DANGER,
                                    Phrase.of("ownwork.leftOut.refused", member.name()),
                                    Phrase.of("ownwork.leftOut.notSilent")));
        }
        return OwnWork.of(image)
                .run()
                .filter(run -> !run.paused() || (run.stage().stopsHost() && !member.isSilent()))
                .map(run -> run.refusal(image.takenAt()));
    }
}
