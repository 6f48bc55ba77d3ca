package dev.pileus.model.history.timeline;

import static dev.pileus.model.history.timeline.Maps.image;
import static dev.pileus.model.history.timeline.Maps.running;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimelineTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Messages ENGLISH =
            new Messages(Language.ENGLISH, Clock.fixed(Recording.START, ZoneOffset.UTC));

    @TempDir private Path folder;
    private Recording recording;

    @BeforeEach
    void open() {
        recording = new Recording(folder);
    }

    @AfterEach
    void close() {
        recording.close();
    }

    @Test
    void aFileThatDoesNotExistHasNoMoments() throws Exception {
        assertThat(recording.timeline().overview(DAY)).isEmpty();
        assertThat(recording.timeline().at(Recording.START))
                .isInstanceOf(PastMoment.Unrecorded.class);
    }

    @Test
    void aClosedConsoleLeavesAGapWithTheNetDifference() throws Exception {
        recording.see(image(running("c1", "m1")));
        recording.reopenAfter(Duration.ofHours(2));
        var resumed = recording.see(image(running("c1", "m2"), running("c2", "m1")));

        var inside =
                new MomentComparer(recording.timeline()).compare(resumed.minusSeconds(60), image());

        assertThat(ENGLISH.text(inside.words()))
                .isEqualTo(
                        "Not recorded from 08:00 to 10:00. Net difference: c1 moved, c2 created.");
        assertThat(inside.since()).isEmpty();
        var overview = recording.timeline().overview(DAY).orElseThrow();
        assertThat(overview.gaps()).extracting(Gap::to).containsExactly(resumed);
        assertThat(overview.marks()).as("the time of these changes is not known").isEmpty();
    }

    @Test
    void aConsoleThatStopsWritingIsNotTakenToRecordStill() throws Exception {
        var last = recording.see(image(running("c1", "m1")));
        recording.pass(Duration.ofHours(1));

        assertThat(recording.timeline().at(last.plusSeconds(600)))
                .isInstanceOf(PastMoment.Unrecorded.class);
        var overview = recording.timeline().overview(DAY).orElseThrow();
        assertThat(overview.recording()).isFalse();
        assertThat(overview.gaps()).extracting(Gap::from).containsExactly(last);
    }

    @Test
    void onlyACurrentImageHasAState() {
        assertThat(MapState.of(ClusterImage.nothing())).isEmpty();
        assertThat(MapState.of(Maps.linked(image(), new Link.Connecting()))).isEmpty();
        assertThat(MapState.of(Maps.unread(image(), Part.MEMBERS))).isEmpty();
        assertThat(MapState.of(Maps.unread(image(), Part.INSTANCES))).isEmpty();
        assertThat(MapState.of(Maps.unread(image(), Part.WARNINGS))).isPresent();
    }

    @Test
    void changesSinceThenAreUnknownWhileTheClusterCannotBeRead() throws Exception {
        var then = recording.see(image(running("c1", "m1")));
        var comparer = new MomentComparer(recording.timeline());

        var stale = comparer.compare(then, Maps.unread(image(running("c1", "m1")), Part.MEMBERS));

        assertThat(ENGLISH.text(stale.words())).contains("changes since then are unknown");
        assertThat(ENGLISH.text(comparer.compare(then, image()).words()))
                .isEqualTo("Since then: c1 deleted.");
    }

    @Test
    void stepsStopAtChangesAndAtTheEndsOfGaps() throws Exception {
        var first = recording.see(image());
        var created = recording.see(image(running("c1", "m1")));
        recording.see(Maps.unread(image(running("c1", "m1")), Part.WARNINGS));
        recording.reopenAfter(Duration.ofHours(1));
        var resumed = recording.see(image());
        var timeline = recording.timeline();

        assertThat(timeline.previous(resumed.plusSeconds(1))).contains(resumed);
        assertThat(timeline.previous(resumed)).contains(created);
        assertThat(timeline.previous(created)).contains(first);
        assertThat(timeline.previous(first)).isEmpty();
        assertThat(timeline.next(first)).contains(created);
        assertThat(timeline.next(created)).contains(resumed);
        assertThat(timeline.next(resumed)).isEmpty();
    }

    @Test
    void marksAreBoundedAndShowTheGravestChange() throws Exception {
        recording.see(image());
        for (int change = 0; change < 150; change++) {
            var second = Maps.member("m2", change == 70 ? "Offline" : "Online");
            recording.see(
                    image(
                            List.of(Maps.leader("m1"), second),
                            List.of(running("c" + change, "m1"))));
        }

        var marks = recording.timeline().overview(DAY).orElseThrow().marks();

        assertThat(marks).hasSizeBetween(Timeline.MOST_MARKS / 3, Timeline.MOST_MARKS);
        assertThat(marks.stream().mapToInt(mark -> 1 + mark.others()).sum()).isEqualTo(150);
        assertThat(marks)
                .filteredOn(mark -> mark.summary().tone() == Tone.DANGER)
                .singleElement()
                .satisfies(mark ->
                        assertThat(ENGLISH.text(mark.words()))
                                .startsWith("08:01 · m2 stopped answering")
                                .endsWith("more changes nearby"));
    }

    @Test
    void theSizeLimitKeepsEveryRemainingMoment() throws Exception {
        var seen = new LinkedHashMap<Instant, ClusterImage>();
        try (var small = new Recording(folder.resolve("small"), 200_000)) {
            for (int round = 0; round < 60; round++) {
                var names =
                        IntStream.range(100 * round, 100 * round + 100)
                                .mapToObj(TimelineTest::oddName);
                var image = image(names.map(name -> running(name, "m1")).toArray(Instance[]::new));
                seen.put(small.see(image), image);
            }
            var oldest = small.timeline().next(Instant.EPOCH).orElseThrow();

            assertThat(oldest).isAfter(Recording.START.plusSeconds(5)).isBefore(small.now());
            for (var moment : seen.entrySet()) {
                var at = moment.getKey();
                var found = small.timeline().at(at);
                if (at.isBefore(oldest)) {
                    assertThat(found).isInstanceOf(PastMoment.Unrecorded.class);
                } else {
                    var state = MapState.of(moment.getValue()).orElseThrow();
                    assertThat(found).isEqualTo(new PastMoment.Recorded(at, state));
                }
            }
        }
    }

    private static String oddName(int number) {
        return UUID.nameUUIDFromBytes(Integer.toString(number).getBytes(ISO_8859_1)).toString();
    }

    @Test
    void aDamagedMomentIsSaidToBeAndRecordingGoesOn() throws Exception {
        var damaged = recording.see(image(running("c1", "m1")));
        try (var database = recording.connect();
                var statement = database.createStatement()) {
            statement.execute("UPDATE timeline_checkpoints SET state = substr(state, 1, 20)");
        }
        recording.reopenAfter(Duration.ofHours(1));
        var resumed = recording.see(image());

        assertThat(recording.timeline().at(damaged)).isEqualTo(new PastMoment.Damaged(damaged));
        assertThat(recording.timeline().at(resumed)).isInstanceOf(PastMoment.Recorded.class);
        assertThat(recording.timeline().overview(DAY).orElseThrow().gaps())
                .singleElement()
                .satisfies(gap -> assertThat(gap.difference()).isEmpty());
    }

    @Test
    void aClockThatIsSetBackRewritesNoMoment() throws Exception {
        var early = recording.see(image());
        var late = early;
        for (int second = 0; second < 20; second++) {
            late = recording.see(image(running("c" + second, "m1")));
        }
        var before = List.of(recording.timeline().at(early), recording.timeline().at(late));

        recording.pass(Duration.ofSeconds(-15));
        recording.see(image(running("other", "m2")));
        recording.pass(Duration.ofSeconds(20));
        var caughtUp = recording.see(image(running("other", "m1")));

        assertThat(List.of(recording.timeline().at(early), recording.timeline().at(late)))
                .isEqualTo(before);
        assertThat(recording.timeline().at(caughtUp)).isInstanceOf(PastMoment.Recorded.class);
    }

    @Test
    void storesNoConfiguration() {
        var state = MapState.of(Maps.image(List.of(), List.of(running("c1", "m1")))).orElseThrow();

        assertThat(new String(StateCodec.encode(MapState.EMPTY, state), ISO_8859_1))
                .contains("c1")
                .doesNotContain(Maps.SECRET);
    }

    @Test
    void aLaterMomentLeavesNoTraceInAnEarlierOneOfItsCheckpoint() throws Exception {
        var early = recording.see(image(running("c1", "m1")));
        var late = recording.see(image(running("c1", "m2"), running("c2", "m1")));
        var comparer = new MomentComparer(recording.timeline());

        for (var moment : List.of(late, early, late)) {
            assertThat(comparer.compare(moment, image()).moment())
                    .isInstanceOf(PastMoment.Recorded.class)
                    .isEqualTo(recording.timeline().at(moment));
        }
    }
}
