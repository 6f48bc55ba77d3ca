package dev.pileus.model.repair.database;

import static dev.pileus.model.repair.database.Evidence.ALL;
import static dev.pileus.model.repair.database.Evidence.ROLES;
import static dev.pileus.model.repair.database.Evidence.answering;
import static dev.pileus.model.repair.database.Evidence.inspection;
import static dev.pileus.model.repair.database.Evidence.leaderless;
import static dev.pileus.model.repair.database.Evidence.scene;
import static dev.pileus.model.repair.database.Evidence.words;
import static dev.pileus.model.repair.database.StandInHost.ENGLISH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.Trouble.Unreachable.Cause;
import dev.pileus.model.cluster.state.OutageFacts;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.repair.AnsweringMembers.Probes;
import dev.pileus.model.repair.database.Diagnosis.Finding;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.Fingerprint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosisTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # cluster   | answering   | inspected | finding      | recipes
                    works       | m1 m2 m3    | m1        | WORKS        | wait move
                    works       | ''          | m1        | WORKS        | wait move
                    twoOffline  | m1          | m1        | UNCONFIRMED  | wait move
                    leaderless  | m1          | m1        | LOST         | wait survivor move
                    leaderless  | m1 m2       | m1        | DIVIDED      | wait move
                    noLeader    | m1          | m1        | LOST         | wait survivor move
                    noLeader    | m1 m4 m5    | m4        | LOST         | wait survivor move
                    noLeader    | ''          | m1        | LOST         | wait survivor move
                    noLeader    | m1 m2       | m1        | DIVIDED      | wait move
                    unreachable | m3          | m3        | LOST         | wait survivor move
                    unreachable | ''          | m1        | OUT_OF_REACH | wait move
                    unreachable | m2 m3       | m2        | UNREAD       | wait move
                    notTrusted  | m1 m2 m3    | m1        | UNREAD       | wait move
                    neverRead   | m1          | m1        | LOST         | wait survivor move
                    neverRead   | m2 m3       | m1        | UNREAD       | wait move
                    """)
    void offersRecoveryOnlyOnEvidenceThatNoMajorityAnswers(
            String cluster, String answering, String inspected, Finding finding, String recipes) {
        var diagnosis =
                new Diagnosis(
                        image(cluster),
                        answering(answering),
                        List.of(inspection(inspected, "7", ROLES)));

        assertThat(diagnosis.finding()).isEqualTo(finding);
        assertThat(diagnosis.recipes()).map(Recipe::id).isEqualTo(words(recipes));
        assertThat(diagnosis.suggestion()).isEqualTo(new Recipe.Wait());
        assertThat(diagnosis.verdict().tone() == Tone.OK).isEqualTo(finding == Finding.WORKS);
        assertThat(diagnosis.verdict().sentences().in(ENGLISH))
                .doesNotContain("repair.verdict", "keep running");
        assertThat(new DatabaseRepair(diagnosis, "copy").obstacles().isEmpty())
                .isEqualTo(finding == Finding.LOST);
        assertThat(typed(diagnosis).contains("recover-from")).isEqualTo(finding == Finding.LOST);
    }

    private static ClusterImage image(String cluster) {
        return switch (cluster) {
            case "works" -> scene().image();
            case "twoOffline" -> scene().status("Offline", "m2", "m3").image();
            case "leaderless" ->
                    scene().status("Offline", "m2", "m3")
                            .member("m1", "roles", List.of("database"))
                            .image();
            case "noLeader" -> leaderless();
            case "unreachable" ->
                    scene().interrupted(new Trouble.Unreachable(Cause.TIMED_OUT, "")).image();
            case "notTrusted" -> scene().interrupted(new Trouble.NotTrusted("")).image();
            default -> ClusterImage.nothing();
        };
    }

    private static String typed(Diagnosis diagnosis) {
        return new ManualCommands(AdminCommands.usual(Product.INCUS), "copy")
                .offered(diagnosis)
                .toString();
    }

    @Test
    void aMemberThatWasNotProbedIsNotLost() {
        var early = new Probes(Set.of("m1"), Map.of("m1", Evidence.CERTIFICATE), Set.of());

        assertThat(lost(early, "m1", ROLES).finding()).isEqualTo(Finding.UNKNOWN);
        assertThat(typed(new Diagnosis(ClusterImage.nothing(), Probes.NONE, List.of())))
                .doesNotContain("recover-from");
    }

    @Test
    void aRefusedConnectionShowsThatTheNetworkWorks() {
        var refused = new Probes(ALL, Map.of(), Set.of("m1"));

        assertThat(lost(refused, "m1", ROLES).with(image("unreachable")).finding())
                .isEqualTo(Finding.LOST);
    }

    @Test
    void aMajorityOfVotersThatOnlyTheDiskKnowsForbidsRecovery() {
        var promoted = lost(answering("m1 m4"), "m1", "voter spare voter voter stand-by");

        assertThat(promoted.finding()).isEqualTo(Finding.DIVIDED);
    }

    @Test
    void aSpareCannotSurvive() {
        var diagnosis = lost(answering("m5"), "m5", "voter voter voter stand-by spare");

        assertThat(diagnosis.recipes()).map(Recipe::id).containsExactly("wait", "move");
        assertThat(SurvivorAdvice.of(diagnosis).remark("m5").headline().in(ENGLISH))
                .startsWith("m5 has no copy");
    }

    @Test
    void advisesStartingVotersOnly() {
        assertThat(lost(answering("m1"), "m1", ROLES).verdict().detail().in(ENGLISH))
                .startsWith("Voters that do not answer: m2, m3. If you can start one of them");
    }

    @Test
    void firstAdvisesBringingBackAVoterWhoseHostResponds() {
        var diagnosis = lost(new Probes(ALL, Map.of(), Set.of("m1", "m3", "m4")), "m1", ROLES);
        var plan = new DatabaseRepair(diagnosis, "copy");

        assertThat(List.of(diagnosis.verdict().headline(), plan.cautions().getFirst().headline()))
                .map(ENGLISH::text)
                .allMatch(
                        text -> text.startsWith("Try to bring m3 back first: its host responds."));
        assertThat(ENGLISH.text(Briefings.of(plan, diagnosis.image()).headline()))
                .contains("Try to bring m3 back first");
        assertThat(diagnosis.suggestion()).isEqualTo(new Recipe.Wait());
        assertThat(SurvivorAdvice.of(diagnosis).remark("m1").headline().in(ENGLISH))
                .isEqualTo("Best usable copy so far: m1");
        assertThat(lost(answering("m1"), "m1", ROLES).alternative()).isEmpty();
    }

    @Test
    void firstAdvisesBringingBackAVoterWhoseDaemonHangs() {
        var probed = lost(answering("m1"), "m1", ROLES);
        var facts = new OutageFacts(List.of("m2", "m3"), List.of("m2"), Map.of());
        var diagnosis = probed.with(probed.image().withObservation(facts));

        assertThat(diagnosis.verdict().headline().in(ENGLISH))
                .isEqualTo("Try to bring m2 back first: its host responds.");
        assertThat(diagnosis.with(answering("m1 m2")).alternative()).isEmpty();
    }

    @Test
    void namesDifferentCertificatesAsTheCause() {
        var shown = Map.of("m1", Evidence.CERTIFICATE, "m2", new Fingerprint("b".repeat(64)));

        assertThat(
                        lost(new Probes(ALL, shown, Set.of()), "m1", ROLES)
                                .verdict()
                                .detail()
                                .in(ENGLISH))
                .contains("different certificates");
    }

    @Test
    void suggestsForgettingALeftoverWhileTheClusterWorks() {
        var diagnosis = lost(answering("m1 m2 m3"), "m1", ROLES + " spare");

        assertThat(diagnosis.with(scene().image()).suggestion())
                .isEqualTo(new Recipe.Forget("m6:8443"));
        assertThat(diagnosis.recipes()).noneMatch(Recipe.Forget.class::isInstance);
    }

    @Test
    void rulesOutLeftoversOnlyAfterAnInspection() {
        var before = new Diagnosis(scene().image(), answering("m1 m2 m3"), List.of());

        assertThat(before.verdict().detail().in(ENGLISH)).startsWith("Inspect a member");
        assertThat(before.with(inspection("m1", "7", ROLES)).verdict().detail().in(ENGLISH))
                .isEqualTo("There is nothing to repair.");
    }

    @Test
    void aRenamedMemberIsNoLeftover() {
        var renamed = scene().member("m5", "server_name", "db5").image();

        assertThat(lost(answering("m1"), "m1", ROLES).with(renamed).leftovers()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # answering | inspected    | survivor | uninspected | newer | basis
                    m1          | m1=9         | m1       | ''          | ''    | ONLY_COPY
                    m1 m4 m5    | m1=9         | m1       | m4 m5       | ''    | ONLY_COPY
                    m1 m4       | m4=10 m1=9   | m4       | ''          | ''    | NEWEST_ENTRY
                    m1 m4       | m1=9 m4=9    | m1       | ''          | ''    | NEWEST_ENTRY
                    m1 m4       | m1=3/5 m4=2/9| m1       | ''          | ''    | NEWEST_ENTRY
                    m1 m4       | m1=none m4=9 | m1       | ''          | ''    | ROLE
                    m1          | m2=12 m1=9   | m1       | ''          | m2    | ONLY_COPY
                    ''          | m2=12 m1=9   | m2       | ''          | ''    | NEWEST_ENTRY
                    """)
    void recommendsTheNewestCopyAndNamesWhatItHasNotSeen(
            String answering,
            String inspected,
            String survivor,
            String uninspected,
            String newer,
            SurvivorAdvice.Basis basis) {
        var inspections =
                words(inspected).stream()
                        .map(one -> inspection(one.substring(0, 2), one.substring(3), ROLES))
                        .toList();

        assertThat(
                        SurvivorAdvice.of(
                                new Diagnosis(leaderless(), answering(answering), inspections)))
                .isEqualTo(
                        new SurvivorAdvice(
                                Optional.of(survivor),
                                words(uninspected),
                                words(newer),
                                List.of(),
                                basis));
    }

    private static Diagnosis lost(Probes probes, String inspected, String roles) {
        return new Diagnosis(leaderless(), probes, List.of(inspection(inspected, "7", roles)));
    }
}
