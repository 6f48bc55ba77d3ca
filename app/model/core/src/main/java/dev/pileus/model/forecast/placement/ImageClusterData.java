package dev.pileus.model.forecast.placement;

import dev.pileus.api.ApiException;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberState;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Project;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.scriptlet.ClusterData;
import dev.pileus.starlark.value.RunBudget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Answers the cluster queries of one simulated scriptlet run from the cached cluster state and the
/// moves predicted so far, and records what was queried.
final class ImageClusterData implements ClusterData {
    /// The number of requests to other members above which a scriptlet may exceed its five seconds
    /// during an evacuation.
    private static final int MANY_REQUESTS = 100;

    /// The number of queries and returned instances above which a scriptlet comes near the limits
    /// of the Pileus engine.
    private static final int MANY_RECORDS = 2_000;

    private final ClusterIndex index;
    private final Circumstances now;
    private final List<Instance> lingering;
    private boolean askedForInstances;
    private boolean askedForPending;
    private int requests;
    private int records;

    ImageClusterData(ClusterIndex index, Circumstances now) {
        this.index = index;
        this.now = now;
        this.lingering = now.moves().newest(now.lingering());
    }

    boolean askedForInstances() {
        return askedForInstances;
    }

    /// Returns whether the scriptlet has queried anything that depends on the number of instances
    /// being created.
    boolean askedForPending() {
        return askedForPending;
    }

    boolean askedMuch() {
        return requests > MANY_REQUESTS || records > MANY_RECORDS;
    }

    /// Returns a member's instance count including pending creations, by which servers sort the
    /// candidates.
    int weight(String member) {
        return index.instancesOn(member).size() + now.moves().change(member) + pending("", member);
    }

    /// Returns the candidate members in the order in which the server passes them to the scriptlet.
    ///
    /// @param listed in the order of the member list
    List<ClusterMember> ordered(List<ClusterMember> listed) {
        return switch (now.order()) {
            case LISTED -> listed;
            case FEWEST_FIRST -> sorted(listed);
            case TIES_REVERSED -> sorted(listed.reversed());
            case REVERSED -> sorted(listed).reversed();
            case ROTATED -> {
                var members = sorted(listed);
                Collections.rotate(members, -1);
                yield members;
            }
        };
    }

    private List<ClusterMember> sorted(List<ClusterMember> members) {
        var byWeight = new TreeMap<Integer, List<ClusterMember>>();
        members.forEach(one ->
                byWeight.computeIfAbsent(weight(one.serverName()), _ -> new ArrayList<>())
                        .add(one));
        var sorted = new ArrayList<ClusterMember>(members.size());
        byWeight.values().forEach(sorted::addAll);
        return sorted;
    }

    @Override
    public String executingMember() {
        return now.executing();
    }

    @Override
    public JsonNode resources(String member) {
        requests++;
        return index.resources(member);
    }

    @Override
    public MemberState state(String member) {
        requests++;
        return index.state(member);
    }

    @Override
    public List<Instance> instances(String project, String location) {
        var found = located(project, location).sorted(ClusterIndex.ORDER).toList();
        RunBudget.step(4L * found.size());
        records += 1 + found.size();
        return found;
    }

    @Override
    public int instanceCount(String project, String location, boolean pending) {
        records++;
        askForInstances();
        if (index.image().capabilities().placement().checksScriptletFilters()) {
            if (!project.isEmpty()) {
                project(project);
            }
            if (!location.isEmpty() && index.image().member(location).isEmpty()) {
                throw new ApiException(404, "Cluster member not found");
            }
        }
        askedForPending |= pending;
        int created =
                project.isEmpty()
                        ? index.instancesOn(location).size() + now.moves().change(location)
                        : (int) located(project, location).count();
        return created + (pending ? pending(project, location) : 0);
    }

    @Override
    public List<ClusterMember> members(String group) {
        records++;
        askedForPending = true;
        RunBudget.step(2L * index.image().members().size());
        return ordered(
                index.image().members().stream()
                        .map(MemberImage::member)
                        .filter(member -> isEligible(member, group))
                        .toList());
    }

    @Override
    public Project project(String name) {
        index.require(Part.PROJECTS);
        RunBudget.step(index.image().definitions().projects().size());
        return index.image()
                .definitions()
                .project(name)
                .orElseThrow(() -> new ApiException(404, "Project not found"));
    }

    private void askForInstances() {
        index.require(Part.INSTANCES);
        askedForInstances = true;
    }

    private Stream<Instance> located(String project, String location) {
        askForInstances();
        var there = index.instancesOn(location);
        var moved = now.moves().newest(Integer.MAX_VALUE);
        RunBudget.step(there.size() + (long) moved.size());
        // Omits the instances that the forecast has moved away from the listed member; only the
        // evacuated member has any.
        var gone =
                location.isEmpty() || location.equals(now.executing())
                        ? moved.stream().map(InstanceKey::of).collect(Collectors.toSet())
                        : Set.<InstanceKey>of();
        return Stream.concat(
                        there.stream().filter(one -> !gone.contains(InstanceKey.of(one))),
                        moved.stream().filter(one -> matches(location, one.location())))
                .filter(one -> matches(project, one.project()));
    }

    /// Returns the number of instances that count as being created on a member. Running creations
    /// count for every project, since operations do not name theirs.
    private int pending(String project, String location) {
        int count = index.creationsOn(location);
        for (var one : lingering) {
            count += matches(location, one.location()) && matches(project, one.project()) ? 1 : 0;
        }
        return count;
    }

    private boolean isEligible(ClusterMember member, String group) {
        boolean inGroup = member.groups().contains(group);
        return member.condition() != MemberStatus.OFFLINE
                && !member.condition().inMaintenance()
                && !(now.evacuating() && member.serverName().equals(now.executing()))
                && !member.scheduler().equals("manual")
                && (inGroup || (group.isEmpty() && !member.scheduler().equals("group")));
    }

    private static boolean matches(String filter, String value) {
        return filter.isEmpty() || filter.equals(value);
    }
}
