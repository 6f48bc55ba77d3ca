package dev.pileus.model.instances.forms;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.Instance;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.Tags;
import dev.pileus.model.resources.KindReview;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Adds tags to instances, and removes tags of their own.
@JsonTypeName("tag")
public record TagRequest(List<InstanceKey> instances, List<String> added, List<String> removed)
        implements PlanRequest {
    public TagRequest {
        instances = List.copyOf(instances);
        added = List.copyOf(added);
        removed = List.copyOf(removed);
    }

    /// Returns the profiles of an instance that have a tag.
    public static Stream<String> profilesWith(String tag, Instance instance, ClusterImage image) {
        var home = image.definitions().home(instance.project(), "features.profiles");
        return instance.profiles().stream()
                .filter(name ->
                        image.definitions()
                                .profile(home, name)
                                .filter(one -> Tags.in(one.config()).contains(tag))
                                .isPresent());
    }

    /// Returns why a tag cannot be added.
    public Optional<Phrase> problem() {
        return added.stream()
                .filter(tag -> !Tags.isName(tag) || removed.contains(tag))
                .findFirst()
                .map(tag -> Phrase.of(removed.contains(tag) ? "tags.both" : "tags.name.bad", tag));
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
        var values = new HashMap<String, String>();
        added.forEach(tag -> values.put(Tags.key(tag), Tags.VALUE));
        removed.forEach(tag -> values.put(Tags.key(tag), ""));
        var cautions = new ArrayList<Remark>();
        for (var tag : removed) {
            facts.image().instancesOf(subject()).stream()
                    .flatMap(one -> profilesWith(tag, one, facts.image()))
                    .distinct()
                    .forEach(profile -> cautions.add(Remark.caution("tags.profile", tag, profile)));
        }
        var plan = InstanceKeysPlan.of(instances, values, facts);
        var review =
                problem()
                        .map(KindReview::refusal)
                        .orElse(new KindReview(List.of(), cautions, List.of()));
        return plan.worded("tags.plan.", plan.arguments(), review);
    }
}
