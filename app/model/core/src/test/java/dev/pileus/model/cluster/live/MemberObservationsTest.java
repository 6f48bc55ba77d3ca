package dev.pileus.model.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Json;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.state.MemoryReading;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberObservationsTest {
    private static final Duration THRESHOLD = Duration.ofSeconds(20);
    private static final ClusterMember LEADER =
            Json.mapper()
                    .convertValue(
                            Map.of("server_name", "m2", "roles", List.of("database-leader")),
                            ClusterMember.class);

    /// Each event takes five seconds: a status is a member list, `ok`, `fail`, `refused` and
    /// `waits` are forwarded requests, `up` and `down` direct connections, `lost` a list that could
    /// not be read, and `elected` the first list of a new leader, with all members Online.
    @ParameterizedTest
    @CsvSource({
        "Online, ANSWERS, HEARTBEAT",
        "Offline, SILENT, HEARTBEAT",
        "Evacuated, UNKNOWN, NONE",
        "Blocked, UNKNOWN, NONE",
        "Blocked waits, ANSWERS, REQUEST",
        "Blocked waits fail, UNKNOWN, REQUEST",
        "Evacuated waits, ANSWERS, REQUEST",
        "Online waits, UNKNOWN, REQUEST",
        "Evacuated ok, ANSWERS, REQUEST",
        "Online ok Evacuating, ANSWERS, REQUEST",
        "Online fail, UNKNOWN, REQUEST",
        "Online fail Online fail Online fail Online, UNKNOWN, REQUEST",
        "Online fail ok, ANSWERS, HEARTBEAT",
        "Evacuated ok fail Evacuated, UNKNOWN, REQUEST",
        "Evacuated ok fail Evacuated fail Evacuated fail, SILENT, REQUEST",
        "Restoring fail Restoring fail Restoring fail ok, ANSWERS, REQUEST",
        "Offline Evacuated, SILENT, HEARTBEAT",
        "Offline ok, SILENT, HEARTBEAT",
        "Online fail Offline Online, ANSWERS, HEARTBEAT",
        "Offline elected, UNKNOWN, REQUEST",
        "Offline elected ok, ANSWERS, HEARTBEAT",
        "Online ok ok ok, UNKNOWN, NONE",
        "Online lost, UNKNOWN, NONE",
        "Online fail lost, UNKNOWN, NONE",
        "Online refused fail lost, UNKNOWN, REQUEST",
        "Online refused ok lost, UNKNOWN, NONE",
        "Online refused lost up, ANSWERS, DIRECT",
        "Offline lost, SILENT, HEARTBEAT",
        "Online lost up, ANSWERS, DIRECT",
        "Online lost down, SILENT, DIRECT",
        "Online lost Online, ANSWERS, HEARTBEAT"
    })
    void derivesReachabilityFromTheNewestEvidence(
            String events, Reachability.State state, Reachability.Probe probe) {
        var book = new MemberObservations();
        var now = Instant.EPOCH;
        for (var event : events.split(" ", -1)) {
            now = now.plusSeconds(5);
            switch (event) {
                case "ok" -> book.answered("m1", now);
                case "waits" -> book.refusedWhileWaiting("m1", now);
                case "fail" -> book.failed("m1", now);
                case "refused" -> book.failedBehindServer("m1", now);
                case "up", "down" -> book.connected("m1", event.equals("up"), now);
                case "elected" -> book.seen(List.of(member("Online"), LEADER), now);
                case "lost" -> book.outdate();
                default -> book.seen(List.of(member(event)), now);
            }
        }

        var found = book.images(now, THRESHOLD).getFirst().reachability();

        assertThat(found.state()).isEqualTo(state);
        assertThat(found.probe()).isEqualTo(probe);
    }

    @Test
    void keepsAnOverloadInTheHistory() {
        var book = new MemberObservations();
        book.seen(List.of(member("Online")), Instant.EPOCH);

        book.loaded(
                "m1",
                new MemberImage.MemberLoad(
                        OptionalDouble.of(20), 2, 0, 0, Optional.empty(), Map.of()),
                MemoryReading.Source.RESOURCES,
                Instant.EPOCH);

        assertThat(book.images(Instant.EPOCH, THRESHOLD).getFirst().loadHistory())
                .containsExactly(new MemberImage.LoadSample(Instant.EPOCH, 10));
    }

    @Test
    void forgetsAnOldAnswerOfAnEvacuatedMember() {
        var book = new MemberObservations();
        var later = Instant.EPOCH.plusSeconds(120);
        book.seen(List.of(member("Evacuated")), Instant.EPOCH);
        book.answered("m1", Instant.EPOCH);
        book.seen(List.of(member("Evacuated")), later);

        assertThat(book.images(later, THRESHOLD).getFirst().reachability())
                .isEqualTo(Reachability.UNPROBED);
    }

    @Test
    void stalledHeartbeatsDoNotExcuseAMemberThatHadTimedOut() {
        var book = new MemberObservations();
        book.seen(List.of(member("m1", "Online"), member("m2", "Online")), Instant.EPOCH);
        Stream.of("m1", "m1", "m2").forEach(name -> book.failed(name, Instant.EPOCH));
        book.seen(
                List.of(unheard("m1", "database"), unheard("m2", "database-leader")),
                Instant.EPOCH);

        assertThat(book.images(Instant.EPOCH, THRESHOLD))
                .extracting(image -> image.reachability().probe())
                .containsExactly(Reachability.Probe.HEARTBEAT, Reachability.Probe.UNRECORDED);
    }

    private static ClusterMember unheard(String name, String role) {
        var message = "No heartbeat for 1m (2026-12-28 02:31:30 +0000)";
        var fields =
                Map.of(
                        "server_name",
                        name,
                        "status",
                        "Offline",
                        "message",
                        message,
                        "roles",
                        List.of(role));
        return Json.mapper().convertValue(fields, ClusterMember.class);
    }

    @Test
    void believesAnotherLeaderOnlyWhenItIsNamedTwice() {
        var book = new MemberObservations();
        book.seen(List.of(member("Online")), Instant.EPOCH);
        Supplier<Optional<String>> shown =
                () -> book.images(Instant.EPOCH, THRESHOLD).getFirst().otherLeader();

        book.namesLeader("m1", Optional.of("m2"));
        assertThat(shown.get()).isEmpty();
        book.namesLeader("m1", Optional.of("m2"));
        assertThat(shown.get()).contains("m2");
        book.namesLeader("m1", Optional.empty());
        assertThat(shown.get()).isEmpty();
    }

    private static ClusterMember member(String status) {
        return member("m1", status);
    }

    private static ClusterMember member(String name, String status) {
        return Json.mapper()
                .convertValue(Map.of("server_name", name, "status", status), ClusterMember.class);
    }
}
