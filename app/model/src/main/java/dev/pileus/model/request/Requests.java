package dev.pileus.model.request;

import dev.pileus.model.backup.export.ExportPlan;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.instances.RollbackPlan;
import dev.pileus.model.instances.move.ReplicaReadiness;
import dev.pileus.model.planfile.RequestKinds;
import dev.pileus.model.resources.edits.ResourceRequest;
import java.util.List;

/// Converts between the released [Plannable] and the planner's [PlanRequest].
public final class Requests {
    private Requests() {}

    /// Returns a request as a user reviews it. Unlike the plain write that programs get from
    /// [Plannable#plan], the edit of something that instances use then shows them, and needs
    /// consent.
    public static PlanRequest of(Plannable request) {
        return request instanceof View(var inner) ? inner : new Released(request, true);
    }

    /// Implements [Plannable#plan].
    public static PlannedChange plan(Plannable request, PlanFacts facts) {
        return Planner.plan(
                request instanceof View(var inner) ? inner : new Released(request, false), facts);
    }

    /// Computes the plan of [#of].
    public static PlannedChange reviewed(Plannable request, PlanFacts facts) {
        return Planner.plan(of(request), facts);
    }

    /// Returns a request in the form that released signatures take.
    public static Plannable plannable(PlanRequest request) {
        return request instanceof Released(var inner, _) ? inner : new View(request);
    }

    /// Returns whether a plan file can hold the request.
    public static boolean isRegistered(PlanRequest request) {
        return plannable(request) instanceof ChangeRequest
                || RequestKinds.ALL.stream().anyMatch(kind -> kind.isInstance(request));
    }

    /// Returns the request that deletes a selection of any registered kind of resource.
    public static PlanRequest deletion(Subject selection) {
        return selection instanceof Entity entity
                ? of(new DefinitionChange.Delete(entity.all()))
                : new ResourceRequest.Delete(List.copyOf(selection.all()));
    }

    /// A request that is not released, as callers get it from a plan file.
    public record View(PlanRequest request) implements Plannable {
        @Override
        public Subject subject() {
            return request.subject();
        }

        @Override
        public PlannedChange draft(ClusterImage image, PlanningContext context) {
            return request.draft(Contexts.facts(image, context));
        }

        @Override
        public boolean plansRemainder() {
            return request.plansRemainder();
        }
    }

    private record Released(Plannable request, boolean isReviewed) implements PlanRequest {
        @Override
        public Subject subject() {
            return request.subject();
        }

        @Override
        public List<Need<?>> needs(ClusterImage image) {
            return request instanceof ChangeRequest known ? Needs.of(known, image) : List.of();
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return isOwnPlan() ? Footprint.NONE : Footprints.of(request, facts.image());
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {

            if (request instanceof ChangeRequest known) {
                boolean stops =
                        known instanceof MemberRequest || known instanceof InstanceRequest.Move;
                var image = stops ? ReplicaReadiness.inform(facts) : facts.image();
                var draft = Drafts.of(known, isReviewed, image, Contexts.plain(facts));
                return draft instanceof ExportPlan export
                        ? export.with(facts)
                        : RollbackPlan.of(known, draft, facts);
            }
            // A program's own request may pass the context on to a released entry point.
            var context = Contexts.of(facts);
            return isOwnPlan()
                    ? request.plan(facts.image(), context)
                    : request.draft(facts.image(), context);
        }

        @Override
        public boolean plansRemainder() {
            return request.plansRemainder();
        }

        /// Returns whether the guards are left to a caller's own `plan`, which may be overridden.
        private boolean isOwnPlan() {
            return isReviewed && !(request instanceof ChangeRequest);
        }
    }
}
