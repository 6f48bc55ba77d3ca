package dev.pileus.desktop.map;

import dev.pileus.desktop.map.MapActions.LaneMode;
import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.text.NaturalOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import javafx.geometry.Rectangle2D;

/// The positions of the cluster map's lanes (failure domains or groups) and member cards, in map
/// units (pixels at 100 %). Pure computation: the same members give the same positions, so that the
/// map does not jump on a status update.
///
/// @param width of the whole map
/// @param height of the whole map
/// @param columns the number of card columns in the fullest lane; 0 if there are no lanes
record MapLayout(
        List<Lane> lanes,
        List<Place> places,
        List<ExpectedPlace> expected,
        double width,
        double height,
        int columns) {
    static final MapLayout EMPTY = new MapLayout(List.of(), List.of(), List.of(), 0, 0, 0);
    static final double CARD_WIDTH = 238;
    static final double CARD_HEIGHT = 186;
    static final double CARD_GAP = 28;
    static final double COLUMN_GAP = 16;

    /// The size of the area in which the map is shown. An area that has no size yet gets a default
    /// size.
    ///
    /// @param columns the number of card columns of the previous layout; 0 to have it recomputed
    record Viewport(double width, double height, int columns) {
        Viewport {
            if (width <= 0 || height <= 0) {
                width = 860;
                height = 480;
            }
        }
    }

    /// A framed column of the map with the member cards of one failure domain or group.
    ///
    /// @param name the failure domain or group
    /// @param cards the members shown in the lane
    /// @param resting the lane's members that are in maintenance
    /// @param expected the number of servers expected to join this lane
    /// @param impact the impact of the lane's failure, if it is one of several failure domains
    record Lane(
            String name,
            List<CardContent> cards,
            List<CardContent> resting,
            int expected,
            Optional<FailureImpact> impact,
            Rectangle2D bounds) {
        Lane {
            cards = List.copyOf(cards);
            resting = List.copyOf(resting);
        }

        /// Counts the lane's members that do not answer, including those in maintenance.
        long silent() {
            return Stream.concat(cards.stream(), resting.stream())
                    .filter(card -> card.isMissing() || card.isFailing())
                    .count();
        }

        /// Counts the lane's voters, including members in maintenance, which still vote.
        long voters() {
            return Stream.concat(cards.stream(), resting.stream())
                    .flatMap(card -> card.badges().stream())
                    .filter(badge ->
                            badge.kind() == RoleBadge.Kind.LEADER
                                    || badge.kind() == RoleBadge.Kind.VOTER)
                    .count();
        }
    }

    /// The position of one member card on the map. In the group view a member has a card in each of
    /// its groups; in the Raft view `lane` is empty.
    record Place(CardContent card, String lane, Rectangle2D bounds, RowMeasures listing) {
        double centreX() {
            return bounds.getMinX() + bounds.getWidth() / 2;
        }

        double centreY() {
            return bounds.getMinY() + bounds.getHeight() / 2;
        }
    }

    /// The position of a server that is expected to join, after the members of its lane.
    record ExpectedPlace(ExpectedMember member, String lane, Rectangle2D bounds) {}

    /// Computes the map layout, with the members arranged by failure domain, group or Raft role.
    ///
    /// @param cards all members; those in maintenance are placed only in the Raft view, but their
    ///   lanes remain as drop targets for restoring them
    /// @param expected the servers expected to join; not shown in the Raft view
    /// @param laneNames the lanes to show even when empty
    /// @param view the area that the lanes fill
    static MapLayout of(
            LaneMode mode,
            Collection<CardContent> cards,
            Collection<ExpectedMember> expected,
            Collection<String> laneNames,
            Viewport view) {
        return of(
                mode,
                cards,
                expected,
                laneNames,
                view,
                card -> card.dots().size(),
                card -> card.condition().inMaintenance());
    }

    /// Computes the map layout for cards that may list more than their own instances.
    ///
    /// @param lines counts the rows of a card; not called for a large cluster
    /// @param inTray selects the members that stand in the tray instead of their lanes
    static MapLayout of(
            LaneMode mode,
            Collection<CardContent> cards,
            Collection<ExpectedMember> expected,
            Collection<String> laneNames,
            Viewport view,
            ToIntFunction<CardContent> lines,
            Predicate<CardContent> inTray) {
        if (mode == LaneMode.RAFT) {
            return RaftRows.of(cards);
        }
        var byLane =
                new TreeMap<String, List<CardContent>>(
                        NaturalOrder.IGNORING_CASE.thenComparing(Comparator.naturalOrder()));
        var resting = new HashMap<String, List<CardContent>>();
        laneNames.forEach(name -> byLane.put(name, new ArrayList<>()));
        for (var card : cards) {
            for (var lane : mode == LaneMode.GROUPS ? card.groups() : List.of(card.home())) {
                var standing = byLane.computeIfAbsent(lane, _ -> new ArrayList<>());
                var rests = inTray.test(card);
                (rests ? resting.computeIfAbsent(lane, _ -> new ArrayList<>()) : standing)
                        .add(card);
            }
        }
        var waiting = new HashMap<String, List<ExpectedMember>>();
        for (var one : expected) {
            for (var lane : mode == LaneMode.GROUPS ? one.groups() : List.of(one.failureDomain())) {
                byLane.computeIfAbsent(lane, _ -> new ArrayList<>());
                waiting.computeIfAbsent(lane, _ -> new ArrayList<>()).add(one);
            }
        }
        var sizes = new ArrayList<Integer>();
        byLane.forEach((lane, members) ->
                sizes.add(members.size() + waiting.getOrDefault(lane, List.of()).size()));
        var fit = ListingGrid.of(List.copyOf(byLane.values()), sizes, view, lines);
        var grid = fit.grid();
        // Stretches the lanes to fill the viewport at the zoom that fits them, which enlarges the
        // drop targets and aligns their frames with the view's title and the maintenance tray.
        var zoom = fit.zoom();
        var height = view.height() / zoom;
        var spare = (view.width() / zoom - grid.width()) / Math.max(1, sizes.size());
        var lanes = new ArrayList<Lane>();
        var places = new ArrayList<Place>();
        var expectedPlaces = new ArrayList<ExpectedPlace>();
        double x = 0;
        for (var entry : byLane.entrySet()) {
            var lane = entry.getKey();
            var members = entry.getValue();
            var joining = waiting.getOrDefault(lane, List.of());
            var width = grid.laneWidth(members.size() + joining.size()) + spare;
            lanes.add(
                    new Lane(
                            lane,
                            members,
                            resting.getOrDefault(lane, List.of()),
                            joining.size(),
                            Optional.empty(),
                            new Rectangle2D(x, 0, width, height)));
            int slot = 0;
            for (var member : members) {
                var bounds = fit.slot(slot++, x, () -> lines.applyAsInt(member));
                places.add(new Place(member, lane, bounds, fit.listing()));
            }
            for (var member : joining) {
                expectedPlaces.add(new ExpectedPlace(member, lane, fit.slot(slot++, x, () -> 0)));
            }
            x += width + CardGrid.LANE_GAP;
        }
        return new MapLayout(
                List.copyOf(lanes),
                List.copyOf(places),
                List.copyOf(expectedPlaces),
                Math.max(0, x - CardGrid.LANE_GAP),
                height,
                places.isEmpty() ? 0 : grid.columns());
    }

    /// Returns whether the cards list their instances in rows at full detail.
    boolean isListing() {
        return !places.isEmpty() && places.getFirst().listing().isShown();
    }

    /// Returns the height to which lanes are drawn. Around lists they end below the lowest card,
    /// and still take a drop further down.
    double frameHeight() {
        var cards =
                Stream.concat(
                        places.stream().map(Place::bounds),
                        expected.stream().map(ExpectedPlace::bounds));
        return isListing()
                ? Math.min(
                        height,
                        cards.mapToDouble(Rectangle2D::getMaxY).max().orElse(0) + COLUMN_GAP)
                : height;
    }

    /// Returns a copy of the layout in which each lane carries the impact of all its members
    /// failing.
    MapLayout withImpacts(Function<Lane, Optional<FailureImpact>> impacts) {
        return new MapLayout(
                lanes.stream()
                        .map(lane ->
                                new Lane(
                                        lane.name(),
                                        lane.cards(),
                                        lane.resting(),
                                        lane.expected(),
                                        impacts.apply(lane),
                                        lane.bounds()))
                        .toList(),
                places,
                expected,
                width,
                height,
                columns);
    }
}
