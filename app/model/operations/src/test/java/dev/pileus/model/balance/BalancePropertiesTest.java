package dev.pileus.model.balance;

import static dev.pileus.model.balance.Sketch.container;
import static dev.pileus.model.balance.Sketch.live;
import static dev.pileus.model.balance.Sketch.replica;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.placement.EligibleMembers;
import dev.pileus.model.health.capacity.Headroom;
import dev.pileus.model.instances.move.InstanceMove;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Clock;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Judges proposals for generated clusters without the search's own model.
class BalancePropertiesTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private record Goal(long onMember, long inDomain, long lacking, double unevenness)
            implements Comparable<Goal> {
        @Override
        public int compareTo(Goal other) {
            return Comparator.comparingLong(Goal::onMember)
                    .thenComparingLong(Goal::inDomain)
                    .thenComparingLong(Goal::lacking)
                    .thenComparingDouble(Goal::unevenness)
                    .compare(this, other);
        }
    }

    @Test
    void everyMoveIsPossibleAndTheResultIsBetterAndFinal() {
        int moved = 0;
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var cluster = generate(random, 2 + random.nextInt(7), 4 + random.nextInt(40), true);
            var limits =
                    new BalanceLimits(seed % 5 == 0 ? 1 + random.nextInt(3) : 1000, seed % 7 == 0);
            var before = goal(cluster);

            var proposal = Balancer.propose(cluster.image(), limits);

            var as = "seed " + seed;
            assertThat(proposal).as(as).isEqualTo(Balancer.propose(cluster.image(), limits));
            assertThat(proposal.moves()).as(as).hasSizeLessThanOrEqualTo(limits.maxMoves());
            assertThat(proposal.moves())
                    .as(as)
                    .map(BalanceProposal.Move::instance)
                    .doesNotHaveDuplicates();
            assertThat(
                            Planner.plan(proposal.request(), PlanFacts.of(cluster.image(), ""))
                                    .obstacles())
                    .as(as)
                    .isEmpty();
            proposal.moves().forEach(move -> carryOut(cluster, move, limits, as));
            proposal.memory()
                    .forEach((member, memory) ->
                            assertThat(memory.after()).as(as).isEqualTo(cluster.used(member)));
            if (!proposal.moves().isEmpty()) {
                assertThat(goal(cluster)).as(as).isLessThan(before);
                moved++;
            }
            if (proposal.moves().size() < limits.maxMoves()) {
                assertThat(Balancer.propose(cluster.image(), limits).moves()).as(as).isEmpty();
            }
        }
        assertThat(moved).isGreaterThan(150);
    }

    private static void carryOut(
            Sketch cluster, BalanceProposal.Move move, BalanceLimits limits, String as) {
        var image = cluster.image();
        var instance = image.instance(move.instance()).orElseThrow();
        var plan =
                InstanceMove.of(
                        image,
                        List.of(move.instance()),
                        move.to(),
                        new StockCommands(image.server().product(), ""));
        var effect = ENGLISH.text(plan.steps().getFirst().effect());
        var before = rules(cluster);

        cluster.move(instance.name(), move.to());

        assertThat(plan.obstacles()).as(as).isEmpty();
        assertThat(plan.cautions())
                .as(as)
                .map(one -> ((Phrase.Keyed) one.headline()).key())
                .allMatch(key -> key.startsWith("apart.") || key.equals("replicas.outage"));
        assertThat(instance.location()).as(as).isEqualTo(move.from());
        assertThat(instance.setting(Instance.EVACUATE)).as(as).isEmpty();
        assertThat(new EligibleMembers(image).of(instance)).as(as).contains(move.to());
        assertThat(cluster.used(move.to())).as(as).isLessThanOrEqualTo(cluster.total(move.to()));
        assertThat(effect.equals("will stay up")).as(as).isEqualTo(move.live());
        assertThat(limits.liveOnly() && effect.startsWith("will stop")).as(as).isFalse();
        assertThat(rules(cluster)).as(as).isLessThanOrEqualTo(before);
    }

    @Test
    void mendsAsManyRulesAsAnExhaustiveSearchWithAsFewMoves() {
        for (int seed = 0; seed < 100; seed++) {
            var cluster = generate(new Random(seed), 3, 6, false);
            cluster.totals.replaceAll((_, _) -> 4096 * Sketch.GIB);
            var proposal = Balancer.propose(cluster.image(), BalanceLimits.DEFAULT);
            var all = new TreeMap<Goal, Integer>();
            enumerate(cluster, 0, 0, moves -> all.merge(rules(cluster), moves, Math::min));

            proposal.moves().forEach(move -> cluster.move(move.instance().name(), move.to()));

            assertThat(Map.entry(rules(cluster), proposal.moves().size()))
                    .as("seed " + seed)
                    .isEqualTo(all.firstEntry());
        }
    }

    @Test
    void comesCloseToTheEvenestMemoryOfAnExhaustiveSearch() {
        var excess = new DoubleSummaryStatistics();
        for (int seed = 0; seed < 100; seed++) {
            var random = new Random(seed);
            var cluster = new Sketch(128, 128, 128);
            for (int index = 0; index < 7; index++) {
                cluster.add(
                        live("v" + index, "m" + (1 + random.nextInt(2)), 4 + random.nextInt(14)));
            }
            var proposal = Balancer.propose(cluster.image(), BalanceLimits.DEFAULT);
            var gaps = new DoubleSummaryStatistics();
            enumerate(
                    cluster,
                    0,
                    0,
                    moves -> gaps.accept(moves <= proposal.moves().size() ? gap(cluster) : 1));

            proposal.moves().forEach(move -> cluster.move(move.instance().name(), move.to()));

            excess.accept(gap(cluster) - gaps.getMin());
        }
        assertThat(excess.getMax()).isLessThanOrEqualTo(BalanceSearch.TOLERANCE);
        assertThat(excess.getAverage()).isLessThan(0.02);
    }

    /// Visits every placement, with the number of moves that lead to it.
    private static void enumerate(Sketch cluster, int index, int moves, IntConsumer visit) {
        if (index == cluster.guests.size()) {
            visit.accept(moves);
            return;
        }
        var guest = cluster.guests.get(index);
        for (var member : cluster.totals.keySet()) {
            cluster.guests.set(index, guest.on(member));
            enumerate(cluster, index + 1, moves + (member.equals(guest.location()) ? 0 : 1), visit);
        }
        cluster.guests.set(index, guest);
    }

    private static Sketch generate(Random random, int members, int instances, boolean mixed) {
        var cluster =
                new Sketch(
                        IntStream.range(0, members)
                                .mapToLong(_ -> 64L << random.nextInt(2))
                                .toArray());
        for (var member : cluster.totals.keySet()) {
            cluster.scene.member(member, "failure_domain", domain(member));
            cluster.scene.groups(member, "default", random.nextInt(3) == 0 ? "slow" : "fast");
        }
        for (int index = 0; index < instances; index++) {
            var member = "m" + (1 + Math.min(random.nextInt(members), random.nextInt(members)));
            int size = 1 + random.nextInt(random.nextInt(8) == 0 ? 40 : 10);
            var guest =
                    !mixed || random.nextBoolean()
                            ? live("i" + index, member, size)
                            : container("i" + index, member, size);
            guest =
                    switch (mixed ? random.nextInt(12) : -1) {
                        case 0 -> guest.status(StatusCode.STOPPED);
                        case 1 -> guest.vm().with(Instance.EVACUATE, "stop");
                        case 2 -> guest.with(Instance.CLUSTER_GROUP, "fast");
                        default -> guest;
                    };
            if (cluster.used(member) + Sketch.bytes(guest) <= cluster.total(member)) {
                cluster.add(
                        random.nextInt(3) == 0
                                ? guest
                                : replica(guest, "r" + random.nextInt(1 + instances / 5)));
            }
        }
        return cluster;
    }

    private static String domain(String member) {
        return "rack" + (Integer.parseInt(member.substring(1)) - 1) / 2;
    }

    private static Goal goal(Sketch cluster) {
        var headroom = Headroom.estimator(cluster.image());
        var members = cluster.totals.keySet();
        var rules = rules(cluster);
        return new Goal(
                rules.onMember,
                rules.inDomain,
                members.stream().filter(one -> !headroom.apply(List.of(one)).fits()).count(),
                members.stream()
                        .mapToDouble(
                                one -> Math.pow((double) cluster.used(one), 2) / cluster.total(one))
                        .sum());
    }

    private static Goal rules(Sketch cluster) {
        return new Goal(
                pairs(cluster, member -> member),
                pairs(cluster, BalancePropertiesTest::domain),
                0,
                0);
    }

    private static long pairs(Sketch cluster, UnaryOperator<String> place) {
        return cluster.guests.stream()
                .filter(one -> one.config().containsKey(ApartRules.KEY))
                .collect(
                        Collectors.groupingBy(
                                one ->
                                        one.config().get(ApartRules.KEY)
                                                + place.apply(one.location()),
                                Collectors.counting()))
                .values()
                .stream()
                .mapToLong(count -> count * (count - 1) / 2)
                .sum();
    }

    private static double gap(Sketch cluster) {
        var shares =
                cluster.totals.keySet().stream()
                        .mapToDouble(one -> (double) cluster.used(one) / cluster.total(one))
                        .summaryStatistics();
        return shares.getMax() - shares.getMin();
    }
}
