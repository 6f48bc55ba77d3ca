package dev.pileus.desktop.settings.placement;

import dev.pileus.desktop.theme.Syntax;
import java.util.List;
import java.util.regex.Pattern;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.fxmisc.richtext.CodeArea;

/// An editor that colours and indents Starlark.
final class ScriptletArea extends CodeArea {
    private static final String INDENT = "    ";
    private static final Pattern TOKENS =
            Pattern.compile(
                    "(?<comment>#.*)"
                            + "|(?<text>\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+')"
                            + "|\\b(?<keyword>and|break|continue|def|elif|else|for|if|in|lambda|not"
                            + "|or|pass|return|None|True|False)\\b"
                            + "|\\b(?<builtin>set_target|fail|log_(?:info|warn|error)"
                            + "|get_(?:cluster_member|instance|project)\\w*)\\b");

    /// Creates an empty Starlark editor.
    ///
    /// @param leave moves the focus out of the editor on Escape, since Tab indents
    ScriptletArea(Runnable leave) {
        getStyleClass().addAll("yaml", "scriptlet");
        new Syntax(TOKENS, "scriptlet-").applyTo(this);
        addEventFilter(KeyEvent.KEY_PRESSED, event -> pressed(event, leave));
    }

    /// Replaces the editor's text as an undoable edit, and scrolls to the top.
    void show(String text) {
        replaceText(text);
        moveTo(0);
        showParagraphAtTop(0);
    }

    /// Gives one line a style class, and takes it from all others.
    ///
    /// @param line from 1; 0 for none
    void mark(int line, String styleClass) {
        for (int index = 0; index < getParagraphs().size(); index++) {
            var style = index + 1 == line ? List.of(styleClass) : List.<String>of();
            if (!List.copyOf(getParagraph(index).getParagraphStyle()).equals(style)) {
                setParagraphStyle(index, style);
            }
        }
    }

    /// Marks a line and scrolls to it.
    void reveal(int line, String styleClass) {
        mark(line, styleClass);
        if (line > 0 && line <= getParagraphs().size()) {
            showParagraphInViewport(line - 1);
        }
    }

    private void pressed(KeyEvent event, Runnable leave) {
        if (event.isShortcutDown() || event.isShiftDown() || event.isAltDown()) {
            return;
        }
        if (event.getCode() == KeyCode.ESCAPE) {
            leave.run();
        } else if (event.getCode() == KeyCode.TAB) {
            insertText(getSelection().getStart(), INDENT);
        } else if (event.getCode() == KeyCode.ENTER) {
            var before = getText(getCurrentParagraph()).substring(0, getCaretColumn());
            var indent = before.substring(0, before.length() - before.stripLeading().length());
            replaceSelection("\n" + indent + (before.stripTrailing().endsWith(":") ? INDENT : ""));
            requestFollowCaret();
        } else {
            return;
        }
        event.consume();
    }
}
