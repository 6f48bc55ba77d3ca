package dev.pileus.model.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.InstanceState;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.InstanceKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InstanceStateWatchTest {
    private final AtomicInteger requests = new AtomicInteger();
    private Instant now = Instant.EPOCH;
    private boolean answers = true;
    private Map<InstanceKey, InstanceState> states = Map.of();
    private final InstanceStateWatch watch =
            new InstanceStateWatch(_ -> read(), () -> now, read -> states = read);

    @Test
    void readsOnlyWhatComesIntoSight() {
        poll(0, 100);
        poll(10, 110);

        assertThat(requests).hasValue(110);
        assertThat(states.keySet()).isEqualTo(instances(0, 110));
    }

    @Test
    void pollsManyInstancesLessOftenThanOne() {
        poll(0, 100);
        now = now.plusSeconds(3);

        poll(0, 100);
        assertThat(requests).hasValue(100);
        poll(0, 1);
        assertThat(requests).hasValue(101);
    }

    @Test
    void readsAFavouredInstanceAtEveryPoll() {
        var readings = new ArrayList<InstanceStateWatch.Reading>();
        poll(0, 100);
        watch.favour(instances(7, 8));
        watch.onReading(readings::add);
        now = now.plusSeconds(3);
        poll(0, 100);

        assertThat(readings).extracting(reading -> reading.instance().name()).containsExactly("c7");
        assertThat(readings.getFirst().time()).isEqualTo(now);
    }

    @Test
    void forgetsAStateThatCannotBeReadAgain() {
        poll(0, 1);
        now = now.plusSeconds(3);
        answers = false;

        poll(0, 1);

        assertThat(states).isEmpty();
    }

    @Test
    void keepsOnlyTheNewestStates() {
        for (int first = 0; first < 1000; first += 100) {
            poll(first, first + 100);
        }

        assertThat(states.keySet()).isEqualTo(instances(500, 1000));
    }

    private void poll(int from, int to) {
        watch.watch(instances(from, to));
        watch.poll();
    }

    private Optional<InstanceState> read() {
        requests.incrementAndGet();
        return Optional.of(InstanceState.idle("Running", StatusCode.RUNNING)).filter(_ -> answers);
    }

    private static Set<InstanceKey> instances(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(number -> new InstanceKey("default", "c" + number))
                .collect(Collectors.toSet());
    }
}
