package dev.pileus.desktop.views;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.control.TableView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
class MemberTableIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir Path settings;

    @Test
    void aSmallWindowShowsRolesFiguresAndTheAnswerToAReboot() {
        try (var console = SampleConsole.usual(settings)) {
            console.resize(1100, 700);
            var scene = scene(6).running("m2", "web").stopped("m2", "old");
            scene.image().memberNames().forEach(name -> scene.uses(name, 32, 1));
            console.show(scene.image());
            console.click("#nav-members");
            console.awaitSaid("Yes");

            console.photograph("members-small");
            console.assertNothingCut("#view");
            assertThat(console.saidIn("#table-members"))
                    .contains(
                            "leader",
                            "voter",
                            "stand-by",
                            "spare",
                            "25% of 128 GiB",
                            "2 (1 stopped)",
                            "After evacuation")
                    .noneMatch(text -> text.contains("database"));
        }
    }

    @Test
    void showsLoadAndUptimeWhereTheMembersReportThem() {
        try (var console = SampleConsole.usual(settings)) {
            console.show(SampleCluster.image());
            console.click("#nav-members");

            console.awaitSaid("41 days");
            assertThat(console.saidIn("#table-members")).contains("LOAD", "UPTIME");
            console.photograph("members-figures");
        }
    }

    @Test
    void ofAThousandMembersOnlyThoseInSightAreAssessed() {
        try (var console = SampleConsole.usual(settings)) {
            console.show(scene(1000).running("m990", "web").image());
            console.click("#nav-members");
            console.awaitSaid("Yes");
            var table = (TableView<?>) console.node("#table-members");
            await().atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThat(assessed(table))
                                    .hasSize(RebootAnswers.MOST)
                                    .doesNotContain("m990"));

            Desktop.act(() -> table.scrollTo(985));
            console.awaitSaid("After evacuation");
            await().atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThat(assessed(table))
                                    .hasSize(RebootAnswers.MOST)
                                    .contains("m990"));
        }
    }

    @Test
    void theAnswersFollowTheLossOfAVoter() {
        try (var console = SampleConsole.usual(settings)) {
            console.show(scene(3).image());
            console.click("#nav-members");
            console.awaitSaid("Yes");

            console.show(scene(3).status("Offline", "m3").image());

            await().atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThat(console.saidIn("#table-members"))
                                    .contains("No")
                                    .doesNotContain("Yes"));
        }
    }

    private static Scene scene(int members) {
        var names = IntStream.rangeClosed(1, members).mapToObj(number -> "m" + number);
        return Scene.of(Software.INCUS_NEWEST, names.toArray(String[]::new));
    }

    private static List<String> assessed(TableView<?> table) {
        return FxThread.ask(() ->
                table.getItems().stream()
                        .map(item -> (MemberTable.Row) ((EntityRow<?>) item).value().get())
                        .filter(row -> row.reboot().isPresent())
                        .map(row -> row.image().name())
                        .toList());
    }
}
