package dev.pileus.model.networks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import org.junit.jupiter.api.Test;

class JsonFieldsTest {
    @Test
    void keepsEveryKindOfValueThroughItsLine() {
        var json =
                Json.mapper()
                        .readTree(
                                """
                                {"description": "a \\"b\\" c=d\\n\\\\", "listen_port": "80", "snat": true, "off": false,
                                 "target_backend": ["web 1", "b"], "later": {"weight": 3}, "target_address": "fd00::1"}
                                """);
        var fields = Json.mapper().treeToValue(json, JsonFields.class);
        assertThat(
                        Json.mapper()
                                .readTree(
                                        Json.mapper()
                                                .writeValueAsString(
                                                        JsonFields.parse(fields.line()))))
                .isEqualTo(json);
    }
}
