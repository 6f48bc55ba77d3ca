package dev.pileus.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.api.ConfigUpdate;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonCodecTest {
    @ParameterizedTest
    @ValueSource(strings = {"{'config': {'a': 'b\\ud800'}}", "{'config': {'\\udc00a': 'b'}}"})
    void refusesTextsThatNobodyCanStore(String document) {
        assertThatThrownBy(() -> read(document)).isInstanceOf(ApiException.class);
    }

    @Test
    void takesEveryCharacter() {
        assertThat(read("{'config': {'a': '\\ud83c\\udf44'}}").config())
                .containsEntry("a", "\ud83c\udf44");
    }

    @Test
    void refusesDocumentsOfVeryManyPartsFromGuests() {
        var keys =
                IntStream.range(0, 62_000)
                        .mapToObj("'user.%x':''"::formatted)
                        .collect(Collectors.joining(",", "{'config':{", "}}"));
        var body = bytes(keys);
        assertThatThrownBy(() -> JsonCodec.readWithTokenLimit(body, ConfigUpdate.class))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("too many parts");
        assertThat(JsonCodec.read(body, ConfigUpdate.class).config()).hasSize(62_000);
    }

    private static ConfigUpdate read(String document) {
        return JsonCodec.read(bytes(document), ConfigUpdate.class);
    }

    private static byte[] bytes(String document) {
        return document.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }
}
