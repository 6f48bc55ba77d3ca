package dev.pileus.model.repair.database;

import static dev.pileus.model.repair.database.StandInHost.ENGLISH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.repair.database.SurvivorInspections.Access;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The recovery of m3 while the stand-bys m4 and m5 survive too.
class SurvivingMembersTest {

    private static final AdminCommands COMMANDS = StandInHost.commands(Product.INCUS);
    private static final List<String> NAMES = List.of("m3", "m4", "m5");

    @TempDir private Path folder;
    private final Map<String, StandInHost> hosts = new HashMap<>();
    private final Set<String> unreachable = new HashSet<>();

    /// The lost members that answer once a daemon has been stopped.
    private String returning = "";

    @BeforeEach
    void createHosts() {
        NAMES.forEach(name ->
                hosts.put(
                        name,
                        StandInHost.of(
                                folder.resolve(name),
                                name + ":8443",
                                name.equals("m4") ? 9 : 7,
                                Evidence.list(Evidence.ROLES))));
    }

    @Test
    void inspectsAllAndFindsTheNewestCopy() throws Exception {
        var diagnosis = inspected();

        assertThat(diagnosis.inspections())
                .map(Inspection::member)
                .containsExactly("m4", "m5", "m3");
        assertThat(SurvivorAdvice.of(diagnosis).member()).contains("m4");
    }

    @Test
    void stopsAndStartsAllAndSaysSo() throws Exception {
        var plan = plan();

        var outcome = run(plan);

        assertThat(Briefings.of(plan, plan.diagnosis().image()).headline().in(ENGLISH))
                .contains("3 daemons restart");
        assertThat(outcome.isDone()).isTrue();
        assertThat(said(outcome))
                .contains("Replace or remove m1, m2.", "instances on m3, m4, m5 run again");
        assertThat(host("m4").read("calls"))
                .isEqualTo("cluster show\nstop\nstart\nwaitready --timeout 2\n");
        assertThat(hosts.values()).allMatch(host -> host.has("running") && host.has("state/copy"));
    }

    @Test
    void leavesAHostThatIsNotTheMembersToTheUser() throws Exception {
        host("m5").write("state/database/local.db", StandInHost.row("m4:8443"));

        assertThat(plan().cautions())
                .map(caution -> caution.sentences().in(ENGLISH))
                .anyMatch(text ->
                        text.contains("m5 must be stopped by hand")
                                && text.contains("sh tool stop"))
                .contains("m5 could not be inspected. This is the database of m4, not of m5.");
    }

    @Test
    void stopsNothingUntilTheUserHasStoppedTheUnreachableOnes() throws Exception {
        unreachable.add("m5");
        var plan = plan();

        assertThat(said(run(plan))).contains("The daemons of m5 still answer", "sh tool stop");
        assertThat(host("m3").read("calls")).doesNotContain("stop");

        host("m5").run(COMMANDS.stop(), "");
        assertThat(said(run(plan)))
                .contains(
                        "works again",
                        "Start the daemons of m5, which you have stopped, with “sh tool start”");
    }

    @Test
    void stopsNothingIfAHostHasChangedSinceThePlan() throws Exception {
        var plan = plan();
        host("m4").write("state/database/local.db", StandInHost.row("m5:8443"));

        assertThat(said(run(plan)))
                .contains("m4: state on the host that is reached no longer holds");
        assertThat(host("m3").read("calls")).doesNotContain("stop");
    }

    @Test
    void recoversNothingIfADaemonCannotBeStopped() throws Exception {
        host("m4").write("fail-stop", "");
        host("m5").write("fail-start", "");

        assertThat(said(run(plan())))
                .contains(
                        "m4: ",
                        "disk is full",
                        "The daemon of m3 was started again.",
                        "The daemon could not be started on m5. Try “sh tool start” there.");
        assertThat(host("m3").read("calls")).doesNotContain("recover");
    }

    @Test
    void recoversNothingIfADaemonOutlivesItsStop() throws Exception {
        host("m4")
                .write(
                        "tool",
                        host("m4").read("tool").replace("stop) rm -f ../../running", "stop) true"));

        assertThat(said(run(plan()))).contains("The daemons of m4 still answer");
        assertThat(host("m3").read("calls")).doesNotContain("recover");
    }

    @ParameterizedTest
    @CsvSource({"m1 m2, Most members answer again", "m1, The plan counts m1 as lost"})
    void recoversNothingIfLostVotersReturnDuringTheStop(String voters, String text)
            throws Exception {
        returning = voters;

        assertThat(said(run(plan()))).contains(text);
        assertThat(host("m3").read("calls")).doesNotContain("recover");
        assertThat(hosts.values()).allMatch(host -> host.has("running"));
    }

    @Test
    void recommendsNoCopyWithADamagedLog() throws Exception {
        host("m3").write("state/database/global/segment", "99");
        assertThat(SurvivorAdvice.of(inspected()).member()).contains("m3");

        host("m3").write("state/database/global/corrupt-17-open-1", "");

        var advice = SurvivorAdvice.of(inspected());
        assertThat(advice.member().orElseThrow()).isNotEqualTo("m3");
        assertThat(StandInHost.ENGLISH.text(advice.remark("m3").detail()))
                .contains("The log is damaged on m3");
    }

    private StandInHost host(String name) {
        return Objects.requireNonNull(hosts.get(name));
    }

    private Diagnosis inspected() throws Exception {
        var first = (Inspection.Attempt.Found) Inspection.run(host("m3"), COMMANDS, "", List.of());
        return new SurvivorInspections(member ->
                Optional.of(new Access(host(member.name()), COMMANDS))
                        .filter(_ -> !unreachable.contains(member.name())))
                .addTo(
                        new Diagnosis(
                                Evidence.leaderless(),
                                Evidence.answering("m3 m4 m5"),
                                List.of(first.inspection())));
    }

    private DatabaseRepair plan() throws Exception {
        return new DatabaseRepair(
                inspected(),
                "copy",
                _ -> {
                    var running =
                            NAMES.stream()
                                    .filter(name -> host(name).has("running"))
                                    .collect(Collectors.joining(" "));
                    return Evidence.answering(
                            running.contains("m3") ? running : running + " " + returning);
                });
    }

    private Outcome run(DatabaseRepair plan) {
        return StandInHost.run(plan, plan.steps().size(), Map.of(), folder);
    }

    private static String said(Outcome outcome) {
        return String.join(
                " ",
                outcome.remarks().stream().map(remark -> remark.sentences().in(ENGLISH)).toList());
    }
}
