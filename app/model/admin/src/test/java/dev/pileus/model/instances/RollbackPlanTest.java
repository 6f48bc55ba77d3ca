package dev.pileus.model.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Json;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.definitions.LaterSnapshots;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.definitions.VolumeRequest;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.instances.copies.CopyRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The scripted answers follow the source of Incus and LXD; no ZFS pool has given them.
class RollbackPlanTest {
    private static final String POOL = "/1.0/storage-pools/fast";
    private static final String DATA = POOL + "/volumes/custom/data";
    private static final String SNAPSHOTS = "/1.0/instances/web/snapshots";
    private static final Guest WEB =
            Guest.running("web").on("m1").device("root", "type=disk", "path=/", "pool=fast");
    private static final PlanRequest REVERT = revert("s1");

    private final Script server = Script.start();
    private ClusterImage image = image(Software.INCUS_NEWEST, "zfs");

    RollbackPlanTest() throws Exception {}

    @AfterEach
    void close() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "zfs, '', '', true, false", "zfs, true, '', false, true",
                "zfs, '', zfs.remove_snapshots=true, false, true",
                "zfs, true, zfs.remove_snapshots=false, true, false",
        "truenas, true, '', false, true", "linstor, '', '', true, false",
                "lvmcluster, true, block.type=qcow2, false, true",
                "lvmcluster, '', block.type=raw, false, false"
    })
    void refusesOrAsksAsTheKeySays(
            String driver, String ofPool, String ofVolume, boolean refused, boolean asks) {
        pool(driver, ofPool, ofVolume);

        var plan = plan(REVERT);

        assertThat(plan.obstacles()).hasSize(refused ? 1 : 0);
        assertThat(plan.acknowledgement().isPresent()).isEqualTo(asks);
        assertThat(Briefings.effects(plan, image))
                .filteredOn(line -> line.startsWith("DATA_LOST web/s2, web/s3 will be deleted"))
                .hasSize(asks ? 1 : 0);
    }

    @Test
    void leavesTheNewestSnapshotOtherDriversAndOurEngineAlone() {
        pool("zfs", "", "");

        assertThat(plan(revert("s3")).obstacles()).isEmpty();
        assertThat(REVERT.needs(image(Software.INCUS_NEWEST, "btrfs")))
                .noneMatch(LaterSnapshots.class::isInstance);
        assertThat(REVERT.needs(image(Software.PILEUS, "zfs")))
                .noneMatch(LaterSnapshots.class::isInstance);
    }

    @Test
    void aRefusalOffersACopyThatCanRun() {
        pool("zfs", "", "");

        var copy = remedy(plan(REVERT));

        assertThat(copy)
                .isInstanceOfSatisfying(
                        CopyRequest.FromSnapshot.class,
                        request -> assertThat(request.copy().snapshot()).isEqualTo("s1"));
        assertThat(Planner.plan(copy, PlanFacts.of(image, "")).obstacles()).isEmpty();
    }

    @Test
    void treatsACustomVolumeAlike() {
        var data = new Entity.Volume("fast", "default", "data", "m1");
        var request = new VolumeRequest.Revert(data, "s1");
        answer("/1.0", Map.of());
        answer(DATA + "/snapshots", List.of(taken("data/s1", 1), taken("data/s2", 2)));
        answer(DATA + "/snapshots/s2", taken("s2", 2));
        pool("zfs", "", "");
        assertThat(remedy(plan(request)))
                .isEqualTo(new VolumeRequest.Copy(data, "fast", "data-s1", "m1"));

        pool("zfs", "true", "");
        assertThat(Briefings.effects(plan(request), image))
                .anyMatch(line -> line.startsWith("DATA_LOST data/s2 will be deleted"));
    }

    @ParameterizedTest
    @CsvSource({"s3, 3, true", "s4, 4, false", "s3, 4, false"})
    void restoresOnlyIfNoSnapshotWasTakenSinceThePlan(String last, int second, boolean sent) {
        pool("zfs", "true", "");
        var plan = plan(REVERT);
        answer(SNAPSHOTS, List.of(taken("s1", 1), taken("s2", 2), taken(last, second)));

        assertThat(sendsRestore(plan)).isEqualTo(sent);
    }

    @Test
    void aPlanThatHasReadNothingDeletesNoSnapshot() {
        pool("zfs", "true", "");

        assertThat(sendsRestore(Planner.plan(REVERT, PlanFacts.of(image, "")))).isFalse();
    }

    private boolean sendsRestore(PlannedChange plan) {
        answer("GET /1.0/instances/web", WEB.instance());
        server.refuses("PUT /1.0/instances/web", 400, "The test ends here");
        try (var client = server.client()) {
            var runner = new PlanRunner(client, () -> ConnectionMark.NONE);
            assertThatThrownBy(() -> runner.runOrThrow(plan, Consent.to(plan)))
                    .hasMessageFindingMatch("The test ends here|instances.later.changed");
        }
        return server.requests().stream().anyMatch(request -> request.startsWith("PUT"));
    }

    private PlanRequest remedy(PlannedChange plan) {
        return Briefings.of(plan, image).lines().stream()
                .flatMap(line -> line.remedy().stream())
                .findFirst()
                .orElseThrow()
                .request();
    }

    private PlannedChange plan(PlanRequest request) {
        var need =
                request.needs(image).stream()
                        .filter(LaterSnapshots.class::isInstance)
                        .map(LaterSnapshots.class::cast)
                        .findFirst()
                        .orElseThrow();

        var data = VolumeChange.fresh("default", "data", "", "filesystem").on("m1");
        try (var client = server.client()) {
            var facts =
                    VolumeListing.facts(image, "fast", List.of(data)).with(need, need.read(client));

            return Planner.plan(request, facts);
        }
    }

    private void pool(String driver, String ofPool, String ofVolume) {
        image = image(Software.INCUS_NEWEST, driver);
        var pair = ofVolume.split("=", -1);
        var volume = Map.of("config", ofVolume.isEmpty() ? Map.of() : Map.of(pair[0], pair[1]));
        var defaults = Map.of("volume." + driver + ".remove_snapshots", ofPool);
        answer(POOL, Map.of("name", "fast", "driver", driver, "config", defaults));
        answer(POOL + "/volumes/container/web", volume);
        answer(DATA, volume);
        answer(SNAPSHOTS, List.of(taken("s3", 3), taken("s0", 0), taken("s1", 1), taken("s2", 2)));
    }

    private void answer(String path, Object value) {
        server.forgets(path).answers(path, Json.mapper().writeValueAsString(value));
    }

    private static Map<String, String> taken(String name, int second) {
        return Map.of("name", name, "created_at", "2026-01-01T00:00:0" + second + "Z");
    }

    private static PlanRequest revert(String snapshot) {
        return new InstanceRequest.Revert(new InstanceKey("default", "web"), snapshot);
    }

    private static ClusterImage image(Software software, String driver) {
        return Scene.of(software, "m1").pool("fast", driver).add(WEB).image();
    }
}
