package dev.pileus.model.repair.database;

import static dev.pileus.model.repair.database.StandInHost.ENGLISH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.repair.RaftMembers;
import dev.pileus.model.repair.RaftMembers.Holder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class AddressChangeTest {
    private static final int UP_TO_START = 5;
    private static final String LIST = Evidence.list("voter voter spare");
    private static final NewAddresses WANTED =
            new NewAddresses(
                    RaftMembers.parse(LIST),
                    Map.of("m1", "[fd00::1]:1", "m2", "[FD00:0::2]:2", "m3", "m3:3"));

    @TempDir private Path folder;
    private List<StandInHost> hosts = List.of();

    /// The spare has the highest number, from a copy that no longer counts.
    @BeforeEach
    void createHosts() {
        hosts =
                List.of(
                        StandInHost.of(folder.resolve("m1"), "m1:8443", 9, LIST),
                        StandInHost.of(folder.resolve("m2"), "m2:8443", 10, LIST),
                        StandInHost.of(folder.resolve("m3"), "m3:8443", 11, LIST));
    }

    @Test
    void newLxdEditsTheNewestCopyAndTheOthersLoadItsArchive() throws IOException {
        run(plan(Product.LXD), UP_TO_START);

        assertAllRunWithTheNewAddresses();
        for (var host : hosts) {
            assertThat(host.read("state/database/global/segment")).isEqualTo("10");
            assertThat(edits(host)).isEqualTo(host.host().equals("m2") ? 1 : 0);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"INCUS", "LXD"})
    void serversThatWriteNoArchiveAreEditedOnEachMember(Product product) throws IOException {
        hosts.forEach(host -> host.write("old", ""));

        run(plan(product), UP_TO_START);

        assertAllRunWithTheNewAddresses();
        for (var host : hosts) {
            assertThat(edits(host)).isOne();
        }
    }

    @Test
    void saysThatAMemberHasNotStarted() {
        hosts.get(2).write("fail-start", "");

        assertThat(said(run(plan(Product.LXD), UP_TO_START)))
                .contains("may still be stopped", "m3: ", "disk is full");
    }

    /// m1 has handed its role to m3 while it stopped, and has not stored that.
    @ParameterizedTest
    @CsvSource({"LXD, new", "LXD, old", "INCUS, old"})
    void takesTheRolesThatTheMembersHadWhenTheyStopped(Product product, String age)
            throws IOException {
        hosts.forEach(host -> host.write(age, ""));
        for (var host : hosts.subList(1, 3)) {
            host.write("state/database/global/members", Evidence.list("spare voter voter"));
        }

        run(plan(product), UP_TO_START);

        assertAllRunWithTheNewAddresses();
        for (var host : hosts) {
            assertThat(RaftMembers.parse(host.read("state/database/global/members")).holders())
                    .map(Holder::role)
                    .containsExactly("spare", "voter", "voter");
        }
        assertThat(hosts.getFirst().read("state/database/global/segment"))
                .isEqualTo(age.equals("new") ? "11" : "9");
    }

    @Test
    void replacesNoCopyWhileAKilledMemberHasUncountedEntries() throws IOException {
        hosts.get(0).write("state/database/global/open-1", "\1\0\0\0\0\0\0\0entries");
        hosts.get(1).write("state/database/global/open-1", "\0".repeat(64));

        assertThat(said(run(plan(Product.LXD), UP_TO_START)))
                .contains("This attempt changed no address", "m1: its daemon did not end in order")
                .doesNotContain("m2: ");
        for (var host : hosts) {
            assertThat(edits(host)).isZero();
        }
    }

    @Test
    void aSecondAttemptSendsTheSameArchiveToTheMemberThatLacksIt() throws IOException {
        var obstacle = folder.resolve("m3/state/recovery-for-copy.new");
        Files.createDirectory(obstacle);
        var plan = plan(Product.LXD);
        var first = run(plan, UP_TO_START);
        assertThat(said(first)).contains("m1, m2, m3 are stopped", "Do not start them", "m3: ");
        assertThat(hosts).noneMatch(host -> host.has("running"));
        Files.delete(obstacle);

        StandInHost.run(plan, UP_TO_START, first.states(), folder);

        assertAllRunWithTheNewAddresses();
        assertThat(edits(hosts.get(1))).isOne();
    }

    @ParameterizedTest
    @CsvSource({"2, This attempt changed no address", "3, Do not start them", "4, sh tool start"})
    void saysThatTheDaemonsAreStoppedWhenCancelled(int steps, String advice) {
        assertThat(said(run(plan(Product.LXD), steps))).contains("m1, m2, m3", "stopped", advice);
    }

    @Test
    void stopsNothingIfAnAddressLeadsToAnotherMember() {
        hosts.get(1).write("state/database/local.db", StandInHost.row("m1:8443"));

        assertThat(said(run(plan(Product.LXD), UP_TO_START)))
                .contains("m2: its new address leads to the database of another member");
        assertThat(hosts).allMatch(host -> host.has("running"));
    }

    @Test
    void stopsNothingIfAnEarlierEditIsPending() {
        hosts.get(2).write("state/database/patch.global.sql", "");

        assertThat(said(run(plan(Product.LXD), UP_TO_START))).contains("m3: database/patch");
        assertThat(hosts).allMatch(host -> host.has("running"));
    }

    @ParameterizedTest
    @EnumSource(names = {"INCUS", "LXD", "PILEUS"})
    void theCommandsByHandAreThoseOfThePlan(Product product) {
        var plan = plan(product);
        var manual = new ManualCommands(plan.commands(), "copy").addressChange(WANTED);
        var typed = manual.steps().stream().flatMap(step -> step.commands().stream()).toList();

        assertThat(plan.sheet(ENGLISH).commands()).containsSubsequence(typed);
        assertThat(typed.toString().contains("lxd_recovery_db")).isEqualTo(product == Product.LXD);
        assertThat(manual.cautions()).hasSameSizeAs(plan.cautions());
        assertThat(plan.cautions().isEmpty()).isEqualTo(product == Product.PILEUS);
    }

    @ParameterizedTest
    @CsvSource({
        "m1:8443, Change at least one",
        "M1:8443, Change at least one",
        "m2:8443, Two members",
        "m1, needs a host and a port",
        "fd00::1:8443, needs a host and a port",
        "m1:65536, needs a host and a port",
        "'', needs a host and a port"
    })
    void refusesUnusableAddresses(String typed, String problem) {
        var wanted = new NewAddresses(WANTED.raft(), Map.of("m1", typed));
        var plan =
                new AddressChange(
                        wanted, _ -> hosts.getFirst(), StandInHost.commands(Product.LXD), "copy");

        assertThat(plan.obstacles().getFirst().headline().in(ENGLISH)).contains(problem);
    }

    private void assertAllRunWithTheNewAddresses() throws IOException {
        for (var host : hosts) {
            assertThat(host.has("running")).as(host.host()).isTrue();
            assertThat(host.has("state/copy")).isTrue();
            assertThat(RaftMembers.parse(host.read("state/database/global/members")).holders())
                    .map(Holder::address)
                    .containsExactly("[fd00::1]:1", "[fd00::2]:2", "m3:3");
        }
    }

    @Test
    void warnsOfAMicroCloudUnlessTheClusterIsKnownToBeNone() {
        var scene = Scene.of(Software.LXD_6_9, "m1", "m2", "m3");

        assertThat(effects(Product.LXD, scene.image())).doesNotContain("MicroCloud");
        assertThat(effects(Product.INCUS, ClusterImage.nothing())).doesNotContain("MicroCloud");
        assertThat(effects(Product.LXD, ClusterImage.nothing()))
                .contains("If this cluster is a MicroCloud");
        assertThat(effects(Product.LXD, scene.config("user.microcloud", "2.1.1").image()))
                .contains("This cluster is a MicroCloud", "keep the old addresses");
    }

    private String effects(Product product, ClusterImage image) {
        return String.join("\n", Briefings.effects(plan(product), image));
    }

    private static long edits(StandInHost host) throws IOException {
        return host.read("calls").lines().filter("cluster edit"::equals).count();
    }

    private AddressChange plan(Product product) {
        return new AddressChange(
                WANTED,
                address -> hosts.get(address.port() - 1),
                StandInHost.commands(product),
                "copy");
    }

    private Outcome run(AddressChange plan, int steps) {
        return StandInHost.run(plan, steps, Map.of(), folder);
    }

    private static String said(Outcome outcome) {
        return outcome.summary().in(ENGLISH);
    }
}
