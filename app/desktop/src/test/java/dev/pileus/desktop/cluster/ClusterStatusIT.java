package dev.pileus.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.ClusterEntry;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.Reachability.Probe;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.state.HiddenOutages;
import dev.pileus.model.forecast.status.MemberStanding;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
class ClusterStatusIT {
    @TempDir private static Path settings;

    private final SampleConsole console = SampleConsole.usual(settings);

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void keepsNothingOfAClusterThatWasLeft() {
        var shown = new ShownCluster();
        var connection = new Lifetime();
        var left = SampleCluster.image();
        shown.show(left, connection);
        assertThat(FxThread.ask(() -> shown.image().get())).isSameAs(left);

        var seenByTheNext =
                FxThread.ask(() -> {
                    shown.show(left, connection);
                    connection.close();
                    shown.clear();
                    return shown.image().get();
                });
        shown.show(left, connection);

        assertThat(seenByTheNext.isRead()).isFalse();
        assertThat(FxThread.ask(() -> shown.image().get()).isRead()).isFalse();
    }

    @Test
    void saysWhatTheClusterSurvivesAndLeavesItsCertificateToHealth() {
        assertThat(console.says("Quorum 3 of 3 · survives 1 failure")).isTrue();
        assertThat(console.says("Certificate 87 days")).isFalse();
        assertThat(console.says("Incus 6.0.4 · 6 members")).isTrue();
    }

    @Test
    void tellsOnceThatNobodyAnswersAndTakesItBack() {
        var trouble =
                new Trouble.Unreachable(
                        Trouble.Unreachable.Cause.NOTHING_LISTENS, "Connection refused");
        var lost = new Link.Interrupted(trouble, SampleCluster.SILENT_SINCE);

        console.show(SampleCluster.interrupted(lost));
        console.show(SampleCluster.interrupted(lost));
        console.photograph("interrupted");

        assertThat(FxThread.ask(() -> console.shell().notices().size())).isEqualTo(1);
        assertThat(console.says("Since at least 15:41 the cluster cannot be read")).isTrue();
        assertThat(console.says("Nothing listens at prod-east.")).isTrue();
        assertThat(console.says("Connection refused")).isFalse();
        assertThat(
                        FxThread.ask(() ->
                                console.shell().clusters().open().get().map(ClusterEntry::tone)))
                .isEqualTo(Optional.of(Tone.DANGER));

        console.show(SampleCluster.image());

        assertThat(FxThread.ask(() -> console.shell().notices().size())).isZero();
    }

    @Test
    void countsTheSameVotersInTheNoticeAsInTheTopBar() {
        console.show(withOneVoterLeft(Reachability.failing(SampleCluster.SILENT_SINCE)));
        assertThat(console.says("no quorum: 0 of 3 voters answer")).isTrue();

        console.show(withOneVoterLeft(Reachability.answers(Probe.DIRECT)));

        assertThat(console.says("Quorum lost · 1 of 3")).isTrue();
        assertThat(console.says("no quorum: 1 of 3 voters answer")).isTrue();
        assertThat(console.node("#clusterDot").getStyleClass()).contains(Tone.DANGER.styleClass());
        assertThat(FxThread.ask(() -> console.shell().notices().size())).isEqualTo(1);
    }

    @Test
    void countsNoVotersBeforeTheyAreProbed() {
        var link =
                new Link.Interrupted(new Trouble.NoLeader("no leader"), SampleCluster.SILENT_SINCE);

        console.show(
                HiddenOutages.withMembers(
                        SampleCluster.interrupted(link),
                        member -> member.with(Reachability.UNPROBED)));

        assertThat(console.says("◆ No leader")).isTrue();
        assertThat(console.says("0 of 3")).isFalse();
    }

    private static ClusterImage withOneVoterLeft(Reachability survivor) {
        var silent = Reachability.silent(Probe.REQUEST, Optional.empty());
        return HiddenOutages.withMembers(
                SampleCluster.image(),
                member -> member.with(member.name().equals("node1") ? survivor : silent));
    }

    @Test
    void namesALeaderWithoutHeartbeatsInsteadOfALostQuorum() {
        console.show(SampleCluster.withoutHeartbeats());
        console.photograph("no-heartbeats");

        assertThat(console.says("records no heartbeats")).isTrue();
        assertThat(console.says("Quorum lost")).isFalse();
        assertThat(console.says("has no quorum")).isFalse();
        var image = SampleCluster.withoutHeartbeats();
        var leader = image.leader().orElseThrow().name();
        assertThat(console.says("No heartbeat recorded")).isTrue();
        assertThat(MemberStanding.missing(image))
                .hasSize(image.members().size() - 1)
                .doesNotContain(leader);
    }

    @Test
    void keepsTheRequestOfASilentClusterForTheDetails() {
        var trouble = new Trouble.NoAnswer("no answer in time · GET /1.0/cluster/members");

        console.show(
                SampleCluster.interrupted(
                        new Link.Interrupted(trouble, SampleCluster.SILENT_SINCE)));
        console.photograph("interrupted-silent");

        assertThat(console.says("does not answer. The database may have lost its quorum."))
                .isTrue();
        assertThat(console.says("GET /1.0")).isFalse();

        console.robot().clickOn("Details");
        Desktop.settle();

        assertThat(console.says(trouble.words())).isTrue();
        assertThat(FxThread.ask(() -> console.shell().notices().size())).isEqualTo(1);
    }

    @Test
    void saysInTimeThatTheCertificateExpires() {
        var later = InstantSource.fixed(Instant.parse("2027-01-20T12:00:00Z"));
        var shell = console.shell();
        Desktop.act(
                () -> new ClusterStatus(shell, later).follow(console.cluster(), new Lifetime()));

        assertThat(console.says("The cluster certificate expires on")).isTrue();
    }
}
