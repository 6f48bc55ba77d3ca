package dev.pileus.model.balance;

import dev.pileus.model.balance.BalanceProposal.Memory;
import dev.pileus.model.balance.BalanceProposal.Move;
import dev.pileus.model.balance.Layout.Host;
import dev.pileus.model.balance.MoveList.Entry;
import dev.pileus.model.balance.moves.BalanceRequest.Reason;
import dev.pileus.model.balance.moves.MoveForecast;
import dev.pileus.model.balance.moves.MoveTerms;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.ApartRules.Break;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.health.capacity.Headroom;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Searches for the moves that balance a cluster, and words the result.
public final class Balancer {
    private static final int NAMED = 4;

    private final ClusterImage image;
    private final BalanceLimits limits;
    private final MoveTerms terms;
    private final MoveForecast forecast;
    private final Layout layout;
    private final MoveList moves;

    private Balancer(ClusterImage image, BalanceLimits limits) {
        this.image = image;
        this.limits = limits;
        terms = new MoveTerms(image);
        forecast = new MoveForecast(image, terms, "");
        layout = new Layout(image, terms);
        moves = new MoveList(forecast, limits.maxMoves());
    }

    /// Proposes the same moves for the same state. Asks no server, but takes seconds for the
    /// largest clusters. Moves a container for its memory only if `HeldMemory` has measured it.
    public static BalanceProposal propose(ClusterImage image, BalanceLimits limits) {
        if (Headroom.of(image, List.of()) instanceof Headroom.Unknown(var reason)) {
            return impossible(reason);
        }
        var balancer = new Balancer(image, limits);
        return balancer.layout.hosts.size() < 2
                ? impossible(Phrase.of("balance.tooFew"))
                : balancer.propose();
    }

    private static BalanceProposal impossible(Phrase reason) {
        return new BalanceProposal(List.of(), Map.of(), Phrase.of("balance.impossible"), reason);
    }

    private BalanceProposal propose() {
        double fullest = shares().getMax();
        int lacking = layout.lacking().size();
        new BalanceSearch(layout, moves, limits.liveOnly()).run();
        var entries = moves.entries();
        var after = forecast.after(entries.stream().map(Entry::move).toList());

        var gains = new ArrayList<Phrase>();
        spread(entries).ifPresent(gains::add);
        if (layout.lacking().size() < lacking) {
            gains.add(Phrase.of("balance.gain.room", entries.size()));
        }
        if (shares().getMax() < fullest - 0.01) {
            gains.add(
                    Phrase.of(
                            "balance.gain.fullest",
                            entries.size(),
                            percent(fullest),
                            percent(shares().getMax())));
        } else if (gains.isEmpty()
                || entries.stream().anyMatch(entry -> entry.move().reason() == Reason.MEMORY)) {
            gains.add(Phrase.of("balance.gain.even", entries.size()));
        }

        var detail = new ArrayList<Phrase>();
        manner("balance.live", one -> one.move().live()).ifPresent(detail::add);
        manner("balance.restarts", one -> one.item().restarts).ifPresent(detail::add);
        manner("balance.stopped", one -> !one.item().instance.isUp()).ifPresent(detail::add);
        manner("balance.guessed", one -> terms.isGuessed(one.item().instance))
                .ifPresent(detail::add);
        var withoutRoom = withoutRoom(after);
        var left = unmended(ApartRules.of(after).breaks(), withoutRoom);
        detail.addAll(left);
        layout.cached.ifPresent(figure -> detail.add(Phrase.of("balance.cached", figure.cache())));
        var headline =
                entries.isEmpty()
                        ? Phrase.of(left.isEmpty() ? "balance.balanced" : "balance.nothing")
                        : Phrase.of(
                                "balance.headline",
                                Stream.concat(
                                                Stream.of(entries.size(), gains.size()),
                                                gains.stream())
                                        .toArray());
        if (withoutRoom.isEmpty()) {
            detail.add(Phrase.of("balance.room", entries.size()));
        }
        return new BalanceProposal(
                entries.stream().map(Balancer::move).toList(),
                memory(entries),
                headline,
                new Phrase.Joined(" ", detail));
    }

    private static Move move(Entry entry) {
        var move = entry.move();
        return new Move(
                move.instance(),
                move.from(),
                move.to(),
                move.live(),
                entry.item().held,
                move.reason());
    }

    private Map<String, Memory> memory(List<Entry> entries) {
        var growth = new HashMap<String, Long>();
        for (var entry : entries) {
            growth.merge(entry.move().from(), -entry.item().held, Long::sum);
            growth.merge(entry.move().to(), entry.item().held, Long::sum);
        }
        var memory = new HashMap<String, Memory>();
        for (var member : image.memberNames()) {
            long gain = growth.getOrDefault(member, 0L);
            terms.memory(member)
                    .map(now -> new Memory(now.used(), now.used() + gain, now.total()))
                    .ifPresent(forecast -> memory.put(member, forecast));
        }
        return memory;
    }

