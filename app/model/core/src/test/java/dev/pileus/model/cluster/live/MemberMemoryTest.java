package dev.pileus.model.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.pileus.api.Json;
import dev.pileus.api.MemberState;
import dev.pileus.api.Resources;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.state.MemberMemory;
import dev.pileus.model.cluster.state.MemoryReading;
import dev.pileus.model.cluster.state.MemoryReading.Source;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Replays the abridged answers of real servers, and compares the figure with the kernel's own.
///
/// Each recording has the moments `before` and `after` a tmpfs file of 4 GiB was made, or a virtual
/// machine of 1 GiB wrote to its memory. Those of Incus 6.0.4 go on after the daemon has
/// `restarted`.
class MemberMemoryTest {
    private static final long GIB = 1L << 30;

    /// Allows for the free memory that the kernel keeps for itself, and does not call available.
    private static final long RESERVE = GIB / 4;

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private Instant now = Instant.EPOCH;
    private JsonNode recording = Json.mapper().createObjectNode();
    private final FakeSource source = new FakeSource();
    private final MemberObservations book = new MemberObservations();
    private final ClusterImageHolder holder = new ClusterImageHolder(() -> now);
    private final LoadWatch watch = new LoadWatch(source, holder, book, TIMEOUT, () -> {});

    @AfterEach
    void close() {
        holder.close();
    }

    @ParameterizedTest
    @CsvSource({
        "incus-7.0.2-tmpfs, after, RESOURCES",
        "incus-7.0.2-machine, after, RESOURCES",
        "pileus-tmpfs, after, RESOURCES",
        "incus-6.0.4-machine, restarted, SHARED_ADDED",
        "incus-6.0.4-tmpfs, restarted, SHARED_ADDED"
    })
    void countsSharedMemoryOnce(String name, String moment, Source expected) throws IOException {
        open(name);
        read("before");

        var memory = read(moment).orElseThrow();

        assertThat(memory.source()).isEqualTo(expected);
        assertThat(memory.free()).isCloseTo(available(moment), within(RESERVE));
        assertThat(memory.doubt()).isZero();
    }

    @Test
    void takesTheStateWhereTheResourcesRepeat() throws IOException {
        open("incus-6.0.4-tmpfs");
        assertThat(recording.at("/after/resources")).isEqualTo(recording.at("/before/resources"));

        var first = read("after").orElseThrow();

        assertThat(first.source()).isEqualTo(Source.STATE);
        assertThat(available("after")).isBetween(first.free(), first.free() + first.doubt());
        assertThat(first.used() - first.doubt())
                .isEqualTo(recording.at("/after/state/sysinfo/shared_ram").asLong());
        assertThat(new Messages(Language.ENGLISH, Clock.systemUTC()).text(first.explanation()))
                .contains("may be the page cache");
        assertThat(read("after")).contains(first);
    }

    @ParameterizedTest
    @ValueSource(strings = {"incus-6.0.4-machine", "incus-7.0.2-machine"})
    void countsAVirtualMachineThatUsesItsMemory(String name) throws IOException {
        open(name);
        long before = read("before").orElseThrow().used();

        assertThat(read("after").orElseThrow().used() - before).isCloseTo(GIB, within(GIB / 8));
    }

    @Test
    void noticesRepeatedResourcesInAnyVersion() throws IOException {
        open("incus-6.0.4-tmpfs");
        callVersion("6.0.6");

        assertThat(read("before").orElseThrow().source()).isEqualTo(Source.SHARED_ADDED);
        assertThat(read("before").orElseThrow().source())
                .as("an idle host")
                .isEqualTo(Source.SHARED_ADDED);
        assertThat(read("after").orElseThrow().source()).isEqualTo(Source.STATE);
    }

    @ParameterizedTest
    @CsvSource({
        "6.0.3, SHARED_ADDED",
        "6.0.5, STATE",
        "6.1, SHARED_ADDED",
        "6.10.1, STATE",
        "6.17, STATE",
        "6.18, SHARED_ADDED"
    })
    void theVersionDecidesAboutTheFirstAnswer(String version, Source expected) throws IOException {
        open("incus-6.0.4-tmpfs");
        callVersion(version);

        assertThat(read("after").orElseThrow().source()).isEqualTo(expected);
    }

    @Test
    void aChangeAfterALongGapMayBeOldItself() throws IOException {
        open("incus-6.0.4-tmpfs");
        read("before");
        now = now.plusSeconds(3600);

        assertThat(read("restarted").orElseThrow().source()).isEqualTo(Source.STATE);
    }

    @Test
    void repeatedResourcesWithoutAStateGiveNoFigure() throws IOException {
        open("incus-6.0.4-tmpfs");
        source.broken.put("state", new Trouble.Refused(500, "pool unavailable"));

        assertThat(read("after")).isEmpty();
    }

    @Test
    void addsTheLimitsOfRunningMachinesWithoutAState() throws IOException {
        open("lxd-5.0.2-tmpfs");
        source.instances =
                List.of(
                        Guest.running("guest").vm().with("limits.memory", "4GiB").instance(),
                        Guest.running("huge")
                                .vm()
                                .with("limits.memory.hugepages", "true")
                                .instance(),
                        Guest.running("off").vm().status(StatusCode.STOPPED).instance(),
                        Guest.running("elsewhere").vm().on("m2").instance(),
                        Guest.running("container").with("limits.memory", "4GiB").instance());

        var memory = read("after").orElseThrow();

        assertThat(memory.source()).isEqualTo(Source.LIMITS_ADDED);
        assertThat(memory.used())
                .isEqualTo(recording.at("/after/resources/memory/used").asLong() + 4 * GIB);
        assertThat(memory.free()).isCloseTo(available("after"), within(RESERVE));

        source.instances =
                List.of(Guest.running("all").vm().with("limits.memory", "99%").instance());
        assertThat(read("after").orElseThrow().used()).isEqualTo(memory.total());
    }

    @ParameterizedTest
    @CsvSource({
        "10, 100, true, 60",
        "60, 100, true, 60",
        "60, 100, false, 70",
        "10, 20, false, 10"
    })
    void theFiguresOutrankWhatIsAssumedOfTheServer(
            long used, long total, boolean countsShared, long expected) {
        var halfShared = new MemberState.SystemInfo(1, List.of(), 100, 30, 50, 0, 0, 0, 1);

        var reading =
                MemoryReading.of(
                        new Resources.Memory(used, total), Optional.of(halfShared), countsShared);

        assertThat(reading.used()).isEqualTo(expected);
    }

    private void open(String name) throws IOException {
        try (var in = getClass().getResourceAsStream("/memory/" + name + ".json")) {
            recording = Json.mapper().readTree(in);
        }
        source.recorded.put("server", recording.path("server"));
    }

    private void callVersion(String version) {
        recording.at("/server/environment").asObject().put("server_version", version);
    }

    private long available(String moment) {
        return recording.path(moment).at("/meminfo/MemAvailable").asLong();
    }

    /// Reads a recorded moment, half a minute after the last reading. The instances arrive last.
    private Optional<MemberMemory> read(String moment) {
        now = now.plusSeconds(30);
        source.recorded.put("state", recording.path(moment).path("state"));
        source.recorded.put("resources", recording.path(moment).path("resources"));
        book.seen(source.members, now);
        holder.change(draft -> draft.server(source.server()));
        watch.read("m1", false);
        holder.change(draft -> {
            draft.instances(source.instances);
            book.publish(draft, now, TIMEOUT);
        });
        return MemberMemory.of(holder.image(), "m1");
    }
}
