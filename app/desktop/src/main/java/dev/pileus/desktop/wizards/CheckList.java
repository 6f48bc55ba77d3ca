package dev.pileus.desktop.wizards;

import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;

/// Renders a list of preconditions or steps, each with a status icon.
public final class CheckList {
    private CheckList() {}

    /// A precondition or step.
    ///
    /// @param detail shown at the right end of the line; may be empty
    public record Check(Mark mark, Phrase text, Phrase detail) {
        public Check(Mark mark, Phrase text) {
            this(mark, text, Phrase.verbatim(""));
        }
    }

    /// The status of a [Check].
    public enum Mark {
        DONE,
        /// The check or step is in progress.
        RUNNING,
        /// The check or step has not started yet.
        OPEN,
        DOUBTFUL,
        FAILED;

        public Node draw() {
            var mark = new StackPane();
            mark.getStyleClass().addAll("check-mark", name().toLowerCase(Locale.ROOT));
            Optional<Ikon> icon =
                    switch (this) {
                        case DONE -> Optional.of(MaterialDesignC.CHECK);
                        case RUNNING -> Optional.of(MaterialDesignD.DOTS_HORIZONTAL);
                        case OPEN -> Optional.empty();
                        case DOUBTFUL -> Optional.of(MaterialDesignE.EXCLAMATION_THICK);
                        case FAILED -> Optional.of(MaterialDesignC.CLOSE_THICK);
                    };
            icon.map(Icons::of).ifPresent(mark.getChildren()::add);
            return mark;
        }
    }

    public static Node of(Messages messages, List<Check> checks) {
        var list = new VBox(10);
        list.getStyleClass().add("checks");
        for (var check : checks) {
            var text = Widgets.wrapped(messages.text(check.text()));
            Widgets.stretch(text);
            var detail = Widgets.label(messages.text(check.detail()), "check-detail");
            detail.setMinWidth(Label.USE_PREF_SIZE);
            var line = Widgets.row(10, check.mark().draw(), text, detail);
            line.getStyleClass().addAll("check", check.mark().name().toLowerCase(Locale.ROOT));
            list.getChildren().add(line);
        }
        return list;
    }
}
