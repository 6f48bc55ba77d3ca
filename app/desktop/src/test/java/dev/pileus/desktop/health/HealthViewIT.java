package dev.pileus.desktop.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.cloud.CephStatus;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.shell.Pill;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.compare.MemberTraits;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.health.survey.MemberFacts;
import dev.pileus.model.health.watch.HealthState;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

@ExtendWith(Desktop.class)
@Slow
class HealthViewIT {
    @TempDir private Path settings;
    private final List<Object> done = new CopyOnWriteArrayList<>();

    private final HealthView.Commands commands =
            new HealthView.Commands() {
                @Override
                public void checkAgain() {
                    done.add("again");
                }

                @Override
                public String command() {
                    return "pileus check --connect prod-east";
                }

                @Override
                public void propose(PlanRequest request) {
                    done.add(request);
                }

                @Override
                public void mute(List<Finding> findings, Duration duration) {
                    done.add(duration);
                }

                @Override
                public void unmute(List<Finding> findings) {
                    done.add(findings);
                }
            };

    private void show(SampleConsole console, ClusterImage image) {
        show(console, image, new CephSurvey.Unasked());
    }

    private void show(SampleConsole console, ClusterImage image, CephSurvey ceph) {
        var facts = new HashMap<String, MemberFacts>();
        for (var member : image.members()) {
            var version = member.name().equals("node4") ? "6.0.3" : "6.0.4";
            facts.put(
                    member.name(),
                    new MemberFacts(
                            Optional.of(version),
                            Optional.of(Map.of("qemu", "10.0")),
                            Optional.of("AuthenticAMD"),
                            Optional.empty(),
                            Map.of(),
                            Optional.of(MemberTraits.NONE)));
        }
        var report =
                HealthChecks.evaluate(
                        image, new HealthSurvey(facts, Map.of(), ceph), SampleCluster.NOW);
        console.show(image);
        Desktop.act(() -> {
            var view =
                    new HealthView(console.shell(), commands, (_, _) -> new Region(), () -> image);
            view.add(new Lifetime());
            view.show(new HealthState.Checked(report, true, Optional.empty()));
        });
        console.click("#health-pill");
        console.awaitClickable("#health-again");
    }

    private SampleConsole open(String theme, String language, String size) {
        return SampleConsole.open(
                Desktop.fresh(settings), "--theme", theme, "--lang", language, "--size", size);
    }

    @ParameterizedTest
    @CsvSource({"light,en,1440x1300", "dark,en,1440x900", "light,ja,1440x900", "light,ja,1100x700"})
    void showsTheFindingsAndKeepsTheTopBarInTheWindow(String theme, String language, String size) {
        try (var console = open(theme, language, size)) {
            show(console, SampleCluster.image());
            Desktop.act(() -> console.shell().projects().offer(List.of("default", "shop")));
            console.photograph(String.join("-", "health", theme, language, size));

            assertThat(console.shows(".finding-MEMBER_OFFLINE")).isTrue();
            assertThat(console.says("rack-a")).isTrue();
            var last = console.node("#settings");
            assertThat(FxThread.ask(() -> last.localToScene(last.getLayoutBounds()).getMaxX()))
                    .isLessThanOrEqualTo(FxThread.ask(() -> console.scene().getWidth()));
        }
    }

    @Test
    void thePillNamesTheWorstFindingBesideAnOutage() {
        try (var console = open("light", "en", "1440x900")) {
            show(console, SampleCluster.image());
            assertThat(console.says("1 new server warning")).isTrue();
            assertThat(FxThread.ask(console.node("#health-pill")::getAccessibleText))
                    .contains("node6");
            assertThat(FxThread.ask(() -> console.shell().health().get()).map(Pill::tone))
                    .contains(Tone.DANGER);
        }
    }

    @Test
    void thePillLeavesTheQuorumToItsOwnAndIsAbsentWhileAllIsWell() {
        var advice = Remedy.open(Phrase.of("health.vote.advice"), Remedy.Page.MAP);
        var vote =
                new Finding(
                        CheckCode.NO_SPARE_VOTE,
                        Severity.ERROR,
                        Finding.CLUSTER,
                        0,
                        Phrase.of("health.vote"),
                        Phrase.of("health.vote.leaderless"),
                        advice,
                        List.of());

        for (var findings : List.of(List.of(vote), List.<Finding>of())) {
            var report =
                    new HealthReport(
                            SampleCluster.NOW,
                            findings,
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of());
            assertThat(HealthView.pill(report)).isEmpty();
        }
    }

    @Test
    void showsTheWordsOfCeph() {
        var status =
                new CephStatus(
                        "HEALTH_ERR",
                        List.of(new CephStatus.Check("OSD_FULL", true, "1 full osd(s)")),
                        List.of(
                                new CephStatus.Member("node1", true, true, 1, 1, false),
                                new CephStatus.Member("node2", true, true, 1, 1, true),
                                new CephStatus.Member("node6", true, false, 1, 0, false)),
                        3,
                        0,
                        1);
        try (var console = open("light", "en", "1440x1300")) {
            show(
                    console,
                    SampleCluster.withCeph(),
                    new CephSurvey.Answered(status, SampleCluster.NOW));
            console.photograph("health-ceph");

            assertThat(console.shows(".finding-CEPH_HEALTH")).isTrue();
            assertThat(console.says("1 full osd(s)")).isTrue();
        }
    }

    @Test
    void aRemedyProposesItsChangeOrLeadsToTheDiagnosis() {
        try (var console = open("light", "en", "1440x900")) {
            show(console, SampleCluster.evacuated("node3"));

            Desktop.act(console.find(".finding-LEFT_EVACUATED .health-remedy", Button.class)::fire);
            console.click("#health-again");
            var diagnosed = new CopyOnWriteArrayList<Subject>();
            var action =
                    Action.of(
                            ClusterStatus.DIAGNOSE_MEMBER,
                            Phrase.of("outage.why"),
                            MaterialDesignH.HEART_PULSE,
                            _ -> true,
                            diagnosed::add);
            Desktop.act(() -> console.shell().actions().add(action, new Lifetime()));
            console.click(".finding-MEMBER_OFFLINE .health-remedy");

            await().untilAsserted(() ->
                    assertThat(diagnosed).containsExactly(new Entity.Member("node6")));
            assertThat(done)
                    .containsExactly(
                            new MemberRequest.Restore("node3", RestoreMode.EVERYTHING, ""),
                            "again");
        }
    }

    @Test
    void showsNothingReassuringWhileTheClusterCannotBeRead() {
        try (var console = open("light", "en", "1440x900")) {
            show(
                    console,
                    SampleCluster.interrupted(
                            new Link.Interrupted(
                                    new Trouble.NoAnswer("no answer in time"),
                                    SampleCluster.SILENT_SINCE)));
            console.photograph("health-unchecked");

            assertThat(
                            console.says(
                                    "Health is not fully known: "
                                            + CheckCode.values().length
                                            + " checks could not run."))
                    .isTrue();
            assertThat(FxThread.ask(() -> console.shell().health().get()).map(Pill::tone))
                    .contains(Tone.NEUTRAL);
        }
    }
}
