package dev.pileus.model.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProfileOrProjectTest {
    @Test
    void aGroupIsNotCreatedAsAProject() {
        var plan =
                new ProfileOrProject(
                        new Entity.Group("shop"),
                        "",
                        Map.of(),
                        new StockCommands(Product.INCUS, ""));
        assertThat(plan.steps()).isEmpty();
        assertThat(plan.obstacles())
                .extracting(Remark::headline)
                .containsExactly(Phrase.of("definitions.create.unknown", "shop"));
    }
}
