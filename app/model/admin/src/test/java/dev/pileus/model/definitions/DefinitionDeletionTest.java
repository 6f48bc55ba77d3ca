package dev.pileus.model.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.edits.ResourceDeletion;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefinitionDeletionTest {
    @Test
    void aGroupIsNotDeletedAsTheProjectOfItsName() {
        var now =
                Scene.of(Software.INCUS_NEWEST, "m1")
                        .projectOn("shop", "default")
                        .image()
                        .definitions();
        var plan =
                ResourceDeletion.ofEntities(
                        List.of(new Entity.Group("shop")),
                        now,
                        new StockCommands(Product.INCUS, ""));
        assertThat(plan.steps()).isEmpty();
        assertThat(plan.obstacles())
                .extracting(Remark::headline)
                .containsExactly(Phrase.of("definitions.delete.unknown", "shop"));
    }
}
