package dev.pileus.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.map.MapActions.LaneMode;
import dev.pileus.model.members.tokens.ExpectedMember;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EdgeRoutesTest {
    private static final int LAYOUTS = 500;

    @ParameterizedTest
    @EnumSource(LaneMode.class)
    void everyEdgeJoinsItsCardsAndFramesNone(LaneMode mode) {
        var random = new Random(7);
        int checked = 0;
        for (int round = 0; round < LAYOUTS; round++) {
            var layout = layout(mode, random);
            var cards =
                    Stream.concat(
                                    layout.places().stream().map(MapLayout.Place::bounds),
                                    layout.expected().stream().map(MapLayout.ExpectedPlace::bounds))
                            .toList();
            var map = new Rectangle2D(0, 0, layout.width(), layout.height());
            for (var route : EdgeRoutes.of(layout).entrySet()) {
                var corners = route.getValue();
                assertThat(route.getKey().from().bounds().contains(corners.getFirst())).isTrue();
                assertThat(route.getKey().to().bounds().contains(corners.getLast())).isTrue();
                assertThat(corners).allMatch(map::contains);
                for (int i = 1; i < corners.size(); i++) {
                    var segment = box(corners.get(i - 1), corners.get(i));
                    boolean branch = mode != LaneMode.RAFT && segment.getWidth() == 0;
                    assertThat(cards.stream().filter(card -> !branch && crosses(segment, card)))
                            .as("layout %d, %s", round, corners)
                            .isEmpty();
                }
                checked++;
            }
        }
        assertThat(checked).isGreaterThan(LAYOUTS);
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILURE_DOMAINS", "GROUPS"})
    void linesInLanesShareOneTrunkAndRunAlongNoSide(LaneMode mode) {
        var random = new Random(11);
        for (int round = 0; round < LAYOUTS; round++) {
            var layout = layout(mode, random);
            var routes = EdgeRoutes.of(layout).values();
            var middles = layout.places().stream().map(MapLayout.Place::centreX).toList();

            assertThat(routes.stream().map(corners -> corners.get(1).getY()).distinct())
                    .hasSizeLessThanOrEqualTo(1);
            assertThat(routes.stream().flatMap(List::stream).map(Point2D::getX))
                    .allMatch(middles::contains);
        }
    }

    private static MapLayout layout(LaneMode mode, Random random) {
        int domains = 1 + random.nextInt(6);
        int voters = 2 * random.nextInt(4);
        int standbys = random.nextInt(6);
        int members = 1 + random.nextInt(40);
        var cards = new ArrayList<CardContent>();
        for (int i = 0; i < members; i++) {
            var name = "n" + i;
            var domain = "rack-" + random.nextInt(domains);
            if (i == 0) {
                cards.add(CardSamples.leader(name, domain));
            } else if (i <= voters) {
                cards.add(CardSamples.voter(name, domain));
            } else if (i <= voters + standbys) {
                cards.add(CardSamples.standby(name, domain));
            } else {
                cards.add(CardSamples.spare(name, domain, "default", domain));
            }
        }
        Collections.shuffle(cards, random);
        var expected = new ExpectedMember("new", "rack-1", List.of("default"), Optional.empty());
        var view = new MapLayout.Viewport(400 + random.nextInt(1600), 200 + random.nextInt(900), 0);
        return MapLayout.of(
                mode,
                cards,
                List.of(expected),
                List.of(),
                view,
                card -> Math.floorMod(card.member().hashCode(), 7),
                card -> card.condition().inMaintenance());
    }

    private static Rectangle2D box(Point2D one, Point2D other) {
        return new Rectangle2D(
                Math.min(one.getX(), other.getX()),
                Math.min(one.getY(), other.getY()),
                Math.abs(one.getX() - other.getX()),
                Math.abs(one.getY() - other.getY()));
    }

    /// Returns whether a segment enters a card; touching its border does not count.
    private static boolean crosses(Rectangle2D segment, Rectangle2D card) {
        double slack = 0.01;
        return segment.getMaxX() > card.getMinX() + slack
                && segment.getMinX() < card.getMaxX() - slack
                && segment.getMaxY() > card.getMinY() + slack
                && segment.getMinY() < card.getMaxY() - slack;
    }
}
