package dev.pileus.desktop.map;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.scene.Group;
import javafx.scene.paint.Color;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Rectangle;
import javafx.scene.shape.SVGPath;
import javafx.scene.shape.Shape;
import javafx.scene.text.Text;

/// Draws one dot per instance on a member's card, with its name where there is room. If the dots do
/// not fit or exceed [#MOST_DOTS], draws a stacked bar with one proportional segment per state,
/// followed by the count.
///
/// All dots of one colour form a single shape. A canvas would hold 150 kB of pixels for each card.
final class InstanceDots extends Group {
    static final int MOST_DOTS = 60;

    private static final double LARGE_PITCH = 17.5;
    private static final double SMALL_PITCH = 11;
    private static final double BAR_HEIGHT = 12;
    private static final double NAME_LEFT = 15;
    private static final double NAME_GAP = 8;

    /// A generous estimate of a letter's width in pixels, which saves measuring each instance name.
    private static final double LETTER = 6.2;

    /// The minimum number of letters to which an instance name is truncated; with less room, no
    /// names are shown.
    private static final int FEWEST_LETTERS = 12;

    private final MapColours colours;
    private List<InstanceDot> dots = List.of();
    private Set<InstanceKey> marked = Set.of();
    private Set<InstanceKey> ringed = Set.of();
    private Set<InstanceKey> breaking = Set.of();
    private double shownWidth;
    private double shownHeight;
    private boolean namesWanted;
    private boolean named;
    private boolean failing;

    InstanceDots(double width, double height, MapColours colours) {
        this.shownWidth = width;
        this.shownHeight = height;
        this.colours = colours;
        setMouseTransparent(true);
    }

    /// Returns the height in which a number of instances stand below each other with their names.
    static double heightFor(int count) {
        return count * LARGE_PITCH;
    }

    /// Draws the instances again if the area has another size.
    void setArea(double width, double height) {
        if (width == shownWidth && height == shownHeight) {
            return;
        }
        shownWidth = width;
        shownHeight = height;
        named = namesWanted && haveRoomForNames(dots);
        repaint();
    }

    /// Draws the given instances, unless they are unchanged.
    ///
    /// @param withNames whether to show the names if they fit
    void show(List<InstanceDot> newDots, boolean withNames) {
        namesWanted = withNames;
        boolean nowNamed = withNames && haveRoomForNames(newDots);
        if (newDots.equals(dots) && nowNamed == named) {
            return;
        }
        dots = newDots;
        named = nowNamed;
        repaint();
    }

    /// Sets whether the running, busy and frozen instances are drawn as failed, for the preview of
    /// their member's failure.
    void showFailing(boolean nowFailing) {
        if (nowFailing != failing) {
            failing = nowFailing;
            repaint();
        }
    }

    private boolean haveRoomForNames(List<InstanceDot> shown) {
        int letters = letters(shown.size());
        return letters >= FEWEST_LETTERS
                || shown.stream().allMatch(dot -> dot.name().length() <= letters);
    }

    /// Returns how many letters of an instance name fit when `count` instances share the area.
    private int letters(int count) {
        return (int) ((columnWidth(count) - NAME_LEFT - NAME_GAP) / LETTER);
    }

    private double columnWidth(int count) {
        return (shownWidth + NAME_GAP) / Math.max(1, Math.ceilDiv(count, nameRows()));
    }

    private int nameRows() {
        return Math.max(1, (int) (shownHeight / LARGE_PITCH));
    }

    private String label(InstanceDot dot) {
        int letters = letters(dots.size());
        var name = dot.name();
        // Truncates the name in the middle, since similar instances differ at the end of their
        // names.
        return name.length() <= letters
                ? name
                : name.substring(0, letters - 4) + "…" + name.substring(name.length() - 3);
    }

    private InstanceDot.Tone tone(InstanceDot dot) {
        return failing && dot.isUp() ? InstanceDot.Tone.FAULTY : dot.tone();
    }

    /// Draws a ring around the dots of the selected instances.
    void mark(Set<InstanceKey> instances) {
        if (!instances.equals(marked)) {
            var concerned = hasAny(instances) || hasAny(marked);
            marked = instances;
            if (concerned) {
                repaint();
            }
        }
    }

    /// Marks the instances that are not kept apart in amber: their dots, or the count of a bar.
    void markBreaking(Set<InstanceKey> instances) {
        boolean concerned = !instances.equals(breaking) && (hasAny(instances) || hasAny(breaking));
        breaking = instances;
        if (concerned) {
            repaint();
        }
    }

    /// Draws a ring around the dot of each given instance that is on this card.
    void ring(Set<InstanceKey> instances) {
        var here =
                instances.isEmpty()
                        ? instances
                        : dots.stream()
                                .map(InstanceDot::key)
                                .filter(instances::contains)
                                .collect(Collectors.toSet());
        if (!here.equals(ringed)) {
            ringed = here;
            repaint();
        }
    }

    private boolean hasAny(Set<InstanceKey> instances) {
        return !instances.isEmpty() && dots.stream().anyMatch(dot -> instances.contains(dot.key()));
    }

