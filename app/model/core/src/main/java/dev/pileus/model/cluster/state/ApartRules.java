package dev.pileus.model.cluster.state;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The rules that keep instances, the replicas of one service, on different members and where
/// possible in different failure domains. Stopped instances count, since they start where they are.
public final class ApartRules {
    /// The key by which an instance or profile names its rule.
    public static final String KEY = "user.pileus.apart";

    private final ClusterImage image;
    private final Map<Rule, List<Instance>> replicas = new LinkedHashMap<>();

    /// A rule of one project.
    ///
    /// @param byServer whether it is an LXD placement group, which the server applies itself
    public record Rule(String project, String name, boolean byServer) {
        /// Returns the name, with the project in parentheses unless it is the default project.
        public String title() {
            return new InstanceKey(project, name).title();
        }
    }

    public enum Scope {
        MEMBER,
        DOMAIN
    }

    /// Replicas that share a member or a failure domain.
    ///
    /// @param avoidable whether an available member has at least two replicas fewer, whatever else
    ///   may prevent a move; always true for a domain
    public record Break(
            Rule rule, Scope scope, String place, List<InstanceKey> instances, boolean avoidable) {
        public Break {
            instances = List.copyOf(instances);
        }
    }

    /// The other replicas that an instance would meet on a member; less is better.
    ///
    /// @param inDomain includes those on the member
    public record Cost(int onMember, int inDomain) implements Comparable<Cost> {
        public static final Cost NONE = new Cost(0, 0);

        private static final Comparator<Cost> ORDER =
                Comparator.comparingInt(Cost::onMember).thenComparingInt(Cost::inDomain);

        @Override
        public int compareTo(Cost other) {
            return ORDER.compare(this, other);
        }
    }

    private ApartRules(ClusterImage image) {
        this.image = image;
        for (var instance : image.instances()) {
            for (var rule : rules(instance)) {
                replicas.computeIfAbsent(rule, _ -> new ArrayList<>()).add(instance);
            }
        }
        replicas.replaceAll((_, all) -> List.copyOf(all));
    }

    public static ApartRules of(ClusterImage image) {
        return new ApartRules(image);
    }

    /// Returns the rules of an instance, which need not exist yet: that of its key, and its LXD
    /// placement group if that is known to spread.
    public List<Rule> rules(Instance instance) {
        return rules(image, instance);
    }

    /// Returns the titles of the rules of those instances that run.
    public static List<String> services(ClusterImage image, Collection<InstanceKey> instances) {
        return instances.stream()
                .flatMap(key -> image.instance(key).filter(Instance::isUp).stream())
                .flatMap(instance -> rules(image, instance).stream())
                .map(Rule::title)
                .distinct()
                .toList();
    }

    private static List<Rule> rules(ClusterImage image, Instance instance) {
        var rules = new ArrayList<Rule>();
        if (!instance.setting(KEY).isEmpty()) {
            rules.add(new Rule(instance.project(), instance.setting(KEY), false));
        }
        PlacementGroups.Name.of(instance)
                .filter(name ->
                        PlacementGroups.rule(image, name)
                                .filter(PlacementGroups.Rule::spreads)
                                .isPresent())
                .ifPresent(name -> rules.add(new Rule(name.project(), name.group(), true)));
        return rules;
    }

    /// Returns the instances of each rule, in the order of the image.
    public Map<Rule, List<Instance>> replicas() {
        return Collections.unmodifiableMap(replicas);
    }

    /// Returns the other instances that share a rule with an instance.
    public List<Instance> siblings(Instance instance) {
        var siblings = new LinkedHashMap<String, Instance>();
        for (var rule : rules(instance)) {
            replicas.getOrDefault(rule, List.of()).forEach(one -> siblings.put(one.name(), one));
        }
        siblings.remove(instance.name());
        return List.copyOf(siblings.values());
    }

    /// Returns what placing an instance on a member costs.
    ///
    /// @param where the member of each other replica, such as `Instance::location`
    public Cost cost(Instance instance, String member, Function<Instance, String> where) {
        int onMember = 0;
        int inDomain = 0;
        var domain = domain(member);
        for (var sibling : siblings(instance)) {
            var place = where.apply(sibling);
            onMember += place.equals(member) ? 1 : 0;
            inDomain += domain(place).equals(domain) ? 1 : 0;
        }
        return new Cost(onMember, inDomain);
    }

    public List<Break> breaks() {
        return breaks(Instance::location);
    }

    /// Returns the breaks that there would be with each replica on the given member.
    ///
    /// A domain is a break if the replicas are on several of its members, and another domain has at
    /// least two replicas fewer and an available member without one.
    public List<Break> breaks(Function<Instance, String> where) {
        var available = image.members().stream().filter(ApartRules::isAvailable).toList();
        var breaks = new ArrayList<Break>();
        replicas.forEach((rule, all) -> {
            var members = grouped(all, where);
            var domains = grouped(all, where.andThen(this::domain));
            members.forEach((member, there) -> {
                if (there.size() > 1) {
                    boolean avoidable =
                            available.stream()
                                    .anyMatch(one -> isEmptier(members, one.name(), there));
                    breaks.add(new Break(rule, Scope.MEMBER, member, keys(there), avoidable));
                }
            });
            domains.forEach((domain, there) -> {
                if (there.stream().map(where).distinct().count() > 1
                        && available.stream()
                                .filter(one -> !members.containsKey(one.name()))
                                .anyMatch(one -> isEmptier(domains, domain(one.name()), there))) {
                    breaks.add(new Break(rule, Scope.DOMAIN, domain, keys(there), true));
                }
            });
        });
        return breaks;
    }

    /// Returns the failure domain of a member; empty if there is no such member.
    public String domain(String member) {
        return image.member(member).map(one -> one.member().failureDomain()).orElse("");
    }

    private static boolean isAvailable(MemberImage member) {
        return member.condition() == MemberStatus.ONLINE && !member.isSilent();
    }

    /// Returns whether moving one of the crowd to a place would spread the replicas more evenly.
    private static boolean isEmptier(
            Map<String, List<Instance>> places, String place, List<Instance> crowd) {
        return places.getOrDefault(place, List.of()).size() + 1 < crowd.size();
    }

    private static Map<String, List<Instance>> grouped(
            List<Instance> instances, Function<Instance, String> place) {
        return instances.stream()
                .collect(Collectors.groupingBy(place, TreeMap::new, Collectors.toList()));
    }

    private static List<InstanceKey> keys(List<Instance> instances) {
        return instances.stream().map(InstanceKey::of).toList();
    }
}
