package dev.pileus.model.balance;

import dev.pileus.model.balance.Layout.Host;
import dev.pileus.model.balance.Layout.Item;
import dev.pileus.model.balance.MoveList.Refusals;
import dev.pileus.model.balance.moves.BalanceRequest.Reason;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Stream;

/// Takes the best move for one goal after the other, in rounds, until a round changes nothing.
/// Every change lowers, in this order, the replicas that share a member, those that share a domain,
/// the members that cannot be evacuated, or the unevenness of memory; so the search ends.
final class BalanceSearch {
    /// The difference between two members' shares of memory up to which they count as even.
    static final double TOLERANCE = 0.10;

    /// By how much a restart, and a live move, must narrow that difference.
    private static final double RESTART_GAIN = 0.03;

    private static final double LIVE_GAIN = 0.01;

    /// How many instances and targets are compared for one move; further ones only if none helps.
    private static final int ITEMS = 256;

    private static final int TARGETS = 16;

    /// The most moves that clear room for one purpose, and the most purposes tried in a round.
    private static final int CLEARING = 8;

    private final Layout layout;
    private final MoveList moves;
    private final List<Boolean> restartPhases;
    private Refusals failed = new Refusals();
    private boolean mayRestart;

    /// The number of members that cannot be evacuated, while memory is evened out.
    private long lacking;

    private record Choice(Item item, Host to) {}

    BalanceSearch(Layout layout, MoveList moves, boolean liveOnly) {
        this.layout = layout;
        this.moves = moves;
        restartPhases = liveOnly ? List.of(false) : List.of(false, true);
    }

    void run() {
        List<MoveList.Entry> before;
        do {
            before = moves.entries();
            failed = new Refusals();
            liveFirst(() -> spreadReplicas(Layout.SAME_MEMBER / 2));
            liveFirst(() -> spreadReplicas(1));
            liveFirst(this::clearForReplicas);
            liveFirst(this::clearForEvacuations);
            liveFirst(this::evenMemory);
        } while (!moves.entries().equals(before));
        moves.verify();
    }

    private void liveFirst(Runnable goal) {
        for (boolean restarts : restartPhases) {
            mayRestart = restarts;
            goal.run();
        }
    }

    private void spreadReplicas(long least) {
        var crowded = layout.replicas.stream().filter(item -> isCrowded(item, least)).toList();
        improve(
                () -> crowded.stream().filter(item -> isCrowded(item, least)),
                (item, to) -> item.spreads(to) < least ? 0 : item.spreads(to) + evenness(item, to),
                choice -> moves.add(choice.item, choice.to, Reason.APART));
    }

    private boolean isCrowded(Item item, long least) {
        return item.crowding(item.at) >= (layout.hasDomains ? least : Layout.SAME_MEMBER);
    }

    /// Moves other instances off a member that a replica should go to, but that is too full.
    private void clearForReplicas() {
        layout.replicas.stream()
                .filter(item -> mayMove(item) && isCrowded(item, 1))
                .flatMap(item ->
                        layout.roomiest().stream()
                                .filter(to ->
                                        isOpen(item, to) && !item.fits(to) && item.spreads(to) > 0)
                                .limit(2)
                                .map(to -> new Choice(item, to)))
                .limit(ITEMS)
                .toList()
                .forEach(this::clearFor);
    }

    private void clearFor(Choice wish) {
        var item = wish.item;
        boolean inDoubt = !item.fits(wish.to) && item.leastNeeded() <= wish.to.mostFree();
        if (item.spreads(wish.to) > 0 && !(mayRestart && inDoubt)) {
            var before = moves.entries();
            clear(
                    () -> wish.to.items.stream(),
                    () -> Math.max(0, item.needed - wish.to.free()),
                    Reason.APART);
            if (!(item.fits(wish.to)
                    && item.spreads(wish.to) > 0
                    && moves.add(item, wish.to, Reason.APART))) {
                moves.reset(before);
            }
        }
    }

    /// Gathers free memory where an evacuation needs it. Keeps the moves only if they succeed.
    private void clearForEvacuations() {
        long free = layout.hosts.stream().mapToLong(Host::free).sum();
        // No move helps if all free memory together is too little.
        Predicate<Host> hopeful =
                host ->
                        host.items.stream()
                                        .filter(item -> item.evacuated)
                                        .mapToLong(item -> item.bytes)
                                        .sum()
                                <= free - host.free();
        for (var host : layout.lacking().stream().filter(hopeful).limit(CLEARING).toList()) {
            if (mayRestart && !layout.surelyLacks(host)) {
                continue;
            }
            var before = moves.entries();
            int count = layout.lacking().size();
            clear(() -> blocking(host), () -> Layout.lack(host, layout.roomiest()), Reason.ROOM);
            if (layout.lacking().size() >= count) {
                moves.reset(before);
            }
        }
    }

    /// Returns the instances of a member, and of the roomiest members that its largest may go to.
    private Stream<Item> blocking(Host host) {
        var largest =
                Collections.max(
                        host.items,
                        Comparator.comparingLong(item -> item.evacuated ? item.needed : -1));
        var others =
                layout.roomiest().stream()
                        .filter(one -> one != host && largest.targets.get(one.index))
                        .limit(3);
        return Stream.concat(Stream.of(host), others).flatMap(one -> one.items.stream());
    }

