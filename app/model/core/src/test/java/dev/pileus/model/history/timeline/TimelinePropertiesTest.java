package dev.pileus.model.history.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.UnreadPart.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;

class TimelinePropertiesTest {
    private static final Duration CLOSED = Duration.ofHours(1);

    /// What happens before an image is seen.
    enum Before {
        NOTHING,
        REOPEN,
        PRUNE
    }

    /// @param back how many milliseconds before the present a pruning cuts
    record Step(Before before, int back, ClusterImage image) {}

    @Property(tries = 25, seed = "34")
    void everyMomentIsReconstructedExactlyOrNotAtAll(@ForAll("steps") List<Step> steps)
            throws Exception {
        var folder = Files.createTempDirectory("timeline");
        var expected = new TreeMap<Instant, Optional<MapState>>();
        try (var recording = new Recording(folder)) {
            recording.see(Maps.image());
            var shown = MapState.of(Maps.image());
            for (var step : steps) {
                if (step.before() == Before.REOPEN) {
                    recording.reopenAfter(CLOSED);
                    shown = Optional.empty();
                    expected.put(recording.now().minus(CLOSED).plusMillis(1), shown);
                } else if (step.before() == Before.PRUNE) {
                    var oldest = recording.now().minusMillis(step.back());
                    recording.prune(oldest);
                    expected.headMap(oldest).replaceAll((_, _) -> Optional.empty());
                }
                var at = recording.see(step.image());
                expected.put(at.minusMillis(1), shown);
                shown = MapState.of(step.image());
                expected.put(at, shown);
            }
            assertReconstructs(recording.timeline(), expected);
            assertCompares(recording.timeline(), expected, steps);
            recording.reopenAfter(CLOSED);
            assertReconstructs(recording.timeline(), expected);
        } finally {
            delete(folder);
        }
    }

    private static void assertCompares(
            Timeline timeline, Map<Instant, Optional<MapState>> expected, List<Step> steps)
            throws Exception {
        var comparer = new MomentComparer(timeline);
        for (var present : List.of(steps.getFirst().image(), steps.getLast().image())) {
            for (var moment : expected.entrySet()) {
                var whole =
                        moment.getValue()
                                .flatMap(past ->
                                        MapState.of(present)
                                                .map(now -> MapDifference.between(past, now)));
                assertThat(comparer.compare(moment.getKey(), present).since()).isEqualTo(whole);
            }
        }
    }

    private static void assertReconstructs(
            Timeline timeline, Map<Instant, Optional<MapState>> expected) throws Exception {
        for (var moment : expected.entrySet()) {
            var found = timeline.at(moment.getKey());
            if (moment.getValue().isPresent()) {
                assertThat(found)
                        .isEqualTo(
                                new PastMoment.Recorded(moment.getKey(), moment.getValue().get()));
            } else {
                assertThat(found).isInstanceOf(PastMoment.Unrecorded.class);
            }
        }
    }

    @Property(tries = 300, seed = "34")
    void aStepLeadsFromAnyStateToAnyOther(
            @ForAll("images") ClusterImage one, @ForAll("images") ClusterImage other)
            throws IOException {
        var before = MapState.of(one).orElseThrow();
        var after = MapState.of(other).orElseThrow();

        var steps =
                List.of(
                        StateCodec.encode(MapState.EMPTY, before),
                        StateCodec.encode(before, after));

        assertThat(StateCodec.replay(steps)).isEqualTo(after);
        var summary = MapDifference.between(before, after).summary();
        assertThat(ChangeSummary.decode(summary.encode())).isEqualTo(summary);
        assertThat(MapDifference.between(after, after)).isEqualTo(MapDifference.NONE);
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        var before =
                Arbitraries.frequency(
                        Tuple.of(8, Before.NOTHING),
                        Tuple.of(1, Before.REOPEN),
                        Tuple.of(1, Before.PRUNE));
        var image =
                Arbitraries.frequencyOf(
                        Tuple.of(8, images()),
                        Tuple.of(1, images().map(Maps::restricted)),
                        Tuple.of(1, images().map(one -> Maps.unread(one, Part.INSTANCES))),
                        Tuple.of(1, images().map(one -> Maps.unread(one, Part.MEMBERS))));
        return Combinators.combine(before, Arbitraries.integers().between(0, 6000), image)
                .as(Step::new)
                .list()
                .ofMinSize(5)
                .ofMaxSize(20);
    }

    @Provide
    Arbitrary<ClusterImage> images() {
        return Combinators.combine(
                        members().list().uniqueElements(MemberImage::name).ofMaxSize(3),
                        instances().list().uniqueElements(InstanceKey::of).ofMaxSize(6))
                .as(Maps::image);
    }

    private static Arbitrary<MemberImage> members() {
        var reachability =
                Arbitraries.of(
                        Reachability.answers(Reachability.Probe.REQUEST),
                        Reachability.failing(Recording.START),
                        Reachability.silent(Reachability.Probe.REQUEST, Optional.empty()),
                        Reachability.silent(
                                Reachability.Probe.HEARTBEAT, Optional.of(Recording.START)));
        var member =
                Combinators.combine(
                                Arbitraries.of("m1", "m2", "m3", "ノード"),
                                Arbitraries.of("Online", "Offline", "Evacuated", "Odd one"),
                                Arbitraries.of("database", "database-leader").list().ofMaxSize(2),
                                Arbitraries.of("", "a", "b"),
                                Arbitraries.of("default", "gpu").list().ofMaxSize(2))
                        .as(Maps::member);
        return Combinators.combine(member, reachability).as(MemberImage::with);
    }

    private static Arbitrary<Instance> instances() {
        return Combinators.combine(
                        Arbitraries.of("default", "p"),
                        Arbitraries.of("c1", "c2", "c3", "m1", "long-".repeat(40)),
                        Arbitraries.of("m1", "m2", "none"),
                        Arbitraries.of(StatusCode.RUNNING, StatusCode.STOPPED, StatusCode.ERROR))
                .as(Maps::instance);
    }

    private static void delete(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            for (var file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }
}
