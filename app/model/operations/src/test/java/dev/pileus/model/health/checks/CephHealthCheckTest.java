package dev.pileus.model.health.checks;

import static dev.pileus.model.health.HealthScene.NOW;
import static dev.pileus.model.health.HealthScene.said;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.cloud.CephStatus;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.forecast.FakeCeph;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.FindingGroup;
import dev.pileus.model.health.HealthScene;
import dev.pileus.model.health.mutes.MuteBook;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.health.watch.HealthState;
import dev.pileus.model.health.watch.HealthWatch;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CephHealthCheckTest {
    private static final CheckCode CODE = CheckCode.CEPH_HEALTH;

    private final FakeCeph ceph = new FakeCeph("m1", "m2", "m3");
    private final HealthScene cluster = HealthScene.ofThree().with(ceph::mark);

    @BeforeEach
    void askCeph() {
        cluster.ceph = image -> CephSurvey.take(ceph, image, InstantSource.fixed(NOW));
    }

    @Test
    void appliesOnlyToACephOfPileus() {
        assertThat(HealthScene.ofThree().outcome(CODE)).isEqualTo("does not apply");
        assertThat(cluster.outcome(CODE)).isEqualTo("passed");
    }

    @Test
    void doesNotPassWithoutARecentAnswer() {
        ceph.answers = false;
        assertThat(cluster.outcome(CODE)).isEqualTo("unchecked");

        cluster.ceph = _ -> new CephSurvey.Unasked();
        assertThat(cluster.outcome(CODE)).isEqualTo("unchecked");

        cluster.ceph = _ -> new CephSurvey.Answered(ceph.status(), NOW.minusSeconds(600));
        assertThat(cluster.outcome(CODE)).isEqualTo("unchecked");
    }

    @Test
    void repeatsTheWordsOfCeph() {
        ceph.checks.add(new CephStatus.Check("MON_DISK_LOW", false, "mon m1 is low on space"));
        ceph.checks.add(new CephStatus.Check("OSD_FULL", true, "1 full osd(s)"));

        assertThat(cluster.outcome(CODE)).isEqualTo("error OSD_FULL, warning MON_DISK_LOW");
        assertThat(said(cluster.finding(CODE).evidence())).contains("1 full osd(s)");
    }

    @Test
    void isAskedByTheWatchOfAWindow(@TempDir Path folder) throws Exception {
        ceph.noout.add("m2");
        var found = new CopyOnWriteArrayList<Finding>();
        try (var server = Script.start();
                var client = server.client();
                var _ =
                        HealthWatch.start(
                                client,
                                cluster.ceph,
                                cluster.image(),
                                new MuteBook(folder.resolve("mutes.json")),
                                InstantSource.fixed(NOW),
                                state -> {
                                    if (state instanceof HealthState.Checked checked) {
                                        found.addAll(checked.report().findings());
                                    }
                                })) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> found.stream().anyMatch(one -> one.subject().equals("noout@m2")));
        }
    }

    @Test
    void foldsNoneOfItsComplaintsAway() {
        List.of("A", "B", "C", "D")
                .forEach(code -> ceph.checks.add(new CephStatus.Check(code, false, "words")));

        assertThat(FindingGroup.of(cluster.report().findings())).hasSize(4);
    }

    @Test
    void warnsOfNooutOutsideOfMaintenance() {
        ceph.noout.add("m2");
        assertThat(cluster.outcome(CODE)).isEqualTo("warning noout@m2");

        cluster.scene.status("Evacuated", "m2");
        assertThat(cluster.outcome(CODE)).isEqualTo("note noout@m2");
    }

    @Test
    void warnsWhenNothingIsToSpare() {
        ceph.copies = 1;
        assertThat(cluster.outcome(CODE)).isEqualTo("warning copies");

        ceph.copies = 3;
        ceph.down.add("m1");
        ceph.checks.add(new CephStatus.Check("PG_DEGRADED", false, "33 pgs degraded"));
        assertThat(cluster.outcome(CODE))
                .isEqualTo("warning PG_DEGRADED, warning copies, warning monitors");
    }

    @Test
    void warnsOfDaemonsWithoutAMember() {
        ceph.names.add("gone");

        assertThat(cluster.outcome(CODE)).isEqualTo("warning unknown@gone");
    }

    @Test
    void callsNoLossOfADomainFineWithoutCeph() {
        cluster.scene.member("m3", "failure_domain", "rack");

        var loss = cluster.report().capacity().getLast().ifItFails();

        assertThat(loss.tone()).isEqualTo(Tone.NEUTRAL);
        assertThat(said(loss.sentences())).contains("Ceph was not asked");
    }
}
