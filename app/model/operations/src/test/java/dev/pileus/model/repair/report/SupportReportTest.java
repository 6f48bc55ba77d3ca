package dev.pileus.model.repair.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.ThisProgram;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.repair.evidence.Roster;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupportReportTest {
    private static final Instant NOW = Instant.parse("2026-11-20T15:00:00Z");
    private final Messages messages =
            new Messages(Language.ENGLISH, Clock.fixed(NOW, ZoneOffset.UTC));
    @TempDir private Path home;

    @Test
    void holdsNoSecretFromAnySource() throws Exception {
        var planted = new PlantedSecrets();
        for (var message : planted.messages()) {
            var log = Files.writeString(home.resolve("console.log"), message);
            var unread =
                    new HostReading.Unread(
                            HostReading.Reach.RESPONDS, Phrase.of("diagnosis.host.ssh", message));
            var members = List.of(member(1).with(host(message)), member(2).with(unread));

            var text = report(members, "").health(health(message)).consoleLog(log).text();

            assertThat(text)
                    .contains(
                            "The last lines of its log",
                            "ssh fails",
                            "A pool is full",
                            "== Pileus log");
            planted.assertAbsentFrom(text);
        }
    }

    @Test
    void staysShortWithAThousandMembersAndKeepsTheRareCause() {
        var members = new ArrayList<MemberReading>();
        var stopped = host("Shutting down\n".repeat(40));
        IntStream.rangeClosed(1, 998)
                .forEach(number ->
                        members.add(number <= 30 ? member(number).with(stopped) : member(number)));
        members.add(
                member(999).with(new PortReading(PortReading.State.SILENT, Optional.empty(), "")));
        members.add(
                member(1000)
                        .with(
                                new PortReading(
                                        PortReading.State.SERVES, Optional.empty(), "Incus 7.0")));

        var text = report(members, "m500").text();

        assertThat(text)
                .contains(
                        ThisProgram.VERSION,
                        System.getProperty("os.name"),
                        "Members (1,000)",
                        "voter · version unknown · The daemon has stopped: m1, m2, m3",
                        "spare · Incus 7.0",
                        "== m500 (",
                        "== m999 (",
                        "[DAEMON_STOPPED]",
                        "no daemon runs there",
                        "? Shutting down",
                        "990 more members");
        assertThat(text.lines()).hasSizeLessThan(250);
    }

    @Test
    void keepsTheMessageOfALongStackTrace() throws IOException {
        var log =
                Files.writeString(
                        home.resolve("console.log"),
                        "It has failed\n"
                                + "\tat a.B.c(B.java:1)\n".repeat(1024)
                                + "Caused by: this\n");

        assertThat(new SupportReport(messages).consoleLog(log).text())
                .contains("It has failed", "at a.B.c(B.java:1)", "Caused by: this");
    }

    @Test
    void replacesNeitherAFolderNorALink() throws IOException {
        var kept = Files.writeString(home.resolve("kept"), "mine");
        var link = Files.createSymbolicLink(home.resolve("link"), kept);
        for (var file : List.of(home, link)) {
            assertThatThrownBy(() -> SupportReport.save("text", file))
                    .isInstanceOfSatisfying(
                            StepPlan.FailedException.class,
                            failure ->
                                    assertThat(messages.text(failure.words()))
                                            .contains(file.toString(), "a folder, a link"));
        }
        assertThat(link).isSymbolicLink().hasContent("mine");
    }

    private SupportReport report(List<MemberReading> members, String wanted) {
        var roster =
                Roster.of(
                        Roster.Source.HISTORY,
                        NOW,
                        members.stream().map(MemberReading::member).toList());
        return new SupportReport(messages)
                .diagnosis(
                        ClusterDiagnosis.of(
                                new ClusterEvidence(roster, members, Optional.empty(), NOW), true),
                        wanted::equals);
    }

    private static MemberReading member(int number) {
        var member =
                new DatabaseMember(
                        "m" + number,
                        "https://m" + number + ".example:8443",
                        number <= 3 ? "voter" : "spare",
                        Optional.empty());
        return MemberReading.unasked(member, Roster.of(Roster.Source.HISTORY, NOW, List.of()))
                .with(new PortReading(PortReading.State.CLOSED, Optional.empty(), ""))
                .completed();
    }

    private static HostState host(String log) {
        return new HostState(
                "pileus:product INCUS\npileus:directory /var/lib/incus\n"
                        + "='cluster.https_address10.0.0.1:8443\n"
                        + log.replaceAll("(?m)^", "pileus:file "));
    }

    private static HealthReport health(String evidence) {
        var headline = Phrase.verbatim("A pool is full");
        var finding =
                new Finding(
                        CheckCode.POOL_FULL,
                        Severity.ERROR,
                        "default",
                        1,
                        headline,
                        Phrase.verbatim(evidence),
                        new Remedy(headline, headline, new Remedy.Step.Open(Remedy.Page.MAP)),
                        List.of());
        return new HealthReport(
                NOW,
                List.of(finding),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }
}
