package dev.pileus.model.balance;

import dev.pileus.model.balance.Layout.Host;
import dev.pileus.model.balance.Layout.Item;
import dev.pileus.model.balance.moves.BalanceRequest.Move;
import dev.pileus.model.balance.moves.BalanceRequest.Reason;
import dev.pileus.model.balance.moves.MoveForecast;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The moves chosen so far, which the layout always reflects. Each is possible after the earlier
/// ones, and no instance moves twice.
final class MoveList {
    private final MoveForecast forecast;
    private final int most;
    private final Refusals refusals = new Refusals();
    private List<Entry> entries = new ArrayList<>();
    private @Nullable Remark firstObstacle;

    record Entry(Item item, Host to, Move move) {
        static Entry of(Item item, Host to, Reason reason) {
            boolean live = item.instance.isUp() && !item.restarts;
            return new Entry(
                    item,
                    to,
                    new Move(InstanceKey.of(item.instance), item.home.name, to.name, live, reason));
        }
    }

    /// Remembers the moves that have failed, and gives up an instance or a target, and at last the
    /// search, after so many failures that the rest are unlikely to differ.
    static final class Refusals {
        private static final int PER_INSTANCE = 16;
        private static final int PER_TARGET = 64;
        private static final int IN_ALL = 4000;

        private final Map<Item, Set<Host>> ofItem = new HashMap<>();
        private final Map<Host, Integer> ofTarget = new HashMap<>();
        private int count;

        void add(Item item, Host to) {
            ofItem.computeIfAbsent(item, _ -> new HashSet<>()).add(to);
            ofTarget.merge(to, 1, Integer::sum);
            count++;
        }

        boolean has(Item item, Host to) {
            var hosts = ofItem.getOrDefault(item, Set.of());
            return hosts.contains(to)
                    || hosts.size() >= PER_INSTANCE
                    || ofTarget.getOrDefault(to, 0) >= PER_TARGET
                    || count >= IN_ALL;
        }
    }

    MoveList(MoveForecast forecast, int most) {
        this.forecast = forecast;
        this.most = most;
    }

    List<Entry> entries() {
        return List.copyOf(entries);
    }

    /// Returns why the forecast has first refused a move.
    Optional<Remark> firstObstacle() {
        return Optional.ofNullable(firstObstacle);
    }

    boolean isFull() {
        return entries.size() >= most;
    }

    boolean isRefused(Item item, Host to) {
        return refusals.has(item, to);
    }

    /// Adds a move, or changes the target of an instance that moves already. Returns false, and
    /// changes nothing, if that is not possible.
    boolean add(Item item, Host to, Reason reason) {
        if (item.at == item.home) {
            var entry = Entry.of(item, to, reason);
            if (isFull() || !passes(entries, entry)) {
                return false;
            }
            item.place(to);
            return entries.add(entry);
        }
        return replace(item, item, to);
    }

    /// Puts another move in the place of an instance's move, or else at the end. Returns false, and
    /// changes nothing, if that is not possible.
    boolean replace(Item moved, Item item, Host to) {
        var old = entries();
        var others = old.stream().filter(one -> one.item != moved).toList();
        int index = old.stream().map(Entry::item).toList().indexOf(moved);
        var entry = Entry.of(item, to, old.get(index).move.reason());
        for (int position : List.of(index, others.size())) {
            var changed = new ArrayList<>(others);
            if (to != item.home) {
                changed.add(position, entry);
            }
            if (reset(changed)
                    && (to == item.home || passes(changed.subList(0, position), entry))) {
                return true;
            }
        }
        reset(old);
        return false;
    }

    /// Replaces all moves. Returns whether each has room, and none gathers replicas.
    boolean reset(List<Entry> others) {
        entries.forEach(one -> one.item.place(one.item.home));
        entries = new ArrayList<>(others);
        boolean possible = true;
        for (var one : entries) {
            possible &= one.item.fits(one.to) && one.item.spreads(one.to) >= 0;
            one.item.place(one.to);
        }
        return possible;
    }

    /// Drops the moves from the first that the forecast refuses, since a changed target changes the
    /// state in which later moves were checked.
    void verify() {
        int count = 0;
        while (count < entries.size() && passes(entries.subList(0, count), entries.get(count))) {
            count++;
        }
        reset(entries.subList(0, count));
    }

    private boolean passes(List<Entry> earlier, Entry next) {
        var obstacles = forecast.obstacles(earlier.stream().map(Entry::move).toList(), next.move);
        if (!obstacles.isEmpty()) {
            refusals.add(next.item, next.to);
            firstObstacle = firstObstacle().orElse(obstacles.getFirst());
        }
        return obstacles.isEmpty();
    }
}
