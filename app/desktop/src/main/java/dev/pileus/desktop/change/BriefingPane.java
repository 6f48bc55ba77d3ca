package dev.pileus.desktop.change;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.briefing.Briefing;
import dev.pileus.model.change.briefing.Briefing.Line;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Draws the [Briefing] of a plan, a verdict or a result.
public final class BriefingPane {

    /// The most lines that get nodes of their own. The others share one label, which draws fast.
    private static final int MOST_LINES = 50;

    private final VBox place;
    private final Messages messages;
    private final ObservableBooleanValue unfolded;
    private final Function<Line, List<Button>> buttons;

    /// Whether the grounds of a line are open, by its text, so that they stay open when redrawn.
    private final Map<String, BooleanProperty> opened = new HashMap<>();

    private List<?> drawn = List.of();

    /// Creates an empty pane.
    ///
    /// @param unfolded whether the grounds of all lines are shown
    /// @param buttons returns the buttons of a line's remedies
    public BriefingPane(
            VBox place,
            Messages messages,
            ObservableBooleanValue unfolded,
            Function<Line, List<Button>> buttons) {
        this.place = Widgets.styled(place, "briefing");
        this.messages = messages;
        this.unfolded = unfolded;
        this.buttons = buttons;
    }

    /// Draws a briefing, unless it reads as the last one: a redrawn button would lose its focus.
    public void show(Briefing briefing) {
        var content =
                Stream.concat(Stream.of(Line.of(briefing.head())), briefing.lines().stream())
                        .map(this::content)
                        .toList();
        if (!content.equals(drawn)) {
            drawn = content;
            place.getChildren().setAll(nodes(briefing));
        }
        Widgets.show(place, !place.getChildren().isEmpty());
    }

    private List<Object> content(Line line) {
        var remark = line.remark();
        return List.of(remark.tone(), text(List.of(remark)), text(line.grounds()), line.remedy());
    }

    private List<Node> nodes(Briefing briefing) {
        var nodes = new ArrayList<Node>();
        if (!messages.text(briefing.headline()).isEmpty()) {
            nodes.add(
                    Widgets.styled(
                            texts(briefing.head()), "briefing-head", briefing.tone().styleClass()));
        }
        var lines = briefing.linesBelow();
        lines.stream().limit(MOST_LINES).map(this::row).forEach(nodes::add);
        if (lines.size() > MOST_LINES) {
            nodes.add(
                    Widgets.uncut(
                            text(lines.stream().skip(MOST_LINES).map(Line::remark).toList())));
        }
        return nodes;
    }

    private Node row(Line line) {
        var texts = texts(line.remark());
        HBox.setHgrow(texts, Priority.ALWAYS);
        var row = Widgets.styled(new HBox(10, mark(line.remark().tone()), texts), "finding");
        for (var button : buttons.apply(line)) {
            button.setMinWidth(Region.USE_PREF_SIZE);
            row.getChildren().add(button);
        }
        if (!line.grounds().isEmpty()) {
            row.getChildren().add(foldGrounds(line, texts));
        }
        return row;
    }

    /// Adds a line's grounds to its texts, and returns the link that shows and hides them.
    private Button foldGrounds(Line line, VBox texts) {
        var open =
                opened.computeIfAbsent(
                        text(List.of(line.remark())), _ -> new SimpleBooleanProperty());
        var grounds = Widgets.uncut(text(line.grounds()), "grounds");
        grounds.visibleProperty().bind(open.or(unfolded));
        grounds.managedProperty().bind(grounds.visibleProperty());
        texts.getChildren().add(grounds);
        var why =
                Widgets.link(
                        "effect-why", messages.text("effect.why"), () -> open.set(!open.get()));
        why.setMinWidth(Region.USE_PREF_SIZE);
        why.visibleProperty().bind(Bindings.not(unfolded));
        return why;
    }

    private VBox texts(Remark remark) {
        var texts = new VBox(2, Widgets.uncut(messages.text(remark.headline()), "headline"));
        Stream.of(
                        messages.text(ErrorTexts.reason(remark.detail())),
                        ErrorTexts.request(remark.detail()))
                .filter(detail -> !detail.isEmpty())
                .forEach(detail -> texts.getChildren().add(Widgets.uncut(detail, "quiet-text")));
        return texts;
    }

    /// Draws the round sign that begins a line of this colour.
    public static Node mark(Tone tone) {
        var sign =
                switch (tone) {
                    case DANGER -> "×";
                    case CAUTION -> "!";
                    case ACCENT, NEUTRAL -> "i";
                    case OK -> "✓";
                };
        return Widgets.label(sign, "finding-mark", tone.styleClass());
    }

    private String text(List<Remark> remarks) {
        return remarks.stream()
                .map(remark -> messages.text(remark.sentences()))
                .collect(Collectors.joining("\n"));
    }
}
