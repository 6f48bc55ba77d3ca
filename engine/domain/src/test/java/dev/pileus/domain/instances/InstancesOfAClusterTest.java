package dev.pileus.domain.instances;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.pileus.api.Instance;
import dev.pileus.database.Batch;
import dev.pileus.database.Decision;
import dev.pileus.domain.instances.InstanceLists.RecursionDepth;
import dev.pileus.domain.instances.rules.DeviceChecks;
import dev.pileus.domain.instances.rules.InstanceReferences;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstancesOfAClusterTest {
    @TempDir Path folder;
    private TestServer server;

    @BeforeEach
    void open() {
        server = TestServer.first(folder, "m1", "m2");
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void goWhereTheFewestAreThoseBeingMadeIncluded() {
        assertThat(place("a", "").location()).isEqualTo("m1");
        assertThat(place("b", "").location()).isEqualTo("m2");
        assertThat(place("c", "m2").location()).isEqualTo("m2");
        assertThat(place("d", "").location()).isEqualTo("m1");
    }

    @Test
    void rememberTheGroupTheyWereAskedInto() {
        server.database.write(
                Batch.builder()
                        .run("INSERT INTO cluster_groups (id, name) VALUES (5, 'gpu')")
                        .run("INSERT INTO nodes_cluster_groups (node_id, group_id) VALUES (2, 5)")
                        .build());
        var instance = place("a", "@gpu");
        assertThat(instance.location()).isEqualTo("m2");
        assertThat(instance.ownSetting(Instance.CLUSTER_GROUP)).isEqualTo("gpu");
        var users =
                server.database.read(
                        reader -> new InstanceReferences().ofGroups().urls(reader, "gpu"));
        assertThat(users).containsExactly("/1.0/instances/a");
    }

    @Test
    void doNotGoToMembersInMaintenance() {
        server.database.write(
                Batch.builder().run("UPDATE nodes SET state = 2 WHERE name = 'm1'").build());
        assertThat(place("a", "").location()).isEqualTo("m2");
        assertRefused(403, "Cluster member is evacuated", () -> place("b", "m1"));
    }

    @Test
    void getNoRequestThatTheirMemberIsTooOldFor() {
        var instance = place("a", "m2");
        server.database.write(Batch.run("UPDATE nodes SET api_extensions = 7"));
        server.instances.requireRelease(instance, 7);
        assertRefused(
                503,
                "Member \"m2\" must be upgraded first",
                () -> server.instances.requireRelease(instance, 8));
    }

    @Test
    void areInErrorWhereNobodyAnswers() {
        var here = place("a", "m1");
        place("b", "m2");
        server.containers.up.put(here.handle(), PowerState.RUNNING);
        assertThat(server.lists.list("", RecursionDepth.EVERYTHING))
                .extracting(Instance::name, Instance::status, instance -> instance.state() == null)
                .containsExactly(tuple("a", "Running", false), tuple("b", "Error", true));
    }

    @Test
    void arePlacedBesideTheirOriginals() {
        var original = place("a", "m2");
        server.database.decide(
                reader -> new Decision<>(InstanceStatements.whole(original, true), original.id()));
        var copy = server.creation.place("default", TestServer.copy("b", "a"), "");
        assertThat(copy.instance().location()).isEqualTo("m2");
        assertThat(copy.destination()).isEmpty();
        var far = server.creation.place("default", TestServer.copy("c", "a"), "m1");
        assertThat(far.instance().location()).isEqualTo("m2");
        assertThat(far.destination()).isEqualTo("m1");
        server.database.write(
                Batch.builder().run("UPDATE nodes SET state = 2 WHERE name = 'm2'").build());
        assertRefused(
                403,
                "The cluster member that has the files of the copy or import is evacuated: restore it first",
                () -> server.creation.place("default", TestServer.copy("d", "a"), "m1"));
    }

    /// Whoever deletes one at the same moment has to look again.
    @Test
    void moveOnlyWhereTheirVolumesAreAndClaimThem() {
        server.database.write(
                Batch.builder()
                        .run(
                                """
                                INSERT INTO storage_volumes
                                    (storage_pool_id, node_id, project_id, name, creation_date)
                                VALUES (1, 1, 1, 'v', '2026-12-21T00:00:00Z')\
                                """)
                        .build());
        var devices = new HashMap<>(TestServer.ROOT);
        devices.put("v", Map.of("type", "disk", "pool", "local", "source", "v", "path", "/v"));
        var instance =
                server.creation
                        .place("default", TestServer.wanted("a", Map.of(), devices), "m1")
                        .instance();
        assertRefused(
                400,
                "The target does not have all storage volumes of the instance any more",
                () -> claimVolumes(instance, 2));
        var before = revision();
        claimVolumes(instance, 1);
        assertThat(revision()).isEqualTo(before + 1);
    }

    private void claimVolumes(StoredInstance instance, long member) {
        server.database.change(reader -> DeviceChecks.claimVolumesOn(reader, instance, member));
    }

    private long revision() {
        return server.database
                .read(reader ->
                        reader.select("SELECT revision FROM storage_volumes")
                                .list(row -> row.number("revision")))
                .getFirst();
    }

    private StoredInstance place(String name, String target) {
        return server.creation
                .place("default", TestServer.wanted(name, Map.of()), target)
                .instance();
    }
}
