package dev.pileus.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Event;
import dev.pileus.api.Json;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterDelta;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ClusterUpdate;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Observations;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.history.History.HistoryEntry;
import dev.pileus.model.history.History.HistoryEntry.Severity;
import dev.pileus.model.history.History.Occurrence;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class HistoryTest {
    private static final Instant NOW = Instant.parse("2026-11-20T12:00:00Z");
    private static final Link LIVE = new Link.Connected("m1", true);
    private static final Link POLLED = new Link.Connected("m1", false);

    private final History history = new History(InstantSource.fixed(NOW), 5);
    private ClusterImage image = ClusterImage.nothing();

    @Test
    void tellsWhatAServerToldAndWhoAsked() {
        history.hear(
                event(
                        Map.of(
                                "action",
                                "cluster-member-evacuated",
                                "source",
                                "/1.0/cluster/members/m3",
                                "requestor",
                                Map.of("username", "anna", "protocol", "tls"))));
        var entry = history.entries().getFirst();
        assertThat(entry.occurrence()).isEqualTo(new Occurrence.Told("cluster-member-evacuated"));
        assertThat(entry.subject()).isEqualTo(HistorySubject.member("m3"));
        assertThat(entry.by().orElseThrow().username()).isEqualTo("anna");
        assertThat(entry.at()).isEqualTo(Instant.parse("2026-11-20T11:00:00Z"));
    }

    @Test
    void namesWhatItHappenedTo() {
        assertThat(HistorySubject.of("/1.0/instances/i1?project=web", "default"))
                .isEqualTo(new HistorySubject(HistorySubject.Kind.INSTANCE, "web", "i1"));
        assertThat(HistorySubject.of("/1.0/cluster/groups/gpu", "default"))
                .isEqualTo(new HistorySubject(HistorySubject.Kind.GROUP, "", "gpu"));
        assertThat(HistorySubject.of("/1.0/storage-pools/p/volumes/custom/v", "default"))
                .isEqualTo(new HistorySubject(HistorySubject.Kind.VOLUME, "default", "p/v"));
        assertThat(HistorySubject.of("/1.0/networks/br0", "default"))
                .isEqualTo(new HistorySubject(HistorySubject.Kind.NETWORK, "default", "br0"));
        assertThat(HistorySubject.of("/1.0", "").kind()).isEqualTo(HistorySubject.Kind.SERVER);
        assertThat(HistorySubject.of("::", "").kind()).isEqualTo(HistorySubject.Kind.SERVER);
        assertThat(HistorySubject.of("/1.0/new-things/t", "").kind())
                .isEqualTo(HistorySubject.Kind.OTHER);
    }

    @Test
    void noticesThatAMemberWentOfflineAndCameBack() {
        see(LIVE, List.of(member("m1", "Online")), List.of());
        see(LIVE, List.of(member("m1", "Offline")), List.of());
        see(LIVE, List.of(member("m1", "Online")), List.of());
        assertThat(history.entries())
                .extracting(HistoryEntry::severity)
                .containsExactly(Severity.GOOD, Severity.ERROR);
        assertThat(history.entries().getLast().occurrence())
                .isEqualTo(
                        new Occurrence.StatusChanged(
                                MemberStatus.ONLINE, MemberStatus.OFFLINE, "words"));
    }

    @Test
    void recordsNoOutageThatOnlyStalledHeartbeatsShow() {
        var offline = member("m1", "Offline");
        see(LIVE, List.of(member("m1", "Online")), List.of());
        see(LIVE, List.of(offline.with(offline.reachability().unrecorded())), List.of());
        assertThat(history.entries()).isEmpty();
        see(LIVE, List.of(offline), List.of());
        assertThat(history.entries())
                .extracting(HistoryEntry::severity)
                .containsExactly(Severity.ERROR);
    }

    @Test
    void leavesMaintenanceToTheEventsWhileTheyArrive() {
        see(LIVE, List.of(member("m1", "Online")), List.of());
        see(LIVE, List.of(member("m1", "Evacuated")), List.of());
        assertThat(history.entries()).isEmpty();
        see(POLLED, List.of(member("m1", "Online")), List.of());
        assertThat(history.entries()).hasSize(1);
    }

    @Test
    void noticesThatTheLeaderMoved() {
        see(LIVE, List.of(leader("m1"), member("m2", "Online")), List.of());
        see(LIVE, List.of(member("m1", "Online"), member("m2", "Online")), List.of());
        see(LIVE, List.of(member("m1", "Online"), leader("m2")), List.of());
        assertThat(history.entries()).hasSize(1);
        assertThat(history.entries().getFirst().occurrence())
                .isEqualTo(new Occurrence.LeaderMoved("m1"));
        assertThat(history.entries().getFirst().subject()).isEqualTo(HistorySubject.member("m2"));
    }

    @Test
    void tellsAFailedOperationOnce() {
        var failed = operation(400, "No target");
        see(LIVE, List.of(), List.of(operation(103, "")));
        see(LIVE, List.of(), List.of(failed));
        see(POLLED, List.of(), List.of(failed));
        assertThat(history.entries()).hasSize(1);
        assertThat(history.entries().getFirst().occurrence())
                .isEqualTo(
                        new Occurrence.OperationFailed(
                                new OperationWork.Evacuating("m3"), "No target"));
    }

    @Test
    void noticesThatTheClusterCannotBeReadAndCanAgain() {
        var trouble = new Trouble.NoLeader("RAFT cluster is unavailable");
        see(LIVE, List.of(), List.of());
        see(new Link.Interrupted(trouble, NOW), List.of(), List.of());
        see(new Link.Interrupted(new Trouble.NoAnswer("slow"), NOW), List.of(), List.of());
        see(LIVE, List.of(), List.of());
        assertThat(history.entries())
                .extracting(HistoryEntry::occurrence)
                .containsExactly(
                        new Occurrence.ConnectionBack(), new Occurrence.ConnectionLost(trouble));
    }

    @Test
    void forgetsTheOldest() {
        var told = new ArrayList<HistoryEntry>();
        history.subscribe(told::add);
        for (int i = 0; i < 9; i++) {
            history.hear(event(Map.of("action", "config-updated", "source", "/1.0")));
        }
        assertThat(history.entries())
                .extracting(HistoryEntry::number)
                .containsExactly(9L, 8L, 7L, 6L, 5L);
        assertThat(told).hasSize(9);
    }

    private void see(Link link, List<MemberImage> members, List<Operation> operations) {
        var now =
                new ClusterImage(
                        NOW,
                        link,
                        image.server(),
                        image.cluster(),
                        members,
                        List.of(),
                        List.of(),
                        operations,
                        List.of(),
                        List.of(),
                        List.of(),
                        ClusterDefinitions.NONE,
                        Set.of(),
                        Observations.NONE);
        history.look(new ClusterUpdate(now, ClusterDelta.between(image, now)));
        image = now;
    }

    private static Event event(Object lifecycle) {
        var node = Json.mapper().convertValue(lifecycle, JsonNode.class);
        return new Event("lifecycle", Instant.parse("2026-11-20T11:00:00Z"), "m3", "default", node);
    }

    private static Operation operation(int status, String error) {
        return Json.mapper()
                .convertValue(
                        Map.of(
                                "id", "op1",
                                "description", "Evacuating cluster member",
                                "location", "m3",
                                "status_code", status,
                                "err", error),
                        Operation.class);
    }

    private static MemberImage leader(String name) {
        return member(name, "Online", List.of("database-leader", "database"));
    }

    private static MemberImage member(String name, String status) {
        return member(name, status, List.of("database"));
    }

    private static MemberImage member(String name, String status, List<String> roles) {
        var member =
                new ClusterMember(
                        name, "", true, status, "words", "", roles, "", "", Map.of(), List.of());
        return new MemberImage(member, Optional.empty(), List.of(), Optional.empty());
    }
}
