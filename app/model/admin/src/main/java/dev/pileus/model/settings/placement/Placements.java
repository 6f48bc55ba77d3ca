package dev.pileus.model.settings.placement;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.NewInstance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.placement.PlacementPrediction;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.placement.SinglePlacement;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// Predicts every placement of a [TrialCase] under one scriptlet.
final class Placements {
    private static final String NEW_NAME = "new-instance";

    /// The predicted placement of one instance.
    ///
    /// @param member where it is now; empty for a new one
    record Placed(InstanceKey instance, String member, PlacementPrediction prediction, Phrase why) {
        Destination destination() {
            return prediction.destination();
        }

        Phrase target() {
            return InstanceTexts.destination(member, destination());
        }
    }

    private Placements() {}

    static List<Placed> of(ClusterImage image, TrialCase occasion, ScriptletSetup scriptlet) {
        return switch (occasion.kind()) {
            case EVACUATION -> of(EvacuationForecast.under(image, occasion.subject(), scriptlet));
            case NEW_CONTAINER -> created(image, occasion.subject(), Instance.CONTAINER, scriptlet);
            case NEW_MACHINE ->
                    created(image, occasion.subject(), Instance.VIRTUAL_MACHINE, scriptlet);
            case MOVE -> moved(image, occasion.subject(), scriptlet);
        };
    }

    private static List<Placed> of(EvacuationForecast forecast) {
        return forecast.instances().stream()
                .map(one ->
                        new Placed(
                                one.key(),
                                forecast.member(),
                                new PlacementPrediction(one.destination(), one.scriptlet()),
                                one.destination() instanceof Destination.NotReached
                                        ? Phrase.of("placement.why.notReached")
                                        : InstanceTexts.why(one)))
                .toList();
    }

    private static List<Placed> created(
            ClusterImage image, String project, String type, ScriptletSetup scriptlet) {
        var instance =
                new NewInstance(
                        NEW_NAME,
                        type,
                        "",
                        InstanceSource.image(""),
                        Map.of(),
                        Map.of(),
                        null,
                        false,
                        false,
                        "",
                        false);
        var prediction = new SinglePlacement(image, scriptlet).ofNew(project, instance, "", "");
        return List.of(placed(new InstanceKey(project, NEW_NAME), "", prediction));
    }

    private static List<Placed> moved(ClusterImage image, String member, ScriptletSetup scriptlet) {
        var placement = new SinglePlacement(image, scriptlet);
        return image.instancesOn(member).stream()
                .sorted(Comparator.comparing(Instance::project).thenComparing(Instance::name))
                .map(one ->
                        placed(
                                InstanceKey.of(one),
                                member,
                                placement.ofMove(one, "@" + group(one))))
                .toList();
    }

    private static String group(Instance instance) {
        var group = instance.volatileKey(Instance.CLUSTER_GROUP);
        return group.isEmpty() ? "default" : group;
    }

    private static Placed placed(InstanceKey key, String member, PlacementPrediction prediction) {
        var destination = prediction.destination();
        var unscripted =
                destination.targets().isEmpty()
                        ? Phrase.verbatim("")
                        : Phrase.of("placement.why.fewest");
        return new Placed(
                key,
                member,
                prediction,
                prediction
                        .scriptlet()
                        .map(verdict -> InstanceTexts.why(verdict, destination))
                        .orElse(unscripted));
    }
}
