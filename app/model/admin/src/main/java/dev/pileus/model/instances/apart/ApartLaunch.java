package dev.pileus.model.instances.apart;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.Json;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Project;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.placement.SinglePlacement;
import dev.pileus.model.text.Remark;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Keeps a new instance apart from its replicas, or warns that it may join one.
public record ApartLaunch(ClusterImage image, String project, NewInstance wanted) {
    public static ApartLaunch ofCopy(ClusterImage image, Instance original, String name) {
        var source = InstanceSource.copy(original.name(), original.project());
        var json = Map.of("name", name, "architecture", original.architecture(), "source", source);
        return new ApartLaunch(
                image, original.project(), Json.mapper().convertValue(json, NewInstance.class));
    }

    /// Returns the target to send: the chosen one, or else the member that the server would prefer
    /// among those with the fewest replicas.
    ///
    /// @param chosen a member, `@GROUP`, or empty. A group stays, since servers record it
    public String target(String chosen) {
        var instance = replica("");
        if (!chosen.isEmpty() || instance.setting(ApartRules.KEY).isEmpty() || serverChooses()) {
            return chosen;
        }
        var rules = ApartRules.of(image);
        var work = OwnWork.of(image);
        var byCost =
                image.members().stream()
                        .filter(one -> !one.reachability().hasFailed())
                        .filter(one -> work.refusal(one.name()).isEmpty())
                        .collect(
                                Collectors.groupingBy(
                                        one -> rules.cost(instance, one.name(), Instance::location),
                                        TreeMap::new,
                                        Collectors.toList()));
        return byCost.values().stream()
                .flatMap(members -> predicted(only(members), "").stream())
                .findFirst()
                .orElse("");
    }

    /// Returns whether the server has the last word: by a scriptlet or placement group, for a copy,
    /// since only it knows the image's architecture, or since it refuses this client's targets.
    private boolean serverChooses() {
        var config = image.definitions().project(project).map(Project::config).orElse(Map.of());
        return ScriptletSetup.saved(image).isSet()
                || hasGroup()
                || !wanted.source().source().isEmpty()
                || image.members().stream()
                                .map(one -> one.member().architecture())
                                .distinct()
                                .count()
                        > 1
                || (image.isRestricted()
                        && Flags.isOn(config.getOrDefault("restricted", ""))
                        && !"allow".equals(config.get("restricted.cluster.target")));
    }

    /// Returns a caution for each rule that a creation with this target breaks, or may break.
    public List<Remark> cautions(String target) {
        var instance = replica("");
        if (image.members().isEmpty() || !ApartBreaks.mayHaveRule(instance)) {
            return List.of();
        }
        if (!image.isCurrent(Part.INSTANCES)) {
            return List.of(Remark.caution("apart.unread", wanted.name()));
        }
        if (image.member(target).isPresent()) {
            return ApartBreaks.remarks("apart.would", breaksOn(target));
        }
        var rules = ApartRules.of(image);
        if (instance.setting(ApartRules.KEY).isEmpty() || rules.siblings(instance).isEmpty()) {
            return List.of();
        }
        var possible = hasGroup() ? List.<String>of() : predicted(image, target);
        var worst =
                (possible.isEmpty() ? image.memberNames() : possible)
                        .stream()
                                .max(
                                        Comparator.comparing(member ->
                                                rules.cost(instance, member, Instance::location)));
        return ApartBreaks.remarks("apart.may", breaksOn(worst.orElseThrow()));
    }

    private List<ApartRules.Break> breaksOn(String member) {
        return ApartBreaks.with(image, List.of(replica(member)));
    }

    private boolean hasGroup() {
        return PlacementGroups.Name.of(replica("")).isPresent();
    }

    private List<String> predicted(ClusterImage cluster, String target) {
        return new SinglePlacement(cluster, ScriptletSetup.saved(cluster))
                .ofNew(project, wanted, target, wanted.architecture())
                .destination()
                .targets();
    }

    /// Returns the new instance with the keys of its original and of its profiles. A copy keeps the
    /// names of its original's profiles, which mean those of its own project.
    private Instance replica(String member) {
        var source = wanted.source();
        var from = source.project().isEmpty() ? project : source.project();
        var original = image.instance(new InstanceKey(from, source.source()));
        var profiles =
                Optional.ofNullable(wanted.profiles())
                        .or(() -> original.map(Instance::profiles))
                        .orElse(List.of("default"));
        var home = image.definitions().home(project, "features.profiles");
        var config = new HashMap<String, String>();
        profiles.stream()
                .flatMap(name -> image.definitions().profile(home, name).stream())
                .forEach(profile -> config.putAll(profile.config()));
        original.ifPresent(one -> config.putAll(one.config()));
        config.putAll(wanted.config());
        return ApartBreaks.replica(new InstanceKey(project, wanted.name()), member, config);
    }

    private ClusterImage only(List<MemberImage> members) {
        return new ClusterImage(
                image.takenAt(),
                image.link(),
                image.server(),
                image.cluster(),
                members,
                image.groups(),
                image.instances(),
                image.operations(),
                image.warnings(),
                image.certificates(),
                image.unread(),
                image.definitions(),
                Set.of(),
                image.observations());
    }
}
