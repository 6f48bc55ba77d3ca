package dev.pileus.model.join;

import static dev.pileus.model.change.LiveRequests.said;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.client.JoinTokenCalls;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.join.token.JoinInvitation;
import dev.pileus.model.join.token.JoinRequest;
import dev.pileus.model.join.token.JoinRunner;
import dev.pileus.model.join.token.JoinStep;
import dev.pileus.model.join.token.RemoteJoin;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.members.tokens.RevokeTokenRequest;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Joins and removals that fail on LXD and on our engine. The window's `MembershipIT` and
/// `TokensIT` show them on Incus.
class MembershipFailuresIT {
    abstract static class Contract {
        final RealCluster cluster;
        final LiveRequests console;
        private final JoinRunner joins;

        @TempDir private Path settings;

        Contract(RealCluster cluster) throws InterruptedException {
            this.cluster = cluster;
            console = new LiveRequests(Peers.overSocket(cluster, "m1"));
            joins = new JoinRunner(new PlanRunner(console.client, () -> ConnectionMark.NONE));
            console.awaitImage(image ->
                    !image.groups().isEmpty() && !image.cluster().memberConfig().isEmpty());
        }

        @AfterEach
        void close() {
            console.close();
        }

        /// The cluster trusts a newcomer before its pools are made.
        @Test
        void aJoinThatBreaksOffLeavesNothing() throws IOException {
            var newcomer = cluster.startNewcomer("m5");
            try {
                var invitation = invite("m5");

                assertThat(join(newcomer, invitation, "/nowhere/at/all"))
                        .contains(RemoteJoin.Problem.Kind.FAILED);

                console.awaitImage(image ->
                        JoinStep.reached(image, invitation.placement())
                                .equals(Set.of(JoinStep.INVITED, JoinStep.TRUSTED)));
                revokeAndAwaitNothingOf("m5");
            } finally {
                cluster.dismiss("m5");
            }
        }

        @Test
        void aServerThatDiesWhileItJoinsLeavesNothing() {
            var newcomer = cluster.startNewcomer("m6");
            try {
                var invitation = invite("m6");
                cluster.pause("m6");
                var problem = new FutureTask<>(() -> join(newcomer, invitation, ""));
                Thread.startVirtualThread(problem);
                await("a request without an answer")
                        .during(Duration.ofSeconds(1))
                        .atMost(LiveRequests.TIMEOUT)
                        .until(() -> !problem.isDone());
                cluster.killDaemon("m6");

                assertThat(problem)
                        .succeedsWithin(LiveRequests.TIMEOUT)
                        .isEqualTo(Optional.of(RemoteJoin.Problem.Kind.FAILED));
                revokeAndAwaitNothingOf("m6");
            } finally {
                cluster.dismiss("m6");
            }
        }

        @Test
        void aMemberThatDiesBeforeItIsRemovedStays() {
            var last = cluster.members().getLast().name();
            var volumes = Map.of("default", console.client.volumes().listAll("default"));
            var plan =
                    Planner.plan(
                            new MemberRequest.Remove(last),
                            PlanFacts.of(console.image(), "local")
                                    .with(new VolumeListing.All(), Optional.of(volumes)));
            assertThat(plan.obstacles()).isEmpty();
            cluster.killDaemon(last);

            assertThat(console.attempt(plan).isDone()).isFalse();

            assertThat(cluster.clusterMembers()).map(ClusterMember::serverName).contains(last);
            cluster.startDaemon(last);
            cluster.awaitOnline();
        }

        JoinInvitation invite(String name) {
            var wanted = new JoinInvitation.Request(name, "default", List.of("default"), List.of());
            return joins.invite(wanted, console.image(), Consent.NONE);
        }

        /// Joins a server through its socket, and returns the kind of the problem, if any.
        ///
        /// @param source the server's source of the pool `default`; empty for the usual one
        private Optional<RemoteJoin.Problem.Kind> join(
                PeerMember newcomer, JoinInvitation invitation, String source) throws IOException {
            var time = InstantSource.system();
            var identity =
                    new OwnIdentity(
                            settings, new ClientCertificates(time, new SecureRandom()), "test");
            var connector =
                    new Connector(
                            ConnectionBook.in(settings),
                            () -> new FoundRemotes(List.of(), List.of()),
                            identity,
                            time);
            var config =
                    console.image().cluster().memberConfig().stream()
                            .map(key -> withSource(key, source))
                            .toList();
            var wanted =
                    new JoinRequest(
                            "unix:" + newcomer.socket(),
                            newcomer.hostAndPort(),
                            invitation.token(),
                            config,
                            false);
            return joins.join(wanted, console.image(), connector, Consent.NONE)
                    .map(RemoteJoin.Problem::kind);
        }

        private static MemberConfigKey withSource(MemberConfigKey key, String source) {
            var value = key.name().equals("default") && key.key().equals("source") ? source : "";
            return new MemberConfigKey(
                    key.entity(), key.name(), key.key(), value, key.description());
        }

        void revokeAndAwaitNothingOf(String name) {
            console.awaitImage(image -> !ExpectedMember.of(image).isEmpty());
            var revoked = console.run(new RevokeTokenRequest(name));
            assertThat(said(revoked.remarks())).contains("The token for " + name + " is revoked.");
            console.awaitImage(image ->
                    image.certificates().stream().noneMatch(trusted -> trusted.name().equals(name))
                            && JoinTokenCalls.among(image.operations()).isEmpty()
                            && ExpectedMember.of(image).isEmpty()
                            && image.member(name).isEmpty());
        }
    }

    @Nested
    @RealLxd
    class OnLxd extends Contract {
        OnLxd(LxdCluster cluster) throws InterruptedException {
            super(cluster);
        }
    }

    @Nested
    @RealPileus
    class OnPileus extends Contract {
        OnPileus(PileusCluster cluster) throws InterruptedException {
            super(cluster);
        }

        @Test
        void anExpiredTokenIsIssuedAgain() {
            cluster.client("config", "set", "cluster.join_token_expiry=3S");
            var expired = invite("m7").token();
            console.awaitImage(image -> expired.expiresAt().isBefore(image.takenAt()));
            cluster.client("config", "unset", "cluster.join_token_expiry");

            var next = invite("m7").token();

            var listed =
                    console.awaitImage(image ->
                            JoinTokenCalls.among(image.operations()).stream()
                                    .anyMatch(token -> token.expiresAt().equals(next.expiresAt())));
            assertThat(next.expiresAt()).isAfter(listed.takenAt());
            revokeAndAwaitNothingOf("m7");
        }
    }
}
