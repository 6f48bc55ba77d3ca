package dev.pileus.model.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.client.ServerClient;
import dev.pileus.model.cluster.Script;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperationWatchTest {
    private static final String WAIT = "/1.0/operations/op/wait";
    private static final String CANCEL = "DELETE /1.0/operations/op";
    private static final String RUNNING = "{\"id\":\"op\",\"status_code\":103}";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Script server =
            Script.start().refuses("GET /1.0/operations/op", 503, "no leader");
    private final ServerClient client = server.client();
    private final OperationWatch watch =
            new OperationWatch(client, Json.mapper().readValue(RUNNING, Operation.class));

    OperationWatchTest() throws Exception {}

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void aFailureAfterAnAcceptedCancellationCountsAsCancelled() {
        server.answers(WAIT, RUNNING).answers(CANCEL, "{}");
        BooleanSupplier cancels =
                () -> {
                    server.forgets(WAIT).answers(WAIT, RUNNING.replace("103", "400"));
                    return true;
                };

        assertThat(watch.await(LIMIT, cancels)).isEqualTo(new OperationEnd.Cancelled());
        assertThat(server.requests()).containsOnlyOnce(CANCEL);
    }

    @Test
    void followsAnOperationThroughAnOutage() {
        server.refuses(WAIT, 503, "no leader");
        BooleanSupplier returns =
                () -> {
                    server.forgets(WAIT).answers(WAIT, RUNNING.replace("103", "200"));
                    return false;
                };

        assertThat(watch.follow(LIMIT, LIMIT, returns)).isInstanceOf(OperationEnd.Done.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theEndIsUnknownAfterALongOutageOrOnAnOfflineMember(boolean offline) {
        server.refuses(WAIT, 503, "no leader");

        var lost =
                (OperationEnd.Lost)
                        watch.follow(LIMIT, offline ? LIMIT : Duration.ZERO, () -> offline);

        assertThat(lost.offline()).isEqualTo(offline);
        assertThat(OperationWatch.mayHaveTakenEffect(lost.cause())).isTrue();
    }
}
