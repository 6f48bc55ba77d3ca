package dev.pileus.desktop.instances.forms;

import dev.pileus.desktop.theme.Syntax;
import dev.pileus.model.instances.forms.YamlTyping;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyEvent;
import org.fxmisc.flowless.VirtualizedScrollPane;
import org.fxmisc.richtext.CodeArea;

/// An editor that colours and indents YAML.
public final class YamlArea extends CodeArea {
    private static final Pattern TOKENS =
            Pattern.compile(
                    "(?<comment>#.*)|(?<key>(?m)^\\s*(?:- )?[\\w./-]+(?=:))"
                            + "|(?<text>\"[^\"\\n]*\"|'[^'\\n]*')");

    public YamlArea(String text) {
        getStyleClass().add("yaml");
        new Syntax(TOKENS, "yaml-").applyTo(this);
        addEventFilter(KeyEvent.KEY_PRESSED, this::indent);
        show(text);
    }

    private void indent(KeyEvent pressed) {
        if (!isEditable()) {
            return;
        }
        if (new KeyCodeCombination(KeyCode.ENTER).match(pressed)) {
            pressed.consume();
            replaceSelection("");
            int caret = getCaretPosition();
            int start = caret - getCaretColumn();
            replaceText(start, caret, YamlTyping.breakLine(getText(start, caret)));
            requestFollowCaret();
        } else if (new KeyCodeCombination(KeyCode.TAB).match(pressed)) {
            pressed.consume();
            insertText(getCaretPosition(), YamlTyping.INDENT);
        }
    }

    public VirtualizedScrollPane<YamlArea> scrolled() {
        return new VirtualizedScrollPane<>(this);
    }

    public void show(String text) {
        replaceText(text);
        getUndoManager().forgetHistory();
        moveTo(0);
    }

    /// Highlights the non-blank lines that do not occur in another text.
    public void markUnlike(String other) {
        var known = other.lines().collect(Collectors.toSet());
        for (int line = 0; line < getParagraphs().size(); line++) {
            var text = getText(line);
            var isKnown = text.isBlank() || known.contains(text);
            setParagraphStyle(line, isKnown ? List.of() : List.of("unlike"));
        }
    }
}
