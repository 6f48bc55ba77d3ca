package dev.pileus.model.forecast.placement;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.forecast.ServerRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the members that an instance's architecture, cluster group and project allow and whose
/// scheduler accepts it, whatever their status. Instances with the same needs share one result, so
/// that asking for all of them stays cheap. Not thread-safe.
public final class EligibleMembers {
    private final ClusterImage image;
    private final ServerRules rules;
    private final PlacementGroupFilter groups;
    private final List<MemberImage> members;
    private final Map<String, List<String>> projectGroups = new HashMap<>();
    private final Map<Needs, Set<String>> known = new HashMap<>();

    public EligibleMembers(ClusterImage image) {
        this.image = image;
        this.groups = new PlacementGroupFilter(image);
        this.rules = ServerRules.of(image.server());
        this.members = image.members().stream().map(EligibleMembers::online).toList();
    }

    /// The properties of an instance that decide on which members it may run.
    ///
    /// @param group the cluster group that the instance was placed in; may be empty. For a strict
    ///   placement group, its project and name and the instance's member
    /// @param projectGroups the groups to which its project is restricted; empty for all
    public record Needs(String architecture, String group, List<String> projectGroups) {}

    public Needs needs(Instance instance) {
        return new Needs(
                instance.architecture(),
                group(instance),
                rules.honoursProjectGroups()
                        ? projectGroups.computeIfAbsent(
                                instance.project(),
                                project -> PlacementForecast.allowedGroups(image, project))
                        : List.of());
    }

    private String group(Instance instance) {
        if (isStrict(instance)) {
            return String.join(
                    "/",
                    instance.project(),
                    instance.setting(PlacementGroups.KEY),
                    instance.location());
        }
        return rules.honoursGroup() ? instance.volatileKey(Instance.CLUSTER_GROUP) : "";
    }

    private boolean isStrict(Instance instance) {
        return groups.rule(instance).filter(PlacementGroups.Rule::strict).isPresent();
    }

    /// Returns the names of the eligible members, which may include the instance's own.
    public Set<String> of(Instance instance) {
        return known.computeIfAbsent(
                needs(instance),
                needs -> {
                    var fit = new PlacementForecast.Fit(rules);
                    var names =
                            members.stream()
                                    .filter(one ->
                                            PlacementForecast.isAllowed(one, needs.projectGroups()))
                                    .filter(one -> fit.misfit(one.member(), instance).isEmpty())
                                    .map(MemberImage::name)
                                    .toList();
                    return Set.copyOf(isStrict(instance) ? groups.allowed(instance, names) : names);
                });
    }

    private static MemberImage online(MemberImage image) {
        var member = image.member();
        return new MemberImage(
                new ClusterMember(
                        member.serverName(),
                        member.url(),
                        member.database(),
                        "Online",
                        "",
                        member.architecture(),
                        member.roles(),
                        member.failureDomain(),
                        member.description(),
                        member.config(),
                        member.groups()),
                Optional.empty(),
                List.of(),
                Optional.empty());
    }
}