    void repaint() {
        getChildren().setAll(isBar() ? bar() : circles());
    }

    /// Sets the top left corner of the dots within the parent.
    void placeDots(double x, double y) {
        setLayoutX(x);
        setLayoutY(y);
    }

    /// Returns the instance whose dot or name is at a point, measured from the top left corner of
    /// the dots. Empty if the card shows one summary bar instead of dots.
    Optional<InstanceDot> at(double x, double y) {
        if (isBar()) {
            return Optional.empty();
        }
        if (named) {
            return namedAt(x, y);
        }
        var column = (int) Math.floor(x / pitch());
        var index = (int) Math.floor(y / pitch()) * perRow() + column;
        var inside = x >= 0 && y >= 0 && column < perRow() && index < dots.size();
        return inside ? Optional.of(dots.get(index)) : Optional.empty();
    }

    private Optional<InstanceDot> namedAt(double x, double y) {
        var width = columnWidth(dots.size());
        int row = (int) (y / LARGE_PITCH);
        int column = (int) (x / width);
        int index = column * nameRows() + row;
        if (x < 0 || y < 0 || row >= nameRows() || index >= dots.size()) {
            return Optional.empty();
        }
        return Optional.of(dots.get(index))
                .filter(dot -> x % width < NAME_LEFT + label(dot).length() * LETTER);
    }

    private static String circle(double radius) {
        return "m-R 0aR R 0 1 0 D 0aR R 0 1 0 -D 0z"
                .replace("R", String.valueOf(radius))
                .replace("D", String.valueOf(2 * radius));
    }

    private List<Shape> circles() {
        double radius = pitch() * 0.315;
        var outline = circle(radius);
        var paths = new EnumMap<InstanceDot.Tone, StringBuilder>(InstanceDot.Tone.class);
        var shapes = new ArrayList<Shape>();
        for (int i = 0; i < dots.size(); i++) {
            double left =
                    named
                            ? Math.floorDiv(i, nameRows()) * columnWidth(dots.size())
                            : (i % perRow()) * pitch();
            double x = left + 0.5 + radius;
            double y =
                    (named ? i % nameRows() : Math.floorDiv(i, perRow())) * pitch() + 0.5 + radius;
            var key = dots.get(i).key();
            if (breaking.contains(key)) {
                double side = 2 * radius + 4;
                var frame = new Rectangle(x - side / 2, y - side / 2, side, side);
                frame.getStyleClass().add("rule-broken");
                shapes.add(frame);
            }
            if (named) {
                var name = new Text(left + NAME_LEFT, y + 4, label(dots.get(i)));
                name.getStyleClass().add("instance-name");
                shapes.add(name);
            }
            paths.computeIfAbsent(tone(dots.get(i)), _ -> new StringBuilder())
                    .append('M')
                    .append((float) x)
                    .append(' ')
                    .append((float) y)
                    .append(outline);
            if (marked.contains(key) || ringed.contains(key)) {
                var ring = new Circle(x, y, radius + 2, Color.TRANSPARENT);
                ring.getStyleClass().add("instance-ring");
                ring.setStroke(colours.accent());
                ring.setStrokeWidth(2);
                shapes.add(ring);
            }
        }
        paths.forEach((tone, path) -> {
            var shape = new SVGPath();
            shape.setContent(path.toString());
            if (tone == InstanceDot.Tone.UNKNOWN) {
                shape.setFill(null);
                shape.setStroke(colours.dot(tone));
                shape.setStrokeWidth(radius * 0.4);
            } else {
                shape.setFill(colours.dot(tone));
            }
            shapes.add(shape);
        });
        return shapes;
    }

    private List<Shape> bar() {
        var counts = new EnumMap<InstanceDot.Tone, Integer>(InstanceDot.Tone.class);
        dots.forEach(dot -> counts.merge(tone(dot), 1, Integer::sum));
        var count = Integer.toString(dots.size());
        var length = shownWidth - 10 - count.length() * 8;
        var shapes = new ArrayList<Shape>();
        double x = 0;
        for (var part : counts.entrySet()) {
            var rectangle = new Rectangle(x, 2, length * part.getValue() / dots.size(), BAR_HEIGHT);
            rectangle.setFill(colours.dot(part.getKey()));
            shapes.add(rectangle);
            x += rectangle.getWidth();
        }
        var text = new Text(length + 8, BAR_HEIGHT, count);
        text.setFill(hasAny(breaking) ? colours.mark(Tone.CAUTION) : colours.text());
        shapes.add(text);
        return shapes;
    }

    private boolean isBar() {
        int rows = Math.max(1, (int) Math.round(shownHeight / SMALL_PITCH));
        return dots.size() > Math.min(MOST_DOTS, rows * (int) (shownWidth / SMALL_PITCH));
    }

    private double pitch() {
        var large = ((int) (shownWidth / LARGE_PITCH)) * ((int) (shownHeight / LARGE_PITCH));
        return dots.size() <= large ? LARGE_PITCH : SMALL_PITCH;
    }

    private int perRow() {
        return (int) (shownWidth / pitch());
    }
}
