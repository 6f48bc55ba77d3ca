package dev.pileus.model.instances.forms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.SharedConfig;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FieldCommandsTest {
    private final FieldCommands commands =
            new FieldCommands(
                    new StockCommands(Product.INCUS, "lab"), new Entity.Network("shop", "br0"));
    private final FieldChange parent = set(SharedConfig.Field.ofMember("m2", "parent"));

    private static FieldChange set(SharedConfig.Field field) {
        return new FieldChange(field, Map.of(), Map.of("", "x"));
    }

    @Test
    void namesTheRemoteMemberAndProject() {
        assertThat(commands.of(List.of(parent)))
                .isEqualTo("incus network set lab:br0 parent=x --target m2 --project shop");
    }

    @Test
    void showsAllChangesOrNone() {
        assertThat(commands.of(List.of(parent, set(SharedConfig.DESCRIPTION)))).isEmpty();
        assertThat(
                        commands.of(
                                List.of(
                                        parent,
                                        set(SharedConfig.Field.ofKey("bgp.peers.a.password")))))
                .isEmpty();
    }
}