    /// Words what the moves do for the rules; names the instances if they are one pair, now apart.
    private Optional<Phrase> spread(List<Entry> entries) {
        var rules = ApartRules.of(image);
        var places = new HashMap<InstanceKey, String>();
        entries.forEach(one -> places.put(one.move().instance(), one.to().name));
        var helped = rules.breaks().stream().filter(one -> isSpread(rules, one, places)).toList();
        if (helped.isEmpty()) {
            return Optional.empty();
        }
        var pair = helped.getFirst().instances();
        if (helped.size() > 1 || pair.size() > 2) {
            return Optional.of(Phrase.of("balance.gain.rules", entries.size(), titles(helped)));
        }
        long domains =
                pair.stream().map(key -> rules.domain(place(key, places))).distinct().count();
        return Optional.of(
                Phrase.of(
                        "balance.gain.pair",
                        entries.size(),
                        pair.getFirst().title(),
                        pair.getLast().title(),
                        domains));
    }

    /// Returns whether the instances of a break no longer all share a place.
    private boolean isSpread(ApartRules rules, Break old, Map<InstanceKey, String> places) {
        return old.instances().stream()
                        .map(key -> place(key, places))
                        .map(member ->
                                old.scope() == ApartRules.Scope.MEMBER
                                        ? member
                                        : rules.domain(member))
                        .distinct()
                        .count()
                > 1;
    }

    private String place(InstanceKey key, Map<InstanceKey, String> places) {
        return places.getOrDefault(key, image.instance(key).orElseThrow().location());
    }

    private Optional<Phrase> manner(String key, Predicate<Entry> matches) {
        return sentence(
                key,
                moves.entries().stream()
                        .filter(matches)
                        .map(one -> one.move().instance().title())
                        .toList());
    }

    /// Says what the moves leave undone, and why.
    private List<Phrase> unmended(List<Break> breaks, List<String> withoutRoom) {
        var left = new ArrayList<Phrase>();
        breaks.stream()
                .collect(
                        Collectors.groupingBy(this::cause, LinkedHashMap::new, Collectors.toList()))
                .forEach((cause, all) ->
                        left.add(Phrase.of("balance.left.rules", titles(all), Phrase.of(cause))));
        image.instances().stream()
                .flatMap(one -> PlacementGroups.Name.of(one).stream())
                .filter(group -> PlacementGroups.rule(image, group).isEmpty())
                .findFirst()
                .ifPresent(group -> left.add(Phrase.of("apart.health.gap", group.group())));
        sentence("balance.left.room", withoutRoom).ifPresent(left::add);
        var shares = shares();
        boolean uneven = shares.getMax() - shares.getMin() > BalanceSearch.TOLERANCE;
        if (uneven) {
            var cause =
                    moves.isFull()
                            ? "balance.cause.limit"
                            : limits.liveOnly()
                                    ? "balance.cause.noLiveGain"
                                    : "balance.cause.noGain";
            left.add(
                    Phrase.of(
                            "balance.left.memory",
                            percent(shares.getMin()),
                            percent(shares.getMax()),
                            Phrase.of(cause)));
        }
        if (uneven || layout.cached.isPresent()) {
            sentence("balance.left.unmeasured", unmeasured()).ifPresent(left::add);
        }
        if (!left.isEmpty()) {
            moves.firstObstacle()
                    .ifPresent(why -> left.add(Phrase.of("balance.left.refused", why.sentences())));
        }
        sentence(
                        "balance.left.members",
                        image.memberNames().stream().filter(name -> !terms.isUsable(name)).toList())
                .ifPresent(left::add);
        return left;
    }

    private List<String> unmeasured() {
        return image.instances().stream()
                .filter(instance ->
                        terms.isGuessed(instance) && terms.isUsable(instance.location()))
                .map(instance -> InstanceKey.of(instance).title())
                .toList();
    }

    private String cause(Break broken) {
        var free =
                broken.instances().stream()
                        .flatMap(key -> image.instance(key).stream())
                        .filter(one -> !terms.isPinned(one))
                        .toList();
        if (!broken.avoidable()) {
            return "balance.cause.members";
        }
        if (free.isEmpty()) {
            return "balance.cause.pinned";
        }
        if (limits.liveOnly() && free.stream().allMatch(terms::restarts)) {
            return "balance.cause.restart";
        }
        return moves.isFull() ? "balance.cause.limit" : "balance.cause.noTarget";
    }

    /// Returns the answering members for whose evacuation Health would not find room.
    private static List<String> withoutRoom(ClusterImage image) {
        var headroom = Headroom.estimator(image);
        return image.members().stream()
                .filter(MemberImage::answers)
                .map(MemberImage::name)
                .filter(name -> !headroom.apply(List.of(name)).fits())
                .toList();
    }

    private DoubleSummaryStatistics shares() {
        return layout.hosts.stream().mapToDouble(Host::share).summaryStatistics();
    }

    private static Optional<Phrase> sentence(String key, List<String> names) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Phrase.of(key, Phrase.firstOf(names, NAMED, ", "), names.size()));
    }

    private static Phrase titles(List<Break> breaks) {
        return Phrase.firstOf(
                breaks.stream().map(one -> one.rule().title()).distinct().toList(), NAMED, ", ");
    }

    private static long percent(double share) {
        return Math.round(share * 100);
    }
}
