package dev.pileus.model.forecast;

import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.ties.RootDisks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The predicted effects of members failing at the same time: one, or a whole failure domain.
///
/// @param votes the number of voters among the failing members that are not silent already
/// @param before the current quorum
/// @param after the quorum after the failure, before other members are promoted
/// @param instances the instances on those members that would stop: those not known to be stopped
/// @param stopped the number of instances on those members that are stopped
/// @param shared how many instances on those members, up or not, have their root disk on shared
///   storage
/// @param images the images stored only on those members, as far as the server reports it
/// @param imagesKnown whether the server reports where images are stored
/// @param healing seconds after which cluster healing restarts the instances on shared storage
///   elsewhere; 0 if healing is disabled
/// @param doubts why the effects may differ; empty if they are known
public record FailureImpact(
        int votes,
        Quorum before,
        Quorum after,
        List<InstanceKey> instances,
        int stopped,
        int shared,
        List<Image> images,
        boolean imagesKnown,
        int healing,
        List<Doubt> doubts) {
    private static final String HEALING = "cluster.healing_threshold";

    public FailureImpact {
        instances = List.copyOf(instances);
        images = List.copyOf(images);
        doubts = List.copyOf(doubts);
    }

    /// Predicts the effects of losing the named members.
    public static FailureImpact of(ClusterImage image, Collection<String> failing) {
        var members = new HashSet<>(failing);
        var there = image.instances().stream().filter(one -> members.contains(one.location()));
        return of(image, Quorum.of(image), members, there.toList());
    }

    /// Predicts the effects of losing each failure domain, by its name.
    public static Map<String, FailureImpact> ofDomains(ClusterImage image) {
        var domains = new HashMap<String, Set<String>>();
        var domainOf = new HashMap<String, String>();
        for (var member : image.members()) {
            var domain = member.member().failureDomain();
            domains.computeIfAbsent(domain, _ -> new HashSet<>()).add(member.name());
            domainOf.put(member.name(), domain);
        }
        var instances =
                image.instances().stream()
                        .filter(one -> domainOf.containsKey(one.location()))
                        .collect(Collectors.groupingBy(one -> domainOf.get(one.location())));
        var quorum = Quorum.of(image);
        var impacts = new HashMap<String, FailureImpact>();
        domains.forEach((domain, members) ->
                impacts.put(
                        domain,
                        of(image, quorum, members, instances.getOrDefault(domain, List.of()))));
        return impacts;
    }

    /// Predicts the effects of losing the given members.
    ///
    /// @param there the instances on the failing members
    private static FailureImpact of(
            ClusterImage image, Quorum before, Set<String> members, List<Instance> there) {
        int votes =
                (int)
                        image.members().stream()
                                .filter(member -> members.contains(member.name()))
                                .filter(member -> member.member().isVoter())
                                .filter(member -> !member.isSilent())
                                .count();
        var up =
                there.stream()
                        .filter(one -> one.statusCode() != StatusCode.STOPPED)
                        .map(InstanceKey::of)
                        .toList();
        var after = QuorumReader.without(image, members);
        var doubts =
                new ArrayList<>(
                        after.state() == Quorum.State.UNKNOWN
                                ? Doubt.aboutQuorum(image)
                                : List.of());
        doubts.addAll(Doubt.aboutInstances(image, there));
        doubts.addAll(0, ServiceDoubts.about(image, members));
        return new FailureImpact(
                votes,
                before,
                after,
                up,
                there.size() - up.size(),
                (int) there.stream().filter(RootDisks.shared(image)).count(),
                image.definitions().images().stream()
                        .filter(one -> isOnlyOn(members, image.definitions().holders(one)))
                        .toList(),
                image.definitions().tellsHolders(),
                healing(image),
                doubts);
    }

    /// Returns this impact without the doubts about the services on the hosts.
    public FailureImpact withoutServices() {
        var others = doubts.stream().filter(doubt -> !doubt.concernsService()).toList();
        return new FailureImpact(
                votes,
                before,
                after,
                instances,
                stopped,
                shared,
                images,
                imagesKnown,
                healing,
                others);
    }

    /// Returns the number of instances on the failing members.
    public int all() {
        return instances.size() + stopped;
    }

    private static boolean isOnlyOn(Collection<String> members, Collection<String> holders) {
        return !holders.isEmpty() && members.containsAll(holders);
    }

    private static int healing(ClusterImage image) {
        try {
            return Integer.parseInt(image.server().config().getOrDefault(HEALING, "0"));
        } catch (NumberFormatException notSet) {
            return 0;
        }
    }

    /// Returns whether the failure would cost the database its quorum.
    public boolean stopsDatabase() {
        return before.state() != Quorum.State.LOST && after.state() == Quorum.State.LOST;
    }
}
