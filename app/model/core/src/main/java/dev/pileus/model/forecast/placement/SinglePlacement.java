package dev.pileus.model.forecast.placement;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.NewInstance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.placement.PlacementForecast.Eligibility;
import dev.pileus.scriptlet.PlacementRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Predicts where the server puts an instance that is created or moved on its own, with or without
/// a scriptlet. All predictions of one object share the scriptlet's allowance of steps. Not
/// thread-safe.
public final class SinglePlacement {
    private static final String GROUP = "@";

    private final ClusterImage image;
    private final ServerRules rules;
    private final Optional<ScriptletSession> session;
    private final Map<String, PlacementForecast> byProject = new HashMap<>();

    public SinglePlacement(ClusterImage image, ScriptletSetup scriptlet) {
        this.image = image;
        this.rules = ServerRules.of(image.server());
        this.session =
                scriptlet.isSet()
                        ? Optional.of(new ScriptletSession(image, scriptlet))
                        : Optional.empty();
    }

    /// Predicts the member of a new instance. Under a placement scriptlet, the target of a copy is
    /// not predictable, since servers differ in the data that they pass to the scriptlet for a
    /// copy.
    ///
    /// @param target a member, `@GROUP`, or empty
    /// @param architecture that of the image; empty if unknown
    public PlacementPrediction ofNew(
            String project, NewInstance instance, String target, String architecture) {
        var wanted = wanted(target, architecture);
        if (session.isEmpty()) {
            return PlacementPrediction.unscripted(
                    isMember(target)
                            ? new Destination.MovesTo(target)
                            : forecast(project).place(wanted));
        }
        var executing = image.server().environment().serverName();
        return PlacementRequests.ofNew(image, project, instance)
                .filter(_ -> !instance.source().type().equals("copy"))
                .map(request ->
                        ScriptedPlacement.single(
                                session.get(),
                                rules,
                                executing,
                                request,
                                eligibility(project, target, wanted)))
                .orElse(PlacementPrediction.unscripted(Destination.unknownScripted()));
    }

    /// Predicts the target member of a move. A scriptlet may choose the instance's current member;
    /// servers then refuse the move.
    ///
    /// @param target a member or `@GROUP`
    public PlacementPrediction ofMove(Instance instance, String target) {
        var wanted = wanted(target, instance.architecture());
        if (session.isPresent()) {
            return ScriptedPlacement.single(
                    session.get(),
                    rules,
                    instance.location(),
                    PlacementRequests.of(PlacementRequest.Reason.RELOCATION, instance),
                    eligibility(instance.project(), target, wanted));
        }
        return PlacementPrediction.unscripted(
                isMember(target)
                        ? new Destination.MovesTo(target)
                        : shared(instance.project()).lightestBut(instance.location(), wanted));
    }

    private Eligibility eligibility(String project, String target, Instance wanted) {
        return isMember(target)
                ? new Eligibility(
                        image.member(target).map(MemberImage::member).stream().toList(), List.of())
                : shared(project).eligibility(wanted);
    }

    /// Returns a project's cached [PlacementForecast], which callers only query and never add
    /// instances to.
    private PlacementForecast shared(String project) {
        return byProject.computeIfAbsent(project, this::forecast);
    }

    private PlacementForecast forecast(String project) {
        var allowed = PlacementForecast.allowedGroups(image, project);
        var members =
                image.members().stream()
                        .filter(member -> PlacementForecast.isAllowed(member, allowed))
                        .toList();
        return PlacementForecast.ofCreation(image, members, rules);
    }

    private static boolean isMember(String target) {
        return !target.isEmpty() && !target.startsWith(GROUP);
    }

    /// Returns an instance with only the properties that decide which members are eligible.
    private static Instance wanted(String target, String architecture) {
        var group = target.startsWith(GROUP) ? target.substring(GROUP.length()) : "";
        return Json.mapper()
                .convertValue(
                        Map.of(
                                "architecture",
                                architecture,
                                "config",
                                Map.of(Instance.CLUSTER_GROUP, group)),
                        Instance.class);
    }
}
