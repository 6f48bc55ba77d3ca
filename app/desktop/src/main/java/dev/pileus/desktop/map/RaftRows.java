package dev.pileus.desktop.map;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javafx.geometry.Rectangle2D;

/// Places the database members for the Raft view: the voters in a row with the leader in its
/// middle, and the stand-bys centred below.
final class RaftRows {
    private static final double GAP = 48;

    private RaftRows() {}

    static MapLayout of(Collection<CardContent> cards) {
        var holders = cards.stream().filter(CardContent::holdsDatabase).toList();
        if (holders.isEmpty()) {
            return MapLayout.EMPTY;
        }
        var voters = new ArrayList<CardContent>();
        holders.stream().filter(card -> !card.isLeader() && !card.isStandby()).forEach(voters::add);
        voters.addAll(voters.size() / 2, holders.stream().filter(CardContent::isLeader).toList());
        var standbys = holders.stream().filter(CardContent::isStandby).toList();
        var width = Math.max(width(voters), width(standbys));
        var rowHeight = MapLayout.CARD_HEIGHT + MapLayout.CARD_GAP;
        var places = new ArrayList<>(row(voters, width, 0));
        places.addAll(row(standbys, width, rowHeight));
        var height = rowHeight + (standbys.isEmpty() ? 0 : MapLayout.CARD_HEIGHT);
        return new MapLayout(List.of(), List.copyOf(places), List.of(), width, height, 0);
    }

    private static double width(List<CardContent> row) {
        return row.size() * (MapLayout.CARD_WIDTH + GAP) - GAP;
    }

    private static List<MapLayout.Place> row(List<CardContent> cards, double mapWidth, double y) {
        var places = new ArrayList<MapLayout.Place>();
        var x = (mapWidth - width(cards)) / 2;
        for (var card : cards) {
            var bounds = new Rectangle2D(x, y, MapLayout.CARD_WIDTH, MapLayout.CARD_HEIGHT);
            places.add(new MapLayout.Place(card, "", bounds, RowMeasures.NONE));
            x += MapLayout.CARD_WIDTH + GAP;
        }
        return places;
    }
}