    /// Lowers a shortfall in bytes by a few moves, each the one that lowers it most.
    private void clear(Supplier<Stream<Item>> candidates, LongSupplier shortfall, Reason reason) {
        for (int step = 0; step < CLEARING && shortfall.getAsLong() > 0; step++) {
            long before = shortfall.getAsLong();
            var best =
                    best(
                            candidates
                                    .get()
                                    .filter(item -> mayMove(item) && freesRoom(item))
                                    .limit(ITEMS)
                                    .toList(),
                            nearest(),
                            (item, to) -> {
                                long gain = item.fits(to) ? before - with(item, to, shortfall) : 0;
                                return gain > 0 ? gain + evenness(item, to) : 0;
                            });
            if (best.isEmpty()) {
                return;
            }
            if (!moves.add(best.get().item, best.get().to, reason)) {
                failed.add(best.get().item, best.get().to);
            }
        }
    }

    /// Returns whether most of the room that a move is planned to free is neither a guess nor the
    /// instance's page cache.
    private static boolean freesRoom(Item item) {
        return item.held > item.bytes / 2;
    }

    private void evenMemory() {
        lacking = layout.lacking().size();
        moves.entries().forEach(one -> exchange(one.item()));
        lacking = layout.lacking().size();
        improve(
                () -> {
                    var hosts = layout.emptiest();
                    return hosts.reversed().stream()
                            .takeWhile(one -> one.share() - hosts.getFirst().share() > TOLERANCE)
                            .flatMap(one -> one.items.stream());
                },
                (item, to) -> isWorthwhile(item, to) ? 1 + evenness(item, to) : 0,
                this::addUnlessRoomIsLost);
    }

    /// Replaces an instance's move by a better one from the same member, which may spare a move.
    private void exchange(Item moved) {
        var target = moved.at;
        moved.place(moved.home);
        long spread = moved.spreads(target);
        double least = levels(moved, target) + LIVE_GAIN * LIVE_GAIN * moved.home.total;
        var best =
                best(
                        moved.home.items.stream()
                                .filter(one ->
                                        one.at == one.home
                                                && !one.pinned
                                                && !one.guessed
                                                && (moved.restarts || !one.restarts))
                                .toList(),
                        nearest(),
                        (item, to) ->
                                levels(item, to) > least && item.spreads(to) >= spread
                                        ? 1 + evenness(item, to)
                                        : 0);
        moved.place(target);
        best.ifPresent(choice -> {
            var before = moves.entries();
            if (moves.replace(moved, choice.item, choice.to) && layout.lacking().size() > lacking) {
                moves.reset(before);
            }
        });
    }

    /// Returns by how much a move lowers the sum of used² / total, which is least when all members
    /// use the same share of their memory.
    private static double levels(Item item, Host to) {
        return item.held * (2 * (item.at.share() - to.share()) - item.shift(to));
    }

    private boolean addUnlessRoomIsLost(Choice choice) {
        long after = with(choice.item, choice.to, () -> layout.lacking().size());
        boolean added = after <= lacking && moves.add(choice.item, choice.to, Reason.MEMORY);
        lacking = added ? after : lacking;
        return added;
    }

    /// Returns whether a move narrows the gap between two members by enough. On a member with many
    /// small instances, none of which does, half of an average instance is enough.
    private static boolean isWorthwhile(Item item, Host to) {
        double average = item.at.share() / item.at.items.size();
        double least = Math.min(item.restarts ? RESTART_GAIN : LIVE_GAIN, average);
        return item.at.lead(to) > TOLERANCE && narrows(item, to) >= least;
    }

    private static double narrows(Item item, Host to) {
        double gap = item.at.lead(to);
        return gap - Math.abs(gap - item.shift(to));
    }

    /// Attempts the move with the highest positive score until there is none.
    private void improve(
            Supplier<Stream<Item>> candidates,
            ToDoubleBiFunction<Item, Host> score,
            Predicate<Choice> attempt) {
        var stuck = new HashSet<Item>();
        while (true) {
            var items =
                    candidates
                            .get()
                            .filter(item -> mayMove(item) && !stuck.contains(item))
                            .limit(ITEMS)
                            .toList();
            if (items.isEmpty()) {
                return;
            }
            var best =
                    best(items, nearest(), score).or(() -> best(items, layout.emptiest(), score));
            if (best.isEmpty()) {
                stuck.addAll(items);
            } else if (!attempt.test(best.get())) {
                failed.add(best.get().item, best.get().to);
            }
        }
    }

    private List<Host> nearest() {
        return layout.emptiest().stream().limit(TARGETS).toList();
    }

    private Optional<Choice> best(
            List<Item> items, List<Host> hosts, ToDoubleBiFunction<Item, Host> score) {
        Choice best = null;
        double highest = 0;
        for (var item : items) {
            for (var to : hosts) {
                double value = to == item.at ? 0 : score.applyAsDouble(item, to);
                if (value > highest && item.fits(to) && isOpen(item, to) && item.spreads(to) >= 0) {
                    highest = value;
                    best = new Choice(item, to);
                }
            }
        }
        return Optional.ofNullable(best);
    }

    private boolean mayMove(Item item) {
        return !item.pinned
                && (item.at != item.home || (!moves.isFull() && (mayRestart || !item.restarts)));
    }

    private boolean isOpen(Item item, Host to) {
        return item.targets.get(to.index) && !failed.has(item, to) && !moves.isRefused(item, to);
    }

    /// Returns a value between -0.5 and 0.5 that rises with the gain in evenness.
    private double evenness(Item item, Host to) {
        return Math.clamp(item.evens(to, layout.mean) / 4, -0.4, 0.4);
    }

    /// Returns a figure as it would be after a move.
    private static long with(Item item, Host to, LongSupplier figure) {
        var from = item.at;
        item.place(to);
        long value = figure.getAsLong();
        item.place(from);
        return value;
    }
}
