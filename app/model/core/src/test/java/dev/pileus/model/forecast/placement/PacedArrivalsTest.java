package dev.pileus.model.forecast.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PacedArrivalsTest {
    @Test
    void staysUncertainAfterAnUncertainMove() {
        var members = List.of("m2", "m3");
        var arrivals = new PacedArrivals(member -> member.equals("m2") ? 1 : 0);

        assertThat(arrivals.next(members, "m3")).containsExactly("m3");
        assertThat(arrivals.next(members, "m2")).containsExactly("m2");
        assertThat(arrivals.next(members, "m3")).containsExactly("m3");
        assertThat(arrivals.next(members, "m2")).containsExactly("m2");

        var uneven = new PacedArrivals(member -> member.equals("m3") ? 1 : 0);
        assertThat(uneven.next(members, "m2")).containsExactly("m2");
        assertThat(uneven.next(members, "m3")).containsExactly("m3", "m2");
        assertThat(uneven.next(members, "m2")).containsExactly("m2", "m3");
    }

    @Test
    void namesTheTargetOfAServerAtAnyPace() {
        for (int seed = 0; seed < 300; seed++) {
            var random = new SplittableRandom(seed);
            var members = IntStream.range(0, random.nextInt(2, 40)).mapToObj(i -> "m" + i).toList();
            var loads = new HashMap<String, Integer>();
            members.forEach(member -> loads.put(member, random.nextInt(8)));
            var arrivals = new PacedArrivals(loads::get);
            var assumed = new Server(loads);
            var real = new Server(loads);
            for (int move = 0; move < 25; move++) {
                var possible = arrivals.next(members, assumed.place(members, 1));
                int lingering = random.nextInt(PacedArrivals.LINGERING + 1);

                assertThat(possible)
                        .as("seed %d, move %d", seed, move)
                        .contains(real.place(members, lingering));
            }
        }
    }

    /// Places as LXD does: by instances and create operations, and then by the order of members.
    private static final class Server {
        private final Map<String, Integer> instances;
        private final List<String> operations = new ArrayList<>();

        Server(Map<String, Integer> instances) {
            this.instances = new HashMap<>(instances);
        }

        String place(List<String> members, int lingering) {
            while (operations.size() > lingering) {
                operations.removeFirst();
            }
            var target =
                    Collections.min(
                            members,
                            Comparator.comparingInt(one ->
                                    instances.getOrDefault(one, 0)
                                            + Collections.frequency(operations, one)));
            instances.merge(target, 1, Integer::sum);
            operations.add(target);
            return target;
        }
    }
}
