package dev.pileus.model.health;

import static dev.pileus.model.health.HealthScene.said;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.survey.HealthSurvey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HealthReportTest {
    private final HealthScene cluster = HealthScene.ofThree();

    @Test
    void aHealthyClusterIsFine() {
        var report = cluster.with(scene -> scene.running("m1", "web")).report();

        assertThat(report.verdict()).isEqualTo(HealthReport.Verdict.FINE);
        assertThat(said(report.tally())).isEqualTo("28 checks passed · 10 do not apply");
    }

    @Test
    void aStandaloneServerRunsTheChecksThatNeedNoCluster() {
        var report = new HealthScene(Software.INCUS_NEWEST).report();

        assertThat(report.verdict()).isEqualTo(HealthReport.Verdict.FINE);
        assertThat(report.capacity()).isEmpty();
        assertThat(report.passed())
                .containsExactly(
                        CheckCode.CERT_EXPIRY,
                        CheckCode.TOKEN_FOREVER,
                        CheckCode.POOL_FULL,
                        CheckCode.HALF_CREATED,
                        CheckCode.AUTOSTART_FAILED,
                        CheckCode.PRIVILEGED,
                        CheckCode.METRICS_OPEN,
                        CheckCode.LEFT_PAUSED);
    }

    @Test
    void nothingPassesWhileTheClusterCannotBeRead() {
        cluster.scene.interrupted(new Trouble.NoAnswer("no answer"));

        for (var report :
                List.of(
                        cluster.report(),
                        HealthChecks.evaluate(
                                ClusterImage.nothing(), HealthSurvey.NONE, HealthScene.NOW))) {
            assertThat(report.verdict()).isEqualTo(HealthReport.Verdict.UNCHECKED);
            assertThat(report.unchecked()).hasSize(CheckCode.values().length);
            assertThat(said(report.headline()))
                    .isEqualTo(
                            "Health is not fully known: %d checks could not run.",
                            CheckCode.values().length);
        }
    }

    @Test
    void aRestrictedClientGetsNoPassForWhatItCannotSee() {
        assertThat(cluster.with(scene -> scene.restricted()).report().passed())
                .containsExactly(
                        CheckCode.MEMBER_OFFLINE,
                        CheckCode.MEMBER_SILENT,
                        CheckCode.VERSION_SKEW,
                        CheckCode.FEW_VOTERS,
                        CheckCode.NO_SPARE_VOTE,
                        CheckCode.LEFT_EVACUATED,
                        CheckCode.QEMU_SKEW,
                        CheckCode.POOL_FULL,
                        CheckCode.ROLE_INACTIVE);
    }

    @Test
    void foldsManyFindingsOfAKindIntoOneEntry() {
        IntStream.range(0, 1000)
                .forEach(index ->
                        cluster.scene.add(
                                Guest.running("c" + index).with("security.privileged", "true")));
        cluster.scene.status("Offline", "m2");

        var report = cluster.report();

        assertThat(said(report.headline())).isEqualTo("1 error, 1,000 warnings.");
        assertThat(report.groups().stream().map(group -> said(group.headline())))
                .containsExactly("m2 is offline", "Privileged containers: 1,000");
        assertThat(said(report.groups().getLast().evidence()))
                .startsWith("c0, c1, c2, c3, c4, ")
                .contains("995");
    }

    @Test
    void saysThatACountLacksTheInstancesOfAnOfflineMember() {
        Stream.of("a", "b", "c", "d")
                .forEach(name ->
                        cluster.scene.add(Guest.running(name).with("security.privileged", "true")));
        assertThat(privilegedEvidence()).isEqualTo("a, b, c, d");

        cluster.scene
                .status("Offline", "m3")
                .add(Guest.running("lost").on("m3").status(StatusCode.ERROR));

        assertThat(privilegedEvidence())
                .isEqualTo(
                        "a, b, c, d. There may be more, since not everything could be checked: m3 does not answer.");
    }

    private String privilegedEvidence() {
        var report = cluster.report(HealthScene.NOW);
        return report.groups().stream()
                .filter(group -> group.first().code() == CheckCode.PRIVILEGED)
                .map(group -> said(GroupEvidence.of(group, report, report.causes())))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void checksAThousandDomainsWithTwentyThousandInstances() {
        var names = IntStream.range(0, 1000).mapToObj(index -> "m" + index).toArray(String[]::new);
        var large = new HealthScene(Software.INCUS_NEWEST, names);
        Stream.of(names).forEach(name -> large.scene.member(name, "failure_domain", name));
        IntStream.range(0, 20_000)
                .forEach(index -> large.scene.running(names[index % 1000], "c" + index));

        var report = large.report();

        assertThat(report.verdict()).isEqualTo(HealthReport.Verdict.FINE);
        assertThat(report.capacity()).hasSize(1000).allMatch(one -> one.headroom().fits());
    }

    @Test
    void theReferencePageHasEveryCheck() throws IOException {
        var rows =
                Files.readAllLines(Path.of("../../docs/health-checks.md")).stream()
                        .filter(line -> line.matches("\\| `[A-Z_]+` \\|.*"))
                        .map(line ->
                                List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)))
                        .toList();

        assertThat(rows.stream().map(row -> row.getFirst().replace("`", "")))
                .containsExactlyElementsOf(
                        Stream.of(CheckCode.values()).map(CheckCode::name).toList());
        assertThat(rows).allSatisfy(row -> assertThat(row).hasSize(6).noneMatch(String::isBlank));
        Stream.of(CheckCode.values()).map(CheckCode::title).forEach(HealthScene::said);
    }
}
