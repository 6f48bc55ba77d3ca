package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.instances.forms.FieldEdit;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.SharedConfig.Field;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class FieldEditFileTest {
    private static FieldEdit edit(Field field, String before, String after) {
        return new FieldEdit(
                new Entity.Network("default", "br0"),
                List.of(new FieldChange(field, Map.of("", before), Map.of("", after))),
                List.of());
    }

    @Test
    void survivesAFile() {
        var edit = edit(Field.ofMember("m1", "parent"), "eth0", "eth1");
        var text =
                YamlWriter.write(
                        Objects.requireNonNull(RequestMapping.write(edit, PlanRequest.class)));
        assertThat(RequestMapping.read(YamlReader.read(text), PlanRequest.class)).isEqualTo(edit);
        assertThat(RequestSecrets.find(edit)).isEmpty();
    }

    @Test
    void findsASecretInTheFormerValueToo() {
        assertThat(RequestSecrets.find(edit(Field.ofKey("environment.DB_PASS"), "hunter2", "")))
                .contains("environment.DB_PASS");
    }
}
