package dev.pileus.model.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.Ground;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.model.forecast.maintenance.RemovalForecast;
import dev.pileus.model.forecast.status.FailureTexts;
import dev.pileus.model.forecast.status.QuorumTexts;
import dev.pileus.model.forecast.status.RebootWords;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/// Generates clusters with a hidden truth, shows the console what it could observe of them, and
/// compares its verdicts with the truth.
class VerdictPropertiesTest {
    private static final String SEED = "20261226";
    private static final int TRIES = 1500;

    /// What the console has observed of a member, and whether the member really runs.
    enum Evidence {
        ANSWERS(true),
        SILENT(false),
        JUST_DIED(false),
        ONLY_SLOW(true),
        UNPROBED_DEAD(false),
        UNPROBED_ALIVE(true);

        private final boolean runs;

        Evidence(boolean runs) {
            this.runs = runs;
        }
    }

    enum View {
        WHOLE,
        RESTRICTED,
        INSTANCES_UNREAD,
        INSTANCES_PENDING,
        MEMBERS_UNREAD,
        DISCONNECTED,
        TWO_LEADERS;

        boolean knowsMembers() {
            return this != MEMBERS_UNREAD && this != DISCONNECTED && this != TWO_LEADERS;
        }
    }

    record Member(boolean votes, String status, Evidence evidence) {}

    /// The first member leads.
    record World(Software software, List<Member> members, View view) {
        ClusterImage image() {
            var scene = Scene.of(software);
            for (int i = 0; i < members.size(); i++) {
                add(scene, i);
            }
            return (switch (view) {
                        case WHOLE -> scene;
                        case RESTRICTED -> scene.restricted();
                        case INSTANCES_UNREAD -> scene.unread(Part.INSTANCES, "timeout");
                        case INSTANCES_PENDING -> scene.pending(Part.INSTANCES);
                        case MEMBERS_UNREAD -> scene.unread(Part.MEMBERS, "timeout");
                        case DISCONNECTED -> scene.interrupted(new Trouble.NoAnswer("timeout"));
                        case TWO_LEADERS -> scene.namesLeader("m1", "m1");
                    })
                    .image();
        }

        private void add(Scene scene, int index) {
            var member = members.get(index);
            var name = "m" + index;
            var roles =
                    index == 0
                            ? List.of("database-leader", "database")
                            : List.of(member.votes() ? "database" : "database-standby");
            boolean online = member.status().equals("Online");
            scene.member(name, "roles", roles).status(member.status(), name);
            switch (member.evidence()) {
                case ANSWERS -> {}
                case SILENT ->
                        scene.silent(name).status(online ? "Offline" : member.status(), name);
                case JUST_DIED, ONLY_SLOW -> scene.justSilent(name);
                case UNPROBED_DEAD, UNPROBED_ALIVE ->
                        scene.reach(Reachability.UNPROBED, name)
                                .status(online ? "Evacuated" : member.status(), name);
            }
        }

        private boolean votes(int index) {
            return index == 0 || members.get(index).votes();
        }

        /// Returns how many voters could still fail; negative without a majority.
        int spare(Predicate<Evidence> counts, Set<Integer> down) {
            var voters = IntStream.range(0, members.size()).filter(this::votes).boxed().toList();
            long left =
                    voters.stream()
                            .filter(i ->
                                    !down.contains(i) && counts.test(members.get(i).evidence()))
                            .count();
            return (int) left - (voters.size() / 2 + 1);
        }

        int reallySpare(Set<Integer> down) {
            return spare(evidence -> evidence.runs, down);
        }

        int visiblySpare(Set<Integer> down) {
            return spare(Evidence.ANSWERS::equals, down);
        }
    }

    @Provide
    Arbitrary<World> worlds() {
        var evidence =
                Arbitraries.frequencyOf(
                        Tuple.of(3, Arbitraries.just(Evidence.ANSWERS)),
                        Tuple.of(2, Arbitraries.of(Evidence.class)));
        var member =
                Combinators.combine(
                                Arbitraries.of(true, true, false),
                                Arbitraries.of(
                                        "Online",
                                        "Online",
                                        "Evacuated",
                                        "Evacuating",
                                        "Restoring",
                                        "Blocked"),
                                evidence)
                        .as(Member::new);
        var view = Arbitraries.oneOf(Arbitraries.just(View.WHOLE), Arbitraries.of(View.class));
        return Combinators.combine(
                        Arbitraries.of(Software.class),
                        member.list().ofMinSize(2).ofMaxSize(9),
                        view)
                .as(World::new);
    }

