package dev.pileus.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReadOnlyClientTest {
    @Test
    void asksWhereImagesAreButSendsNoOtherSql() throws Exception {
        try (var server = FakeServer.start();
                var client = server.client()) {
            client.protect(true);
            server.answersSync("{\"Results\":[{\"rows\":[[\"ab12 m2\"]]}]}");

            Failures.of(
                    Failure.Refused.class,
                    () -> client.internal().select("global", "DELETE FROM images"));
            assertThat(client.internal().imageHolders()).containsEntry("ab12", List.of("m2"));
        }
    }
}
