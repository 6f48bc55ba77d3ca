package dev.pileus.domain.networks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.pileus.database.Batch;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.Refusals;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.networks.FanDriver.FanPeers;
import dev.pileus.domain.networks.FanRepository.Announcement;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FanRepositoryTest {
    private static final Map<String, String> CONFIG =
            Map.of(Fan.MODE, "fan", Fan.UNDERLAY, "10.0.0.0/24");

    @TempDir Path folder;
    private LocalDatabase database;

    @BeforeEach
    void open() {
        database = TestDatabase.cluster(folder, "m1", "m2", "m3");
        sql("INSERT INTO networks (id, project_id, name, type) VALUES (1, 1, 'fan0', 'bridge')");
        sql(
                "INSERT INTO networks_config (network_id, key, value) VALUES (1, 'bridge.mode', 'fan')");
        sql("INSERT INTO projects (id, name) VALUES (2, 'other')");
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void listsTheOtherMembersAndTheirNames() {
        publish(1, Map.of("c1", "240.1.0.7"));
        publish(2, Map.of("gone", "240.2.0.6"));
        publish(2, Map.of("c2", "240.2.0.7"));
        assertThat(peers()).isEqualTo(new FanPeers(Set.of("10.0.0.2"), Map.of("c2", "240.2.0.7")));
        assertThat(member(2).own("fan0"))
                .contains(new Announcement("10.0.0.2", Map.of("c2", "240.2.0.7")));
        assertThat(member(3).own("fan0")).isEmpty();
    }

    @Test
    void takesAnInstancesNameOnlyFromItsMember() {
        instance("Web", 1, 3);
        publish(1, Map.of("web", "240.1.0.7"));
        publish(2, Map.of("web", "240.2.0.7"));
        assertThat(peers().names()).isEmpty();
        publish(3, Map.of("web", "240.3.0.7"));
        assertThat(peers().names()).containsOnly(entry("web", "240.3.0.7"));
    }

    @Test
    void prefersTheProjectOfTheNetwork() {
        publish(2, Map.of("web", "240.2.0.7"));
        publish(3, Map.of("web", "240.3.0.7"));
        instance("web", 2, 3);
        assertThat(peers().names()).containsOnly(entry("web", "240.3.0.7"));
        instance("web", 1, 2);
        assertThat(peers().names()).containsOnly(entry("web", "240.2.0.7"));
    }

    @Test
    void keepsANameThatIsLeasedHere() {
        publish(1, Map.of("chosen", "240.1.0.7"));
        publish(2, Map.of("chosen", "240.2.0.7"));
        assertThat(peers().names()).isEmpty();
    }

    @Test
    void skipsWhatWasPublishedUnderAnotherPlan() {
        publish(2, Map.of("c2", "241.2.0.7"));
        member(3).publish("fan0", new Announcement("10.9.0.3", Map.of("c3", "240.3.0.7")));
        assertThat(peers()).isEqualTo(new FanPeers(Set.of("10.0.0.2"), Map.of()));
    }

    @Test
    void forgetsARemovedMemberEvenIfItPublishesAgain() {
        publish(2, Map.of("c2", "240.2.0.7"));
        sql("DELETE FROM nodes WHERE id = 2");
        publish(2, Map.of("c2", "240.2.0.8"));
        assertThat(peers()).isEqualTo(new FanPeers(Set.of(), Map.of()));
    }

    @Test
    void refusesTheOverlayOfAnotherFan() {
        checkOverlay(CONFIG, "240.0.0.0/8");
        checkOverlay(Map.of(), "241.0.0.0/8");
        Refusals.assertRefused(
                400,
                "Another fan uses the overlay 240.0.0.0/8; set fan.overlay_subnet to a different subnet",
                () -> checkOverlay(Map.of(), "240.7.0.0/16"));
    }

    private void checkOverlay(Map<String, String> present, String overlay) {
        database.change(reader -> {
            FanKeys.requireFreeOverlay(
                    reader, present, Map.of(Fan.MODE, "fan", Fan.OVERLAY, overlay));
            return Batch.empty();
        });
    }

    private FanPeers peers() {
        return member(1).peers("fan0", Fan.of(CONFIG));
    }

    private void publish(int member, Map<String, String> names) {
        member(member).publish("fan0", new Announcement("10.0.0." + member, names));
    }

    private FanRepository member(int id) {
        return new FanRepository(database, TestDatabase.member(id, "m" + id));
    }

    private void instance(String name, int project, int member) {
        sql(
                "INSERT INTO instances (name, project_id, node_id, architecture, creation_date) VALUES ('%s', %s, %s, 2, '')"
                        .formatted(name, project, member));
    }

    private void sql(String statement) {
        database.change(reader -> Batch.builder().run(statement).build());
    }
}
