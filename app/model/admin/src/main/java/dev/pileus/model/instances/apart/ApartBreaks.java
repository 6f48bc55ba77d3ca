package dev.pileus.model.instances.apart;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.ApartRules.Break;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds and describes the rules that a change of instances would break.
public final class ApartBreaks {
    private static final int NAMED = 6;

    private ApartBreaks() {}

    /// Returns an instance with only the properties that decide its rules.
    public static Instance replica(InstanceKey key, String member, Map<String, String> config) {
        var json =
                Map.of(
                        "project",
                        key.project(),
                        "name",
                        key.name(),
                        "location",
                        member,
                        "expanded_config",
                        config);
        return Json.mapper().convertValue(json, Instance.class);
    }

    /// Returns the breaks in which the instances would take part, once they have replaced their
    /// namesakes in the image.
    public static List<Break> with(ClusterImage image, List<Instance> changed) {
        var keys = changed.stream().map(InstanceKey::of).collect(Collectors.toSet());
        var others = image.instances().stream().filter(one -> !keys.contains(InstanceKey.of(one)));
        var after = image.withInstances(Stream.concat(others, changed.stream()).toList());
        return ApartRules.of(after).breaks().stream()
                .filter(one -> one.instances().stream().anyMatch(keys::contains))
                .toList();
    }

    /// Returns a caution for each break that moving instances to their members would leave.
    public static List<Remark> ofMoves(ClusterImage image, Map<InstanceKey, String> targets) {
        var moved =
                targets.keySet().stream()
                        .flatMap(key -> image.instance(key).stream())
                        .filter(ApartBreaks::mayHaveRule)
                        .map(one -> {
                            var key = InstanceKey.of(one);
                            return replica(
                                    key, targets.getOrDefault(key, ""), one.expandedConfig());
                        })
                        .sorted(Comparator.comparing(Instance::name))
                        .toList();
        return moved.isEmpty() ? List.of() : remarks("apart.would", with(image, moved));
    }

    static boolean mayHaveRule(Instance instance) {
        return !instance.setting(ApartRules.KEY).isEmpty()
                || !instance.setting(PlacementGroups.KEY).isEmpty();
    }

    public static List<Remark> remarks(String text, List<Break> breaks) {
        return breaks.stream().map(one -> new Remark(Tone.CAUTION, describe(text, one))).toList();
    }

    /// Returns a text whose arguments are the instances, their place and the rule.
    public static Phrase describe(String text, Break found) {
        var place =
                switch (found.scope()) {
                    case MEMBER -> Phrase.of("apart.member", found.place());
                    case DOMAIN -> Phrase.of("apart.domain", found.place());
                };
        return Phrase.of(text, names(found.instances()), place, found.rule().title());
    }

    public static Phrase names(List<InstanceKey> instances) {
        return Phrase.firstOf(
                instances.stream().map(InstanceKey::title).sorted().toList(), NAMED, ", ");
    }

    /// Says that the server ignores the key, and names the example scriptlet where it can run.
    public static Phrase serverIgnoresKey(ClusterImage image) {
        if (ScriptletSetup.saved(image).isSet()) {
            return Phrase.of("apart.server.scripted");
        }
        boolean runsExample =
                !image.capabilities()
                        .placement()
                        .missingScriptletFunctions()
                        .contains("get_instances");
        return Phrase.of(runsExample ? "apart.server.example" : "apart.server");
    }
}
