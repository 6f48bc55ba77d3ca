package dev.pileus.domain.members;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.Schema;
import dev.pileus.domain.members.roles.DatabaseRole;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MembersServiceTest {
    @TempDir Path folder;
    private TestCluster cluster;
    private MembersService members;

    @BeforeEach
    void open() {
        cluster = TestCluster.of(folder, 4);
        members = cluster.members();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void showsMembersInTheOrderTheyCame() {
        assertThat(members.list())
                .extracting(ClusterMember::serverName)
                .containsExactly("m1", "m2", "m3", "m4");
        assertThat(members.get("m1"))
                .isEqualTo(
                        new ClusterMember(
                                "m1",
                                "https://10.0.0.1:8443",
                                true,
                                "Online",
                                "Fully operational",
                                "x86_64",
                                List.of("database-leader", "database"),
                                "default",
                                "",
                                Map.of(),
                                List.of("default")));
        assertThat(members.get("m4").database()).isFalse();
        assertThat(members.get("m4").roles()).isEmpty();
        cluster.role(4, DatabaseRole.STANDBY);
        assertThat(members.get("m4").roles()).containsExactly("database-standby");
    }

    @Test
    void aServerOnItsOwnHasNoMembersToShow() throws Exception {
        try (var alone = TestCluster.standalone(Files.createTempDirectory(folder, "alone"))) {
            assertRefused(400, "Server is not clustered", () -> alone.members().list());
            assertRefused(400, "Server is not clustered", () -> alone.members().get("none"));
            assertThat(alone.members().members()).extracting(Member::name).containsExactly("none");
        }
    }

    @Test
    void aChangeIsMadeAgainWhenSomebodyElseWasFaster() {
        var other = new AtomicBoolean();
        members.update(
                "m1",
                present -> {
                    if (!other.getAndSet(true)) {
                        members.update("m1", seen -> with(seen, "user.b"));
                    }
                    return with(present, "user.a");
                });

        assertThat(members.get("m1").config()).containsOnlyKeys("user.a", "user.b");
    }

    @Test
    void aReplacementAlsoReplacesGroupsThatChangedMeanwhile() {
        cluster.database.write(
                Batch.run("INSERT INTO cluster_groups (name, description) VALUES ('web', '')"));
        var wanted = members.get("m1").writable();

        for (var groups : List.of(List.of("web"), List.of("default", "web"))) {
            var other = new AtomicBoolean();
            members.update(
                    "m1",
                    _ -> {
                        if (!other.getAndSet(true)) {
                            update("m1", member -> member.withGroups(groups));
                        }
                        return wanted;
                    });

            assertThat(members.get("m1").groups()).containsExactly("default");
        }
    }

    private static MemberUpdate with(ClusterMember member, String key) {
        var config = new TreeMap<>(member.config());
        config.put(key, "1");
        return new MemberUpdate(
                member.roles(),
                member.failureDomain(),
                member.description(),
                config,
                member.groups());
    }

    @Test
    void unknownMembersAreNotFound() {
        assertRefused(404, "Cluster member not found", () -> members.get("nope"));
        assertRefused(404, "Cluster member not found", () -> members.rename("nope", "m9"));
        assertRefused(404, "Cluster member not found", () -> update("nope", member -> member));
    }

    @Test
    void silentMembersAreOffline() {
        cluster.clock.turnSeconds(60);
        cluster.liveness.told(Map.of(2L, Duration.ofSeconds(131)));
        cluster.clock.turnSeconds(20);
        assertThat(members.get("m1").status()).isEqualTo("Online");
        assertThat(members.get("m2").status()).isEqualTo("Offline");
        assertThat(members.get("m2").message())
                .isEqualTo("No heartbeat for 2m31s (2026-11-20 15:56:05 +0000)");
        cluster.clock.turnSeconds(1);
        assertThat(members.list()).extracting(ClusterMember::status).containsOnly("Offline");
    }

    @Test
    void maintenanceWinsOverSilence() {
        var maintenance = new MaintenanceService(cluster.database);
        maintenance.beginEvacuation("m2");
        assertThat(members.get("m2").status()).isEqualTo("Evacuating");
        maintenance.evacuated("m2");
        cluster.clock.turnSeconds(100);
        assertThat(members.get("m2").status()).isEqualTo("Evacuated");
        assertThat(members.get("m2").message()).isEqualTo("Unavailable due to maintenance");
        assertRefused(
                400,
                "Cluster member is already evacuated",
                () -> maintenance.beginEvacuation("m2"));
        maintenance.beginRestore("m2", false);
        assertThat(members.get("m2").status()).isEqualTo("Restoring");
        maintenance.available("m2");
        assertRefused(
                400,
                "Cluster member is already restored",
                () -> maintenance.beginRestore("m2", false));
    }

    @Test
    void settlesInterruptedWorkOnlyOfTheNamedMember() {
        var maintenance = new MaintenanceService(cluster.database);
        maintenance.beginEvacuation("m2");

        maintenance.settle("none"); // the name of a server until it forms a cluster
        assertThat(members.get("m2").status()).isEqualTo("Evacuating");
        maintenance.settle("m2");
        assertThat(members.get("m2").status()).isEqualTo("Online");
    }

    @Test
    void aNewerMemberIsBlockedAndNamesThoseThatItWaitsFor() {
        announce(Schema.version(), 1, 2, 3, 4);
        cluster.database.write(
                MembersRepository.phase(members.member("m2"), MemberPhase.EVACUATED));

        announce(Schema.version() + 1, 3, 4);
        assertThat(members.get("m3").status()).isEqualTo("Blocked");
        assertThat(members.get("m3").message()).isEqualTo("Waiting for m1, m2 to be upgraded");
        assertThat(members.isServing(members.member("m3"))).isFalse();
        assertThat(members.get("m1").status()).isEqualTo("Online");
        assertThat(members.get("m1").message()).isEqualTo("Needs updating to newer version");
        assertThat(members.isServing(members.member("m1"))).isTrue();

        announce(Schema.version() + 1, 1);
        assertThat(members.get("m1").message()).isEqualTo("Waiting for m2 to be upgraded");
        assertThat(cluster.database.read(UpgradeProgress::read).othersAreAhead(1)).isFalse();

        announce(Schema.version() + 1, 2);
        assertThat(members.get("m1").message())
                .isEqualTo("Waiting for the database to be migrated");
        assertThat(cluster.database.read(UpgradeProgress::read).othersAreAhead(1)).isTrue();
    }

    @Test
    void moreApiExtensionsBlockNobody() {
        announce(Schema.version(), 1, 2, 4);
        members.announce(3, new MemberVersion(Schema.version(), 101), Architecture.X86_64);

        assertThat(members.get("m1").message()).isEqualTo("Fully operational");
        assertThat(members.get("m3").message()).isEqualTo("Fully operational");
    }

    private void announce(int schema, long... ids) {
        for (var id : ids) {
            members.announce(id, new MemberVersion(schema, 100), Architecture.X86_64);
        }
    }

    @Test
    void aMemberOlderThanTheDatabaseIsBlocked() {
        members.announce(3, new MemberVersion(Schema.version(), 100), Architecture.AARCH64);
        assertThat(members.get("m3").status()).isEqualTo("Online");
        assertThat(members.get("m3").architecture()).isEqualTo("aarch64");
        assertThat(members.get("m1").status()).isEqualTo("Blocked");
        assertThat(members.get("m1").message()).isEqualTo("Needs updating to newer version");
    }

    @Test
    void replacesEverythingThatCanBeWritten() {
        update(
                "m2",
                member ->
                        new MemberUpdate(
                                List.of("database", "database-leader", "event-hub"),
                                "rack1",
                                "left of the door",
                                Map.of("scheduler.instance", "manual", "user.a", "b", "user.c", ""),
                                List.of("default")));
        var changed = members.get("m2");
        assertThat(changed.roles()).containsExactly("database", "event-hub");
        assertThat(changed.failureDomain()).isEqualTo("rack1");
        assertThat(changed.description()).isEqualTo("left of the door");
        assertThat(changed.config())
                .isEqualTo(Map.of("scheduler.instance", "manual", "user.a", "b"));
        update(
                "m2",
                member ->
                        new MemberUpdate(
                                List.of("database"), "default", "", Map.of(), List.of("default")));
        assertThat(members.get("m2").writable())
                .isEqualTo(
                        new MemberUpdate(
                                List.of("database"), "default", "", Map.of(), List.of("default")));
    }

    @Test
    void emptyValuesUnsetKeys() {
        describe("m2");
        assertThat(members.get("m2").config()).isEqualTo(Map.of("user.a", "1"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "event-hub | default | user.a | default | 400 | The \"database\" role cannot be dropped at this time",
                "database,nope | default | user.a | default | 400 | Update roles: Invalid cluster role \"nope\"",
                "database | '' | user.a | default | 400 | Update failure domain: Failure domain name can't be empty",
                "database | default | user.a | '' | 400 | Cluster members need to belong to at least one group",
                "database | default | user.a | nope | 404 | Update cluster groups: Failed to add member to cluster group: Failed to get cluster group ID: Cluster_group not found",
                "database | default | bad | default | 400 | Invalid cluster configuration key \"bad\"",
                "database | default | scheduler.instance | default | 400 | Invalid cluster configuration key \"scheduler.instance\" value",
            })
    void refusesWhatMakesNoSenseAndChangesNothing(
            String roles, String domain, String key, String group, int status, String text) {
        var before = members.get("m2");
        assertRefused(
                status,
                text,
                () ->
                        update(
                                "m2",
                                member ->
                                        new MemberUpdate(
                                                List.of(roles.split(",", -1)),
                                                domain,
                                                "changed",
                                                Map.of(key, "x"),
                                                group.isEmpty() ? List.of() : List.of(group))));
        assertThat(members.get("m2")).isEqualTo(before);
    }

    @Test
    void theVoterRoleIsNotForAdminsToGive() {
        assertRefused(
                400,
                "The \"database\" role cannot be added at this time",
                () ->
                        update(
                                "m4",
                                member ->
                                        new MemberUpdate(
                                                List.of("database"),
                                                "default",
                                                "",
                                                Map.of(),
                                                member.groups())));
    }

    @Test
    void anUpdateCanBeRefusedByWhatItFinds() {
        assertRefused(
                412,
                "changed",
                () ->
                        members.update(
                                "m2",
                                found -> {
                                    throw new ApiException(412, "changed");
                                }));
    }

    @Test
    void keepsEverythingWhenRenamed() {
        describe("m3");
        var before = members.get("m3");
        members.rename("m3", "archive");
        var after = members.get("archive");
        assertThat(after.writable()).isEqualTo(before.writable());
        assertThat(after.url()).isEqualTo(before.url());
        assertRefused(404, "Cluster member not found", () -> members.get("m3"));
        assertRefused(409, "Conflict", () -> members.rename("archive", "m1"));
        members.rename("archive", "archive");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "a/b", "@x", "none", ".", "..", "a\tb", "a\u00a0b"})
    void refusesNamesThatCannotBeAddressed(String name) {
        assertRefused(
                400,
                "Invalid cluster member name: \"" + name + "\"",
                () -> members.rename("m2", name));
    }

    @Test
    void keepsTheNameAndPlaceOfAMemberWithCephUnlessForced() {
        var removal = new RemovalService(cluster.database, List.of());
        var marker = Map.of("user.pileus.ceph", "1 10.0.0.4 9445 abc");
        update("m4", old -> new MemberUpdate(old.roles(), "rack1", "", marker, old.groups()));

        assertRefused(
                400,
                "Member \"m4\" cannot be renamed: its Ceph daemons are found by its name",
                () -> members.rename("m4", "archive"));
        assertThatThrownBy(() -> removal.check("m4", false))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("cloud remove m4");
        removal.remove("m4", true);
        assertThat(members.list()).hasSize(3);
    }

    @Test
    void removedMembersLeaveNothingAndTheirIdsAreNotUsedAgain() {
        var removal = new RemovalService(cluster.database, List.of());
        describe("m4");
        removal.remove("m4", false);
        assertThat(members.list()).hasSize(3);
        cluster.add("m4", "10.0.0.4:8443");
        assertThat(members.member("m4").id()).isEqualTo(5);
        assertThat(members.get("m4").config()).isEmpty();
    }

    /// Nothing is placed on a member while it leaves.
    @Test
    void leavingMembersAreClosed() {
        var removal = new RemovalService(cluster.database, List.of());
        var member = members.member("m4");
        assertThatThrownBy(() ->
                        removal.whileClosed(
                                member,
                                () -> {
                                    removal.endAbandoned();
                                    assertThat(phaseOfM4()).isEqualTo(MemberPhase.EVACUATED);
                                    throw new IllegalStateException("It does not answer");
                                }))
                .hasMessage("It does not answer");
        assertThat(phaseOfM4()).isEqualTo(MemberPhase.CREATED);
        removal.whileClosed(member, () -> removal.remove("m4", false));
        assertThat(members.list()).hasSize(3);
    }

    @Test
    void aMemberIsOpenAgainWhenTheLeaderThatRemovedItIsGone() {
        var removal = new RemovalService(cluster.database, List.of());
        var nextLeader = new RemovalService(cluster.database, List.of());
        removal.whileClosed(
                members.member("m4"),
                () -> {
                    nextLeader.endAbandoned();
                    assertThat(phaseOfM4()).isEqualTo(MemberPhase.CREATED);
                });
    }

    /// It has left by then, and only the cluster has not heard of it.
    @Test
    void aMemberThatWasToldToLeaveIsRemovedByTheNextLeader() {
        var removal = new RemovalService(cluster.database, List.of());
        var nextLeader = new RemovalService(cluster.database, List.of());
        var member = members.member("m4");
        removal.whileClosed(
                member,
                () -> {
                    removal.beginFarewell(member);
                    nextLeader.endAbandoned();
                });
        assertThat(members.list()).hasSize(3);
    }

    /// It may have left, and only its answer was lost.
    @Test
    void aMemberThatWasToldToLeaveIsNotOpenedAgain() {
        var removal = new RemovalService(cluster.database, List.of());
        var member = members.member("m4");
        assertThatThrownBy(() ->
                        removal.whileClosed(
                                member,
                                () -> {
                                    removal.beginFarewell(member);
                                    throw new IllegalStateException("It does not answer");
                                }))
                .hasMessage("It does not answer");
        assertThat(phaseOfM4()).isEqualTo(MemberPhase.EVACUATED);
        removal.endAbandoned();
        assertThat(members.list()).hasSize(3);
    }

    /// While the first members have a new version, the tables are still those of the old one.
    @Test
    void membersAreMaintainedDuringAnUpdateOfTheCluster() {
        cluster.database.write(
                Batch.builder()
                        .run("ALTER TABLE nodes DROP COLUMN told_to_leave")
                        .run("ALTER TABLE nodes DROP COLUMN state_before_removal")
                        .build());
        var removal = new RemovalService(cluster.database, List.of());
        removal.endAbandoned();
        new MaintenanceService(cluster.database).beginEvacuation("m4");
        cluster.database.change(reader -> MembersReader.staying(reader, 4));
        assertRefused(
                503,
                "Members can be removed again when all of them are updated",
                () -> removal.whileClosed(members.member("m4"), () -> {}));
    }

    @Test
    void aMemberThatIsBeingRemovedGoesIntoNoMaintenance() {
        var maintenance = new MaintenanceService(cluster.database);
        var removal = new RemovalService(cluster.database, List.of());
        removal.whileClosed(
                members.member("m4"),
                () ->
                        assertRefused(
                                400,
                                "Cluster member is being removed",
                                () -> maintenance.beginRestore("m4", false)));
    }

    private MemberPhase phaseOfM4() {
        return members.member("m4").phase();
    }

    @Test
    void membersThatHoldSomethingAreRemovedByForceOnly() {
        var instances =
                new MemberHooks() {
                    @Override
                    public Optional<String> remains(Reader reader, long member) {
                        return Optional.of("instances: i1, i4");
                    }
                };
        var removal = new RemovalService(cluster.database, List.of(instances));
        assertRefused(
                400,
                "Node still has the following instances: i1, i4",
                () -> removal.check("m2", false));
        removal.remove("m2", true);
        removal.remove("m3", true);
        removal.remove("m4", true);
        assertRefused(
                400, "Member is the only member in the cluster", () -> removal.remove("m1", true));
        assertThat(members.list()).hasSize(1);
    }

    private void update(String name, UnaryOperator<MemberUpdate> change) {
        members.update(name, found -> change.apply(found.writable()));
    }

    private void describe(String name) {
        update(
                name,
                member ->
                        new MemberUpdate(
                                member.roles(),
                                "rack1",
                                "here",
                                Map.of("user.a", "1", "user.b", ""),
                                member.groups()));
    }
}
