package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.pileus.api.MemberRole;
import dev.pileus.api.Product;
import dev.pileus.api.StatusCode;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.briefing.Briefing;
import dev.pileus.model.change.expected.InstanceResult;
import dev.pileus.model.change.expected.InstanceResult.Verdict;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.Verdicts;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.RemovalForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.status.FailureTexts;
import dev.pileus.model.instances.move.InstanceMove;
import dev.pileus.model.members.maintenance.MaintenanceResult;
import dev.pileus.model.members.maintenance.MaintenanceResult.Ending;
import dev.pileus.model.members.maintenance.VerdictBriefings;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The plans of members on clusters that are in trouble, in the words that the user reads.
class DegradedPlansTest {
    private static final Messages ENGLISH =
            new Messages(Language.ENGLISH, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
    private static final StockCommands COMMANDS = new StockCommands(Product.INCUS, "");

    private static Scene three() {
        return Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3");
    }

    private static Scene five() {
        return Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3", "m4", "m5");
    }

    private static Scene withDeadInMaintenance() {
        return three().status("Evacuated", "m3").silent("m3");
    }

    private static MaintenancePlan evacuation(Scene scene, String member) {
        return MaintenancePlan.of(
                EvacuationForecast.of(scene.image(), member, EvacuationMode.AUTOMATIC), COMMANDS);
    }

    private static MaintenancePlan restore(Scene scene, String member) {
        return MaintenancePlan.of(
                RestoreForecast.of(scene.image(), member, RestoreMode.EVERYTHING), COMMANDS);
    }

    private static RemovalPlan removal(Scene scene, String member) {
        var forecast = RemovalForecast.of(scene.image(), member, Optional.of(Map.of()), "");
        return new RemovalPlan(
                forecast, COMMANDS, new CephRemovalPlan.None(), false, ServiceWarnings.NONE);
    }

    private static InstanceMove move(Scene scene) {
        return InstanceMove.of(
                scene.image(), List.of(new InstanceKey("default", "web")), "m1", COMMANDS);
    }

    /// An instance that ran on `m3` until that member was switched off.
    private static Scene withLostInstance(String driver) {
        return withDeadInMaintenance()
                .pool("default", driver)
                .add(
                        Guest.running("web")
                                .on("m3")
                                .status(StatusCode.ERROR)
                                .with("volatile.last_state.power", "RUNNING"));
    }

    static Stream<Arguments> obstacles() {
        return Stream.of(
                arguments(restore(withDeadInMaintenance(), "m3"), "m3 does not answer"),
                arguments(
                        evacuation(three().justSilent("m2"), "m2"),
                        "m2 stopped answering at 00:00"),
                arguments(evacuation(three().restricted(), "m2"), "limited to some projects"),
                arguments(
                        evacuation(three().pending(Part.INSTANCES), "m2"),
                        "Still reading the instances"),
                arguments(
                        evacuation(three().status("Evacuating", "m2"), "m2"),
                        "was interrupted. Restore it first"),
                arguments(
                        restore(three().status("Restoring", "m2"), "m2"),
                        "was interrupted. Evacuate it"),
                arguments(
                        restore(three().status("Evacuating", "m2").evacuating("m2", ""), "m2"),
                        "right now"),
                arguments(
                        restore(
                                three().status("Evacuating", "m2")
                                        .unread(Part.OPERATIONS, "timeout"),
                                "m2"),
                        "right now"),
                arguments(removal(withDeadInMaintenance(), "m2"), "cannot spare this voter"),
                arguments(removal(three().justSilent("m3"), "m2"), "m3 stopped answering"),
                arguments(
                        removal(
                                three().status("Evacuated", "m3")
                                        .reach(Reachability.UNPROBED, "m3"),
                                "m3"),
                        "not known yet whether m3 answers"),
                arguments(
                        removal(three().status("Evacuated", "m3").stopped("m3", "db"), "m3"),
                        "db would stay on m3"),
                arguments(
                        removal(withDeadInMaintenance().unread(Part.INSTANCES, "timeout"), "m3"),
                        "The instances could not be read"),
                arguments(
                        removal(withDeadInMaintenance().pending(Part.POOLS), "m3"),
                        "Still reading the storage pools"),
                arguments(
                        removal(five().namesLeader("m3", "m3"), "m5"), "m3 names m3 as the leader"),
                arguments(move(withLostInstance("dir")), "m3 does not answer"),
                arguments(
                        move(three().justSilent("m1").running("m2", "web")), "m1 does not answer"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("obstacles")
    void refuses(PlannedChange plan, String why) {
        assertThat(text(plan.obstacles())).contains(why);
        assertThat(plan.sheet(ENGLISH).approval().possible()).isFalse();
    }

    static Stream<Arguments> possible() {
        return Stream.of(
                arguments(
                        restore(three().status("Evacuating", "m2"), "m2"),
                        "incus cluster restore m2"),
                arguments(
                        evacuation(three().status("Restoring", "m2"), "m2"),
                        "incus cluster evacuate m2"),
                arguments(
                        removal(withDeadInMaintenance().stopped("m3", "db"), "m3"),
                        "incus cluster remove m3 --force --yes"),
                arguments(
                        removal(three().status("Blocked", "m3").silent("m3"), "m3"),
                        "incus cluster remove m3 --force --yes"),
                arguments(
                        evacuation(three().add(Guest.running("tmp").passing().on("m2")), "m2"),
                        "incus stop tmp\nincus cluster evacuate m2"),
                arguments(
                        move(withLostInstance("ceph")),
                        "incus move web --target m1\nincus start web"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("possible")
    void runs(PlannedChange plan, String commands) {
        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.sheet(ENGLISH).commands()).isEqualTo(commands);
    }

    static Stream<Arguments> verdicts() {
        var clients = List.of(MemberRole.DATABASE_CLIENT);
        return Stream.of(
                arguments(evacuation(three(), "m2"), Tone.OK, "if m2 goes down afterwards: 2 of 3"),
                arguments(
                        evacuation(withDeadInMaintenance(), "m2"),
                        Tone.CAUTION,
                        "Quorum will stay 2 of 3; if m2 goes down afterwards, the database will stop"),
                arguments(
                        evacuation(three().justSilent("m3"), "m2"),
                        Tone.CAUTION,
                        "the database may stop"),
                arguments(
                        evacuation(three().namesLeader("m3", "m3"), "m2"),
                        Tone.CAUTION,
                        "not known"),
                arguments(removal(five(), "m2"), Tone.OK, "3 voters and survive 1 failure, as now"),
                arguments(
                        removal(
                                five().member("m4", "roles", clients)
                                        .member("m5", "roles", clients),
                                "m2"),
                        Tone.CAUTION,
                        "2 voters and survive no failure"),
                arguments(
                        removal(five().status("Evacuated", "m4", "m5").silent("m4", "m5"), "m2"),
                        Tone.CAUTION,
                        "2 voters and survive no failure"),
                arguments(
                        removal(withDeadInMaintenance(), "m3"),
                        Tone.CAUTION,
                        "1 voter and survive no failure."));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource("verdicts")
    void judgesTheQuorum(PlannedChange plan, Tone tone, String words) {
        assertThat(text(plan.verdicts())).contains(words);
        assertThat(plan.verdicts().getFirst().tone()).isEqualTo(tone);
    }

    @Test
    void asksWhetherTheSourceOfARescueIsOffAndOffersNoUndo() {
        var rescue = move(withLostInstance("ceph"));

        assertThat(rescue.acknowledgement().map(ENGLISH::text))
                .get()
                .asString()
                .startsWith("I have checked that m3 is switched off.");
        assertThat(rescue.followUp()).isEmpty();
    }

    @Test
    void doesNotStartARescuedInstanceWithoutItsLocalVolume() {
        var web =
                Guest.running("web")
                        .on("m3")
                        .with("volatile.last_state.power", "RUNNING")
                        .device("data", "type=disk", "pool=local", "source=data", "path=/data");

        var rescue =
                move(withDeadInMaintenance().pool("default", "ceph").pool("local", "dir").add(web));

        assertThat(rescue.sheet(ENGLISH).commands()).isEqualTo("incus move web --target m1");
    }

    @Test
    void namesWhatTheEvacuationBeforeARebootDeletes() {
        var image = three().add(Guest.running("tmp").passing().on("m2")).image();
        var briefing = VerdictBriefings.of(MemberVerdict.of(image, "m2"), image, ENGLISH);

        assertThat(text(briefing.lines().stream().map(Briefing.Line::remark).toList()))
                .contains("tmp will be deleted");
    }

    @Test
    void offersTheRescueBeforeAForcedRemoval() {
        assertThat(text(removal(withLostInstance("ceph"), "m3").cautions()))
                .startsWith("web is on shared storage and can be rescued.");
        assertThat(text(removal(withLostInstance("dir"), "m3").cautions()))
                .doesNotContain("rescue");
    }

    @Test
    void countsNoInstancesWhereSomeMayBeHidden() {
        for (var plan :
                List.of(
                        evacuation(three().restricted(), "m2"),
                        removal(three().restricted(), "m2"))) {
            assertThat(plan.sheet(ENGLISH).subtitle()).isEmpty();
            assertThat(plan.sheet(ENGLISH).nothing()).isEmpty();
        }
    }

    @Test
    void keepsToTheGroupsOfAProject() {
        var scene =
                three().groups("m1", "default", "g")
                        .projectOn("p", "g")
                        .add(Guest.running("web").in("p"));

        assertThat(text(evacuation(scene, "m1").cautions())).contains("web (p) has nowhere to go");
    }

    @Test
    void countsInstancesThatAScriptletPlacesAsLeaving() {
        var scene = three().config("instances.placement.scriptlet", "x").running("m1", "a", "b");

        assertThat(evacuation(scene, "m1").sheet(ENGLISH).after())
                .contains("0 on m1 (−2)", "2 more on members that cannot be predicted");
    }

    @ParameterizedTest
    @CsvSource({
        "AS_PLANNED, OK, m1 is evacuated",
        "ELSEWHERE, CAUTION, web on m3",
        "NOT_MOVED, CAUTION, Not moved: web",
        "STILL_RUNS, CAUTION, planned to be stopped",
        "LEFT_STOPPED, DANGER, it should run",
        "GONE, DANGER, web no longer exists"
    })
    void isGreenOnlyIfTheResultIsAsPlanned(Verdict verdict, Tone tone, String words) {
        var plan = evacuation(three().running("m1", "web"), "m1").forecast();
        var found = new InstanceResult(new InstanceKey("default", "web"), verdict, "m3", true);

        var headline =
                OutcomeTexts.headline(
                        new MaintenanceResult(plan, new Ending.Done(), List.of(found)));

        assertThat(headline.tone()).isEqualTo(tone);
        assertThat(ENGLISH.text(headline.sentences())).contains(words);
    }

    @Test
    void doesNotCallAnUncheckedResultEmpty() {
        var plan = evacuation(three().running("m1", "web"), "m1").forecast();

        var unread = new MaintenanceResult(plan, new Ending.Done(), List.of());
        assertThat(text(OutcomeTexts.of(unread)))
                .contains("could not be checked")
                .doesNotContain("no instances");
    }

    @Test
    void doesNotCountTheInstancesOfACrashedDaemonAsStopped() {
        var image = three().add(Guest.running("web").on("m3").status(StatusCode.ERROR)).image();
        var verdict = MemberVerdict.of(image, "m3");

        assertThat(verdict.answer()).isEqualTo(MemberVerdict.Answer.UNKNOWN);
        assertThat(Verdicts.reasons(verdict).getFirst())
                .isEqualTo("The server cannot tell whether web is running.");
        assertThat(failureOfM3(image)).contains("1 instance stops: web.");
    }

    @Test
    void neverSaysThatALostDatabaseWorks() {
        var image = three().interrupted(new Trouble.NoLeader("no leader")).image();

        assertThat(failureOfM3(image)).startsWith("The database has no quorum already.");
    }

    @Test
    void doesNotSayThatNothingStopsWhereInstancesAreHidden() {
        assertThat(failureOfM3(three().restricted().image()))
                .doesNotContain("No instance stops")
                .contains("may be hidden");
    }

    private static String text(List<Remark> remarks) {
        return remarks.stream()
                .map(Remark::sentences)
                .map(ENGLISH::text)
                .collect(Collectors.joining(" "));
    }

    @Test
    void aRestoreIntoAnotherFailureDomainSaysSo() {
        var inPlace = restore(three().status("Evacuated", "m3"), "m3");
        var moved =
                new MaintenancePlan(
                        inPlace.forecast(),
                        COMMANDS,
                        "rack-z",
                        false,
                        ServiceWarnings.NONE,
                        List.of());
        var caution = Remark.caution("plan.caution.domain", "m3", "rack-z");

        assertThat(inPlace.cautions()).isEmpty();
        assertThat(moved.cautions()).containsExactly(caution);
        assertThat(moved.sheet(ENGLISH).remarks()).containsExactly(caution);
        assertThat(moved.sheet(ENGLISH).commands().lines())
                .containsExactly(
                        "incus cluster set m3 -p failure_domain=rack-z",
                        "incus cluster restore m3");
    }

    private static String failureOfM3(ClusterImage image) {
        var lines = FailureTexts.lines(FailureImpact.of(image, List.of("m3")));
        return ENGLISH.text(new Phrase.Joined(" ", lines));
    }
}
