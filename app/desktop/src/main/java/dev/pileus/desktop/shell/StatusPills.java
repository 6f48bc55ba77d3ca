package dev.pileus.desktop.shell;

import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Labeled;

/// Fits the status labels into the top bar by switching them to their brief texts, one by one.
final class StatusPills {
    /// Estimated widths in pixels, since the labels cannot be measured before they are styled.
    private static final double LETTER = 6.2;

    private static final double WIDE_LETTER = 11;
    private static final double PADDING = 28;
    private static final double ICON = 18;

    private final Messages messages;
    private Optional<Map.Entry<Labeled, Pill>> elastic = Optional.empty();
    private final Map<Labeled, Pill> pills = new LinkedHashMap<>();

    StatusPills(Messages messages) {
        this.messages = messages;
    }

    /// Adds a status label, or hides it if `pill` is empty. Labels that are added earlier are
    /// shortened first.
    void add(Labeled label, Optional<Pill> pill) {
        Widgets.show(label, pill.isPresent());
        pill.ifPresent(present -> pills.put(label, present));
    }

    /// Adds the top bar's one flexible status label, which takes the width left by the others. Only
    /// for an error are the others shortened to make room for its full text. If that does not fit,
    /// it shows its short form and is never truncated, since the start of a sentence can say the
    /// opposite of the whole.
    void addElastic(Labeled label, Optional<Pill> pill) {
        add(label, pill);
        pills.remove(label);
        elastic = pill.map(present -> Map.entry(label, present));
    }

    /// Returns the width in pixels that the status labels need before any of them is shortened.
    private double fullWidth() {
        return pills.values().stream().mapToDouble(pill -> width(pill.text())).sum() + claimed();
    }

    private double claimed() {
        return elastic.map(Map.Entry::getValue)
                .map(pill -> ICON + width(pill.tone() == Tone.DANGER ? pill.text() : pill.brief()))
                .orElse(0.0);
    }

    /// Sets the text of each status label, and uses brief texts where the full ones do not fit.
    ///
    /// @param room the available width in pixels
    void show(double room) {
        double left = room - fullWidth() + claimed();
        double least = elastic.map(entry -> ICON + width(entry.getValue().brief())).orElse(0.0);
        double beside = pills.values().stream().mapToDouble(pill -> width(pill.brief())).sum();
        double needed = room - beside >= claimed() ? claimed() : least;
        for (var entry : pills.entrySet()) {
            var pill = entry.getValue();
            boolean brief = left < needed;
            show(entry.getKey(), pill, brief);
            left += brief ? width(pill.text()) - width(pill.brief()) : 0;
        }
        if (elastic.isPresent()) {
            var label = elastic.get().getKey();
            var pill = elastic.get().getValue();
            boolean brief = left < ICON + width(pill.text());
            show(label, pill, brief);
            label.setContentDisplay(ContentDisplay.LEFT);
            label.setMinWidth(Labeled.USE_PREF_SIZE);
            label.getTooltip()
                    .setText(messages.text(pill.text()) + "\n" + messages.text(pill.hint()));
        }
    }

    private void show(Labeled label, Pill pill, boolean brief) {
        var full = messages.text(pill.text());
        var hint = messages.text(pill.hint());
        label.setText(brief ? messages.text(pill.brief()) : full);
        label.setContentDisplay(brief ? ContentDisplay.LEFT : ContentDisplay.TEXT_ONLY);
        label.setAccessibleText(full);
        if (label.getTooltip() == null) {
            label.setTooltip(Widgets.tooltip(""));
        }
        label.getTooltip().setText(brief ? full + "\n" + hint : hint);
        ToneStyle.paint(label, pill.tone());
    }

    private double width(Phrase text) {
        return PADDING
                + messages.text(text)
                        .chars()
                        .mapToDouble(letter -> letter < 0x2000 ? LETTER : WIDE_LETTER)
                        .sum();
    }
}
