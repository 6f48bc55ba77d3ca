package dev.pileus.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.pileus.api.ApiException;
import dev.pileus.api.Json;
import dev.pileus.testkit.Slow;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.JsonNode;

@Slow
class FilterFuzzTest {
    private static final JsonNode OBJECT =
            Json.mapper()
                    .readTree(
                            """
                            {"name":"web1","status":"Running","count":3,"ephemeral":false,
                             "config":{"user.a":"b c","limits.cpu":"2"},"profiles":["default"]}\
                            """);

    @FuzzTest
    void answersOrRefuses(byte[] input) {
        try {
            var filter = Filter.parse(new String(input, StandardCharsets.UTF_8));
            assertThat(filter.chooses(OBJECT)).isEqualTo(filter.chooses(OBJECT));
        } catch (ApiException refusal) {
            assertThat(refusal.status()).isEqualTo(400);
        }
    }
}
