package dev.pileus.model.instances.apart;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.instances.forms.InstanceKeysPlan;
import dev.pileus.model.resources.KindReview;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Puts instances into a rule that keeps them apart, or takes them out of theirs. Moves nothing.
///
/// @param rule the name of the rule; empty to take them out
@JsonTypeName("apart")
public record ApartRequest(List<InstanceKey> instances, String rule) implements PlanRequest {
    public ApartRequest {
        instances = List.copyOf(instances);
        if (instances.isEmpty()) {
            throw new IllegalArgumentException("No instance is named");
        }
    }

    /// Returns the names of the rules that the instances' projects have, sorted.
    public static List<String> existing(ClusterImage image, List<InstanceKey> instances) {
        var projects = instances.stream().map(InstanceKey::project).distinct().toList();
        return ApartRules.of(image).replicas().keySet().stream()
                .filter(one -> !one.byServer() && projects.contains(one.project()))
                .map(ApartRules.Rule::name)
                .distinct()
                .sorted()
                .toList();
    }

    /// Returns why the name cannot be given to a new rule.
    public Optional<Phrase> nameProblem(ClusterImage image) {
        return rule.matches("[\\p{L}\\p{N}][\\p{L}\\p{N}._-]{0,62}")
                        || existing(image, instances).contains(rule)
                ? Optional.empty()
                : Optional.of(Phrase.of("apart.name.bad"));
    }

    @Override
    public Entity subject() {
        return Entity.of(
                        instances.stream()
                                .<Entity>map(key -> new Entity.Instance(key.project(), key.name()))
                                .toList())
                .orElseThrow();
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.EDIT, subject());
    }

    @Override
    public boolean plansRemainder() {
        return false;
    }

    @Override
    public InstanceKeysPlan draft(PlanFacts facts) {
        var plan = InstanceKeysPlan.of(instances, Map.of(ApartRules.KEY, rule), facts);
        var image = facts.image();
        return rule.isEmpty()
                ? plan.worded("apart.leave.", plan.arguments(), leaving(image, plan.isEmpty()))
                : plan.worded(
                        "apart.join.", List.of(ApartBreaks.names(instances), rule), joining(image));
    }

    /// Returns where the instances would break the rule until they are moved.
    public List<ApartRules.Break> breaks(ClusterImage image) {
        var config = Map.of(ApartRules.KEY, rule);
        var joined =
                image.instancesOf(subject()).stream()
                        .map(instance ->
                                ApartBreaks.replica(
                                        InstanceKey.of(instance), instance.location(), config))
                        .toList();
        return ApartBreaks.with(image, joined);
    }

    private KindReview joining(ClusterImage image) {
        var cautions = new ArrayList<Remark>();

        for (var instance : image.instancesOf(subject())) {
            var key = InstanceKey.of(instance);
            var before = instance.setting(ApartRules.KEY);
            if (!before.isEmpty() && !before.equals(rule)) {
                cautions.add(Remark.caution("apart.join.replaces", key.title(), before));
            }
        }
        if (instances.stream().map(InstanceKey::project).distinct().count() > 1) {
            cautions.add(Remark.caution("apart.join.projects"));
        }
        var effects = new ArrayList<>(ApartBreaks.remarks("apart.now", breaks(image)));
        effects.add(
                effects.isEmpty()
                        ? new Remark(Tone.OK, Phrase.of("apart.join.kept"))
                        : Remark.neutral("apart.join.stays"));
        return new KindReview(List.of(), cautions, effects)
                .and(nameProblem(image).map(KindReview::refusal).orElse(KindReview.NONE));
    }

    /// Names the instances to which a profile gives the key; an obstacle if nothing else is to do.
    private KindReview leaving(ClusterImage image, boolean changesNothing) {
        var remarks = new ArrayList<Remark>();
        for (var instance : image.instancesOf(subject())) {
            var home = image.definitions().home(instance.project(), "features.profiles");
            instance.profiles().reversed().stream()
                    .flatMap(name -> image.definitions().profile(home, name).stream())
                    .filter(profile -> profile.config().containsKey(ApartRules.KEY))
                    .findFirst()
                    .map(profile ->
                            Phrase.of(
                                    "apart.leave.profile",
                                    InstanceKey.of(instance).title(),
                                    profile.config().getOrDefault(ApartRules.KEY, ""),
                                    profile.name()))
                    .map(text -> new Remark(changesNothing ? Tone.DANGER : Tone.CAUTION, text))
                    .ifPresent(remarks::add);
        }
        return changesNothing
                ? new KindReview(remarks, List.of(), List.of())
                : new KindReview(List.of(), remarks, List.of());
    }
}
