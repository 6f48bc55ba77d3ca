package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.client.JoinTokenCalls;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.map.MapDump;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.join.token.JoinRequest;
import dev.pileus.model.join.token.JoinRunner;
import dev.pileus.model.join.token.RemoteJoin;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.testkit.DefaultRun;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A server comes into real clusters and goes again, all by the window.
@ExtendWith(Desktop.class)
class MembershipIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir private Path settings;

    @Test
    @RealIncus
    @Slow
    void comesAndGoesOnIncus(IncusCluster incus) throws Exception {
        comesAndGoes(incus);
    }

    @Test
    @RealLxd
    void comesAndGoesOnLxd(LxdCluster lxd) throws Exception {
        comesAndGoes(lxd);
    }

    @Test
    @RealPileus
    @RealContainers
    @DefaultRun
    void comesAndGoesOnPileus(PileusCluster pileus) throws Exception {
        comesAndGoes(pileus);
    }

    private void comesAndGoes(RealCluster cluster) throws Exception {
        var product = cluster.getClass().getSimpleName();
        var newcomer = cluster.startNewcomer("m4");
        try (var window = new LiveConsole(settings)) {
            window.connect(cluster.socket("m1"), image -> !image.groups().isEmpty());

            window.click("#add-member");
            window.type("#join-name", "m1");
            window.awaitSaid("m1 is a member already.");
            window.type("#join-name", "m9");
            window.type("#join-domain", "rack-b");
            window.click("#join-by-token");
            window.awaitSaid("Its own instances lose their records.");
            window.click("#wizard-next");
            window.click("#wizard-next");
            window.awaitSaid("m9 may join until");
            window.click("#wizard-back");
            window.type("#join-name", "m4");
            window.awaitSaid("configuration as user.pileus.join.m4.");
            window.photograph("join-member-" + product);
            window.click("#wizard-next");
            window.awaitSaid("On other members: ");
            window.photograph("join-settings-" + product);
            window.click("#wizard-next");
            window.awaitSaid("m4 may join until");
            window.awaitImage(
                    "the token and its place",
                    TIMEOUT,
                    _ ->
                            window.map().expected().stream()
                                    .anyMatch(one -> one.lane().equals("rack-b")));
            assertThat(window.map().expected())
                    .extracting(MapDump.Expected::name, MapDump.Expected::lane)
                    .containsExactly(tuple("m4", "rack-b"));
            window.photograph("join-answer-" + product);
            window.click("#wizard-cancel");
            window.photograph("expected-" + product);
            window.click("#do-expected-steps");
            window.click("#join-way-preseed");
            assertThat(window.shows("#join-preseed .button")).isFalse();
            window.type("#join-address", newcomer.hostAndPort());
            assertThat(window.shows("#join-preseed .button")).isTrue();
            window.photograph("join-preseed-" + product);

            assertThat(useToken(window, newcomer, List.of())).isEmpty();
            window.awaitSaid("m4 has joined the cluster.");
            await("m4 is described")
                    .atMost(TIMEOUT)
                    .until(() ->
                            member(cluster, "m4")
                                    .filter(one -> one.failureDomain().equals("rack-b"))
                                    .isPresent());
            window.awaitImage(
                    "m4 stands on the map", TIMEOUT, _ -> window.map().expected().isEmpty());
            window.photograph("joined-" + product);
            window.click("#wizard-cancel");
            assertThat(window.card("m4").lane()).isEqualTo("rack-b");
            // it holds the majority of the votes
            assertThat(window.map().marks())
                    .contains(new MapDump.Mark("failure-domain", "default"));

            cluster.client("storage", "volume", "create", "default", "data", "--target", "m4");
            if (!(cluster instanceof LxdCluster)) {
                cluster.launch("w1", "m4");
                window.awaitImage("w1", TIMEOUT, image -> !image.instancesOn("m4").isEmpty());
            }
            window.dismissNotices();
            window.clickCard("m4");
            window.click("#do-member-remove");
            window.awaitSaid("Remove m4 from the cluster");
            window.awaitSaid("default/data");
            window.photograph("remove-" + product);
            boolean movesVolumes = cluster.hasExtension("cluster_internal_custom_volume_copy");
            if (!movesVolumes) {
                window.awaitSaid("default/data would stay on m4");
                window.click("#plan-cancel");
                cluster.client("storage", "volume", "delete", "default", "data");
                window.click("#do-member-remove");
            } else {
                // too late for the plan: the server refuses
                cluster.client("storage", "volume", "create", "default", "late", "--target", "m4");
                window.click("#plan-run");
                window.awaitNotice("custom volumes: late");
                window.photograph("removal-refused-" + product);
                window.openDetails();
                window.awaitRetry();
                window.photograph("removal-again-" + product);
                window.click("#plan-run");
                window.awaitSaid("default/late");
                window.dismissNotices();
            }
            window.click("#plan-run");
            await("the outcome").atMost(TIMEOUT).until(() -> !window.notices().isEmpty());
            assertThat(window.notices().getFirst()).startsWith("m4 has left the cluster");
            assertThat(member(cluster, "m4")).isEmpty();
            assertThat(cluster.client("cluster", "list-tokens", "-f", "csv")).isEmpty();
            window.awaitImage("the map without m4", TIMEOUT, image -> image.member("m4").isEmpty());
            assertThat(window.map().expected()).isEmpty();
            if (!(cluster instanceof LxdCluster)) {
                assertThat(cluster.client("list", "-f", "csv", "-c", "nsL"))
                        .matches("w1,RUNNING,m[123]");
                assertThat(cluster.client("config", "show", "w1")).doesNotContain("origin");
                cluster.client("delete", "w1", "--force");
            }
            if (movesVolumes) {
                cluster.client("storage", "volume", "delete", "default", "data");
                cluster.client("storage", "volume", "delete", "default", "late");
            }
            window.photograph("removed-" + product);
        } finally {
            cluster.dismiss("m4");
        }
    }

    /// The cluster trusts a newcomer before its pools are made.
    @Test
    @RealIncus
    void aJoinThatBreaksOffLeavesNothing(IncusCluster cluster) throws Exception {
        var newcomer = cluster.startNewcomer("m5");
        try (var window = new LiveConsole(settings)) {
            window.connect(cluster.socket("m1"), image -> !image.groups().isEmpty());
            window.click("#add-member");
            window.click("#join-by-token");
            window.type("#join-name", "m5");
            window.click("#wizard-next");
            window.type("#join-key-default-source", "/nowhere/at/all");
            window.click("#wizard-next");
            window.awaitSaid("m5 may join until");
            var source =
                    new MemberConfigKey("storage-pool", "default", "source", "/nowhere/at/all", "");
            assertThat(useToken(window, newcomer, List.of(source))).isPresent();
            window.awaitSaid("nothing more came: the new server says why");
            window.photograph("join-failed-" + cluster.getClass().getSimpleName());
            window.click("#wizard-extra");
            awaitNothingOf("m5", window);
            // with all that was typed
            window.awaitClickable("#join-name");
            window.click("#wizard-next");
            window.awaitClickable("#join-key-default-source");
            assertThat(((TextField) window.node("#join-key-default-source")).getText())
                    .isEqualTo("/nowhere/at/all");
        } finally {
            cluster.dismiss("m5");
        }
    }

    @Test
    @RealIncus
    void aServerThatDiesWhileItJoins(IncusCluster cluster) throws Exception {
        var newcomer = cluster.startNewcomer("m6");
        try (var window = new LiveConsole(settings)) {
            window.connect(cluster.socket("m1"), image -> !image.groups().isEmpty());
            window.click("#add-member");
            window.type("#join-name", "m6");
            window.typeNewcomer("unix:" + newcomer.socket(), newcomer);
            window.reviewJoin();
            // it takes the request and never answers
            cluster.pause("m6");
            window.click("#plan-run");
            cluster.killDaemon("m6");
            window.awaitNotice("has failed");
            window.photograph("join-died-" + cluster.getClass().getSimpleName());
            awaitNothingOf("m6", window);

            // The retry asks the server again, and does not run the old plan.
            window.tryTheRestAgain();
            window.awaitSaid("Check the input, and try again.");
            assertThat(window.saidIn(".dialog-card"))
                    .anyMatch(text -> text.startsWith("The new server cannot be opened."));
        } finally {
            cluster.dismiss("m6");
        }
    }

    @Test
    @RealIncus
    void aServerThatTrustsTheConsoleJoinsOnIncus(IncusCluster incus) throws Exception {
        aServerThatTrustsTheConsoleJoins(incus, false);
    }

    @Test
    @RealPileus
    void aServerThatTrustsTheConsoleJoinsOnPileus(PileusCluster pileus) throws Exception {
        aServerThatTrustsTheConsoleJoins(pileus, true);
    }

    /// @param saved whether the server is named by a saved connection, or else by its trust token
    private void aServerThatTrustsTheConsoleJoins(RealCluster cluster, boolean saved)
            throws Exception {
        var newcomer = cluster.startNewcomer("m7");
        try (var window = new LiveConsole(settings)) {
            cluster.clientAt("m7", "config", "set", "core.https_address", newcomer.hostAndPort());
            var added = cluster.clientAt("m7", "config", "trust", "add", "console");
            var token = added.lines().reduce("", (_, line) -> line);
            if (saved) {
                window.connect(token, "newcomer");
            }
            window.connect(cluster.socket("m1"), image -> image.members().size() == 3);
            window.click("#add-member");
            window.type("#join-name", "m7");
            window.type("#join-domain", "rack-c");
            window.typeNewcomer(saved ? "newcomer" : token, newcomer);
            window.reviewJoin();
            window.click("#plan-run");
            window.awaitNotice("m7 has joined the cluster.");
            window.awaitImage(
                    "m7 in its lane",
                    TIMEOUT,
                    image ->
                            image.member("m7").isPresent()
                                    && window.card("m7").lane().equals("rack-c"));
            cluster.client("cluster", "remove", "m7", "--yes");
        } finally {
            cluster.dismiss("m7");
        }
    }

    @Test
    @RealIncus
    void aMemberThatDiesBeforeItIsRemoved(IncusCluster cluster) throws Exception {
        cluster.awaitOnline();
        var last = cluster.members().getLast().name();
        try (var window = new LiveConsole(settings)) {
            window.connect(cluster.socket("m1"), image -> image.member(last).isPresent());
            window.clickCard(last);
            window.click("#do-member-remove");
            window.awaitSaid("Remove %s from the cluster".formatted(last));
            window.click("#plan-cancel");
            window.click("#do-member-remove");
            window.awaitSaid("Remove %s from the cluster".formatted(last));
            cluster.killDaemon(last);
            window.click("#plan-run");
            await("the outcome").atMost(TIMEOUT).until(() -> !window.notices().isEmpty());
            window.photograph("removal-died-" + cluster.getClass().getSimpleName());
            assertThat(member(cluster, last)).isPresent();
        } finally {
            cluster.startDaemon(last);
            cluster.awaitOnline();
        }
    }

    /// Joins with the token that the window has made, as an administrator on the new server would.
    private static Optional<RemoteJoin.Problem> useToken(
            LiveConsole window, PeerMember server, List<MemberConfigKey> keys) {
        window.awaitImage(
                "the token",
                TIMEOUT,
                image -> JoinTokenCalls.among(image.operations()).size() == 1);
        var token = JoinTokenCalls.among(window.image().operations()).getFirst();
        var connection =
                FxThread.ask(window.console()::current).orElseThrow().context().connection();
        return new JoinRunner(PlanRunner.of(connection))
                .join(
                        new JoinRequest(
                                "unix:" + server.socket(),
                                server.hostAndPort(),
                                token,
                                keys,
                                false),
                        window.image(),
                        window.services().connector(),
                        new Consent(true, List.of(), Optional.empty(), false, ""));
    }

    private static void awaitNothingOf(String name, LiveConsole window) {
        window.awaitImage(
                "nothing of " + name + " is left",
                TIMEOUT,
                image ->
                        image.certificates().stream().noneMatch(one -> one.name().equals(name))
                                && ExpectedMember.of(image).isEmpty()
                                && image.member(name).isEmpty());
    }

    private static Optional<ClusterMember> member(RealCluster cluster, String name) {
        return cluster.clusterMembers().stream()
                .filter(member -> member.serverName().equals(name))
                .findFirst();
    }
}