    @Property(seed = SEED, tries = TRIES)
    void theQuorumSurvivesWhatTheAnsweringVotersSurvive(@ForAll("worlds") World world) {
        var image = world.image();
        var quorum = Quorum.of(image);

        assertThat(quorum.holds())
                .isEqualTo(world.view().knowsMembers() && world.visiblySpare(Set.of()) >= 0);
        if (quorum.holds()) {
            assertThat(quorum.survives())
                    .isEqualTo(world.visiblySpare(Set.of()))
                    .isLessThanOrEqualTo(world.reallySpare(Set.of()));
        } else if (quorum.state() == Quorum.State.LOST) {
            assertThat(world.reallySpare(Set.of())).isNegative();
        } else {
            assertThat(Doubt.aboutQuorum(image)).as("the reason").isNotEmpty();
        }
    }

    @Property(seed = SEED, tries = TRIES)
    void aRebootIsSafeExactlyIfTheOtherAnsweringVotersAreAMajority(@ForAll("worlds") World world) {
        var image = world.image();
        for (int i = 0; i < world.members().size(); i++) {
            var verdict = MemberVerdict.of(image, "m" + i);
            boolean proven =
                    world.view() == View.WHOLE
                            && world.members().get(i).evidence() == Evidence.ANSWERS
                            && world.visiblySpare(Set.of(i)) >= 0;

            assertThat(verdict.answer() == Answer.NOW).as("m%d: %s", i, verdict).isEqualTo(proven);
            assertThat(RebootWords.tone(verdict.answer()) == Tone.OK).isEqualTo(proven);
            if (verdict.answer() == Answer.UNKNOWN) {
                assertThat(List.of(verdict.database(), verdict.instances()))
                        .filteredOn(aspect -> aspect.answer() == Answer.UNKNOWN)
                        .isNotEmpty()
                        .allSatisfy(aspect ->
                                assertThat(aspect.grounds())
                                        .singleElement()
                                        .isInstanceOf(Ground.Uncertain.class));
            }
        }
    }

    @Property(seed = SEED, tries = TRIES)
    void aFailureIsSurvivedExactlyIfTheAnsweringVotersAreAMajority(
            @ForAll("worlds") World world,
            @ForAll @Size(max = 3) Set<@IntRange(max = 8) Integer> down) {
        var impact = FailureImpact.of(world.image(), down.stream().map(i -> "m" + i).toList());
        boolean proven = world.view().knowsMembers() && world.visiblySpare(down) >= 0;

        assertThat(impact.after().holds()).isEqualTo(proven);
        assertThat(FailureTexts.tone(impact) == Tone.OK)
                .isEqualTo(proven && world.view() == View.WHOLE);
    }

    @Property(seed = SEED, tries = TRIES)
    void anEvacuationIsGreenOnlyIfTheMemberMayGoDownAfterwards(@ForAll("worlds") World world) {
        var image = world.image();
        for (int i = 0; i < world.members().size(); i++) {
            var plan = EvacuationForecast.of(image, "m" + i, EvacuationMode.AUTOMATIC);
            boolean handsOver = world.software() == Software.LXD_6_9;
            if (!handsOver) {
                assertThat(QuorumTexts.of(plan.member(), plan.quorum()).tone() == Tone.OK)
                        .isEqualTo(
                                world.view().knowsMembers() && world.visiblySpare(Set.of(i)) >= 0);
            }
        }
    }

    @Property(seed = SEED, tries = TRIES)
    void noRemovalOfAnOfflineLeaderIsOffered(@ForAll("worlds") World world) {
        var image = world.image();
        boolean offline = image.leader().orElseThrow().condition() == MemberStatus.OFFLINE;

        assertThat(
                        offline
                                && RemovalForecast.of(image, "m0", Optional.of(Map.of()), "")
                                        .obstacles()
                                        .isEmpty())
                .isFalse();
    }

    @Property(seed = SEED, tries = TRIES)
    void noRemovalIsOfferedThatCostsTheQuorum(@ForAll("worlds") World world) {
        var image = world.image();
        var voters = image.members().stream().filter(one -> one.member().isVoter()).toList();
        for (var voter : voters) {
            if (voters.size() > 1
                    && RemovalForecast.of(image, voter.name(), Optional.of(Map.of()), "")
                            .obstacles()
                            .isEmpty()) {
                long others =
                        voters.stream().filter(one -> !one.equals(voter) && one.answers()).count();
                assertThat(others * 2).isGreaterThan(voters.size() - 1);
            }
        }
    }
}
