package dev.pileus.desktop.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.api.Profile;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.definitions.images.ImageCatalogs;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Observations;
import dev.pileus.model.connections.Route;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.instances.InstanceRequest;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class InstanceWorkflowTest {
    /// The stock client would take "default" by itself.
    @Test
    void theCommandNamesNoProfileWhereNoneIsChosen() {
        var web = new Profile("web", "", Map.of(), Map.of(), List.of(), "default");
        var none = ClusterImage.nothing();
        var image =
                new ClusterImage(
                        none.takenAt(),
                        none.link(),
                        none.server(),
                        none.cluster(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        new ClusterDefinitions(
                                List.of(), List.of(), List.of(), Map.of(), List.of(web), List.of()),
                        Set.of(),
                        Observations.NONE);
        var wanted = new ArrayList<InstanceRequest.Create>();
        new InstanceWorkflow(
                        image,
                        Optional.empty(),
                        Optional.empty(),
                        "",
                        new StockCommands(Product.INCUS, ""),
                        new InstanceWorkflow.Sources(
                                new ImageCatalogs(
                                        new Tasks(_ -> {}),
                                        new Lifetime(),
                                        Route.DIRECT,
                                        List::of,
                                        InstantSource.system()),
                                Optional.empty()),
                        new Tasks(),
                        wanted::add)
                .finish();
        assertThat(wanted).hasSize(1);
        assertThat(wanted.getFirst().creation(PlanFacts.of(image, "")).command())
                .contains("--no-profiles");
    }
}
