package dev.pileus.model.cluster.state;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ApiObserver;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The rules of the LXD placement groups that instances use. Omits those that could not be read or
/// are not understood.
///
/// @param used the groups that instances named when the rules were read
public record PlacementGroups(Instant at, Set<Name> used, Map<Name, Rule> rules) {
    /// The key by which an instance names its group.
    public static final String KEY = "placement.group";

    public PlacementGroups {
        used = Set.copyOf(used);
        rules = Map.copyOf(rules);
    }

    public record Name(String project, String group) {
        /// Returns the group as it is written in a config.
        public String setting() {
            return KEY + "=" + group;
        }

        /// Returns the group of an instance; empty if it has none.
        public static Optional<Name> of(Instance instance) {
            return Optional.of(instance.setting(KEY))
                    .filter(group -> !group.isEmpty())
                    .map(group -> new Name(instance.project(), group));
        }
    }

    /// How a group places its instances.
    ///
    /// @param spreads whether they avoid each other, or else gather on one member
    /// @param strict whether an instance gets no target rather than one against the policy
    public record Rule(boolean spreads, boolean strict) {
        private static Optional<Rule> of(Map<String, String> config) {
            var policy = config.getOrDefault("policy", "");
            var rigor = config.getOrDefault("rigor", "");
            return policy.matches("spread|compact") && rigor.matches("strict|permissive")
                    ? Optional.of(new Rule(policy.equals("spread"), rigor.equals("strict")))
                    : Optional.empty();
        }
    }

    public static Optional<Rule> rule(ClusterImage image, Name name) {
        return image.observations().get(PlacementGroups.class).map(all -> all.rules.get(name));
    }

    /// Reads the groups with one request for each project that uses any.
    public static final class Observer implements ApiObserver {
        private static final Logger LOG = LoggerFactory.getLogger(PlacementGroups.class);

        /// How long the rules are kept, since each event of an instance starts this observer.
        private static final Duration AGE = Duration.ofSeconds(20);

        @Override
        public Set<Part> needs() {
            return Set.of(Part.INSTANCES);
        }

        @Override
        public PlacementGroups observe(ServerApi api, ClusterImage image, InstantSource time) {
            var now = time.instant();
            var used =
                    image.capabilities().placement().hasPlacementGroups()
                            ? image.instances().stream()
                                    .flatMap(one -> Name.of(one).stream())
                                    .collect(Collectors.toSet())
                            : Set.<Name>of();
            return image.observations()
                    .get(PlacementGroups.class)
                    .filter(last ->
                            last.used.equals(used)
                                    && (used.isEmpty() || last.at.plus(AGE).isAfter(now)))
                    .orElseGet(() -> {
                        var rules = new HashMap<Name, Rule>();
                        used.stream()
                                .map(Name::project)
                                .distinct()
                                .forEach(project -> read(api, project, rules));
                        return new PlacementGroups(now, used, rules);
                    });
        }

        private static void read(ServerApi api, String project, Map<Name, Rule> rules) {
            try {
                api.projects()
                        .placementGroups(project)
                        .forEach((group, config) ->
                                Rule.of(config)
                                        .ifPresent(
                                                rule -> rules.put(new Name(project, group), rule)));
            } catch (ClientException failed) {
                LOG.debug(
                        "Cannot read the placement groups of {}: {}", project, failed.getMessage());
            }
        }
    }
}
