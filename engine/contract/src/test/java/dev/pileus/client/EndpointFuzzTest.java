package dev.pileus.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;

class EndpointFuzzTest {
    @FuzzTest
    void areReadOrRefused(byte[] input) {
        Endpoint endpoint;
        try {
            endpoint = Endpoint.parse(new String(input, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException refusal) {
            assertThat(refusal).message().matches("(?s)(Neither|Not|No|An?) .*");
            return;
        }
        if (endpoint instanceof Endpoint.Https) {
            assertThat(Endpoint.parse(endpoint.toString())).isEqualTo(endpoint);
        }
    }
}
