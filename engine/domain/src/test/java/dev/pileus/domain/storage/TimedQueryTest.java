package dev.pileus.domain.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ApiException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TimedQueryTest {
    @Test
    void doesWithoutAnAnswerThatDoesNotCome() {
        var never = new CompletableFuture<String>();

        assertThat(TimedQuery.of(never::join)).isEmpty();

        never.complete("late");
    }

    @Test
    void doesWithoutARefusal() {
        assertThat(
                        TimedQuery.<String>of(() -> {
                            throw new ApiException(503, "Ceph does not answer");
                        }))
                .isEmpty();
    }
}
