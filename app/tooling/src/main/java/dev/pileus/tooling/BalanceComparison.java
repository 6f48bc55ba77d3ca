package dev.pileus.tooling;

import dev.pileus.base.Subprocess;
import dev.pileus.model.balance.BalanceLimits;
import dev.pileus.model.balance.Balancer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/// Runs `./pileus bench balance`: gives Balance and Ganeti's `hbal` the same generated clusters.
public final class BalanceComparison {
    private static final int CLUSTERS = 20;
    private static final Pattern MOVE = Pattern.compile("(?m)^ *\\d+\\. (\\S+) +\\S+ +=> (\\S+)");

    private record State(long broken, double spread) {
        /// Returns the number of moves after which a series is first as good as this state.
        long reachedAfter(List<State> series) {
            return series.stream()
                    .takeWhile(one -> one.broken > broken || one.spread > spread + 1e-9)
                    .count();
        }
    }

    private BalanceComparison() {}

    /// Prints the comparison.
    ///
    /// @param arguments the seconds that `hbal` gets for a large cluster
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var patience = Duration.ofSeconds(Long.parseLong(arguments[0]));
        time(100, 2_000, patience);
        time(1_000, 20_000, patience);
        System.out.println(
                "members instances | broken rules: before, Balance, hbal | spread: likewise | moves to the worse of both results: Balance, hbal");
        for (int seed = 0; seed < CLUSTERS; seed++) {
            compare(seed, 3 + seed / 2, (3 + seed / 2) * (8 + 4 * (seed % 2)));
        }
    }

    private static void compare(int seed, int members, int instances)
            throws IOException, InterruptedException {
        var cluster = new GeneratedCluster(seed, members, instances);
        var theirMoves =
                MOVE.matcher(hbal(cluster, Duration.ofMinutes(10)).orElseThrow())
                        .results()
                        .map(one -> Map.entry(one.group(1), one.group(2)))
                        .toList();
        var ourMoves =
                Balancer.propose(cluster.image(), BalanceLimits.DEFAULT).moves().stream()
                        .map(one -> Map.entry(one.instance().name(), one.to()))
                        .toList();
        var ours = states(cluster, ourMoves);
        var theirs = states(new GeneratedCluster(seed, members, instances), theirMoves);
        var goal =
                new State(
                        Math.max(ours.getLast().broken, theirs.getLast().broken),
                        Math.max(ours.getLast().spread, theirs.getLast().spread));
        System.out.printf(
                Locale.ROOT,
                "%2d %3d | %2d %d %d | %4.1f %3.1f %3.1f | %2d %2d%n",
                members,
                instances,
                ours.getFirst().broken,
                ours.getLast().broken,
                theirs.getLast().broken,
                ours.getFirst().spread,
                ours.getLast().spread,
                theirs.getLast().spread,
                goal.reachedAfter(ours),
                goal.reachedAfter(theirs));
    }

    /// Returns the state before the moves and after each.
    private static List<State> states(
            GeneratedCluster cluster, List<Map.Entry<String, String>> moves) {
        var states = new ArrayList<>(List.of(new State(cluster.brokenRules(), cluster.spread())));
        for (var move : moves) {
            cluster.move(move.getKey(), move.getValue());
            states.add(new State(cluster.brokenRules(), cluster.spread()));
        }
        return states;
    }

    private static void time(int members, int instances, Duration patience)
            throws IOException, InterruptedException {
        var cluster = new GeneratedCluster(0, members, instances);
        var image = cluster.image();
        long start = System.nanoTime();
        var moves = Balancer.propose(image, BalanceLimits.DEFAULT).moves();
        long between = System.nanoTime();
        boolean ended = hbal(cluster, patience).isPresent();
        long end = System.nanoTime();
        moves.forEach(move -> cluster.move(move.instance().name(), move.to()));
        System.out.printf(
                Locale.ROOT,
                "%d members, %d instances: Balance %.1f s (%d moves, %d broken rules, spread %.1f), hbal %s%.1f s%n",
                members,
                instances,
                (between - start) / 1e9,
                moves.size(),
                cluster.brokenRules(),
                cluster.spread(),
                ended ? "" : "stopped after ",
                (end - between) / 1e9);
    }

    /// Returns what `hbal` prints; empty if it does not end in time.
    private static Optional<String> hbal(GeneratedCluster cluster, Duration patience)
            throws IOException, InterruptedException {
        try {
            var result =
                    Subprocess.start(
                                    new ProcessBuilder("hbal", "-t", "/dev/stdin", "--ignore-dynu"))
                            .input(cluster.ganeti())
                            .await(patience);
            if (!result.succeeded()) {
                throw new IOException("hbal has failed: " + result.errors());
            }
            return Optional.of(result.output());
        } catch (TimeoutException slow) {
            return Optional.empty();
        }
    }
}
