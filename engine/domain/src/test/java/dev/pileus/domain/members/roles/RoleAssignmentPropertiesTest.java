package dev.pileus.domain.members.roles;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.members.roles.RoleAssignment.RoleCandidate;
import dev.pileus.domain.members.roles.RoleAssignment.RoleLimits;
import dev.pileus.domain.members.roles.RoleAssignment.RoleStep;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;

/// Clusters of 1 to 12 members with any roles, failure domains and outages, led by member 1.
@PropertyDefaults(tries = 2000)
class RoleAssignmentPropertiesTest {
    private static final String SEED = "1";
    private static final long LEADER = 1;

    @Property(seed = SEED)
    void everyStepIsSafe(@ForAll("clusters") Cluster cluster) {
        assertSafe(cluster, cluster.steps());
    }

    @Property(seed = SEED)
    void everyStepBeforeAStopOrARemovalIsSafe(
            @ForAll("clusters") Cluster cluster, @ForAll @IntRange(max = 11) int index) {
        long member = index % cluster.members().size() + 1L;

        assertSafe(cluster, RoleAssignment.beforeStop(cluster.members(), cluster.limits(), member));
        assertSafe(
                cluster, RoleAssignment.beforeRemoval(cluster.members(), cluster.limits(), member));
    }

    @Property(seed = SEED)
    void theLeaderKeepsItsVote(@ForAll("clusters") Cluster cluster) {
        assertThat(cluster.steps()).noneMatch(step -> step.changes().containsKey(LEADER));
    }

    @Property(seed = SEED)
    void theLimitsAreKept(@ForAll("clusters") Cluster cluster) {
        var after = cluster.after(cluster.steps());

        assertThat(after.count(RoleCandidate::votes))
                .isOdd()
                .isLessThanOrEqualTo(cluster.limits().voters());
        assertThat(after.count(member -> member.current() == DatabaseRole.STANDBY))
                .isLessThanOrEqualTo(cluster.limits().standbys());
    }

    @Property(seed = SEED)
    void aSecondRoundChangesNothing(@ForAll("clusters") Cluster cluster) {
        assertThat(cluster.after(cluster.steps()).steps()).isEmpty();
    }

    @Property(seed = SEED)
    void theOrderOfTheMembersDoesNotMatter(@ForAll("clusters") Cluster cluster) {
        var reversed = new Cluster(cluster.members().reversed(), cluster.limits());

        assertThat(reversed.steps()).isEqualTo(cluster.steps());
    }

    /// Each step leaves a majority online, promotes only online members, and adds and removes at
    /// most one voter.
    private static void assertSafe(Cluster cluster, List<RoleStep> steps) {
        var before = cluster;
        for (var step : steps) {
            var after = before.after(List.of(step));
            var added = after.votersNotIn(before);
            assertThat(after.hasQuorum()).as("quorum after %s", step).isTrue();
            assertThat(added).hasSizeLessThanOrEqualTo(1).allMatch(RoleCandidate::online);
            assertThat(before.votersNotIn(after)).hasSizeLessThanOrEqualTo(1);
            before = after;
        }
    }

    @Provide
    Arbitrary<Cluster> clusters() {
        var members =
                Combinators.combine(
                                Arbitraries.of("a", "b", "c", "d"),
                                Arbitraries.of(DatabaseRole.class),
                                Arbitraries.frequency(Tuple.of(3, true), Tuple.of(1, false)),
                                Arbitraries.frequency(Tuple.of(4, false), Tuple.of(1, true)))
                        .as((domain, role, online, inMaintenance) ->
                                new RoleCandidate(0, domain, role, online, inMaintenance))
                        .list()
                        .ofMinSize(1)
                        .ofMaxSize(12)
                        .map(RoleAssignmentPropertiesTest::numbered);
        var limits =
                Combinators.combine(Arbitraries.of(3, 5, 7), Arbitraries.integers().between(0, 5))
                        .as(RoleLimits::new);
        // without a quorum there is no leader to assign roles
        return Combinators.combine(members, limits).as(Cluster::new).filter(Cluster::hasQuorum);
    }

    private static List<RoleCandidate> numbered(List<RoleCandidate> drawn) {
        var members = new ArrayList<RoleCandidate>();
        for (var member : drawn) {
            long id = members.size() + 1L;
            members.add(
                    new RoleCandidate(
                            id,
                            member.domain(),
                            id == LEADER ? DatabaseRole.VOTER : member.current(),
                            id == LEADER || member.online(),
                            member.inMaintenance()));
        }
        return members;
    }

    record Cluster(List<RoleCandidate> members, RoleLimits limits) {
        List<RoleStep> steps() {
            return RoleAssignment.steps(members, limits, OptionalLong.of(LEADER));
        }

        Cluster after(List<RoleStep> steps) {
            var changed = new ArrayList<>(members);
            for (var step : steps) {
                changed.replaceAll(member ->
                        member.as(step.changes().getOrDefault(member.id(), member.current())));
            }
            return new Cluster(changed, limits);
        }

        boolean hasQuorum() {
            return count(member -> member.votes() && member.online()) * 2
                    > count(RoleCandidate::votes);
        }

        List<RoleCandidate> votersNotIn(Cluster other) {
            return members.stream()
                    .filter(member -> member.votes() && !other.members.contains(member))
                    .toList();
        }

        long count(Predicate<RoleCandidate> counted) {
            return members.stream().filter(counted).count();
        }
    }
}
