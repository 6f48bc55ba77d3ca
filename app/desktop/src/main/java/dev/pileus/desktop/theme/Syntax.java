package dev.pileus.desktop.theme;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import org.fxmisc.richtext.CodeArea;
import org.fxmisc.richtext.LineNumberFactory;
import org.fxmisc.richtext.model.StyleSpans;
import org.fxmisc.richtext.model.StyleSpansBuilder;

/// How an editor colours a language.
///
/// @param tokens has one named group for each kind of token
/// @param prefix precedes the name of the group in a token's style class
public record Syntax(Pattern tokens, String prefix) {
    /// Numbers an editor's lines, and colours its text after each change.
    public void applyTo(CodeArea area) {
        area.setParagraphGraphicFactory(LineNumberFactory.get(area));
        area.textProperty()
                .addListener((_, _, now) -> {
                    if (!now.isEmpty()) {
                        area.setStyleSpans(0, colours(now));
                    }
                });
    }

    private StyleSpans<Collection<String>> colours(String text) {
        var spans = new StyleSpansBuilder<Collection<String>>();
        var token = tokens.matcher(text);
        int end = 0;
        while (token.find()) {
            var kinds =
                    token.namedGroups().keySet().stream().filter(kind -> token.group(kind) != null);
            spans.add(List.of(), token.start() - end);
            spans.add(kinds.map(prefix::concat).toList(), token.group().length());
            end = token.end();
        }
        return spans.add(List.of(), text.length() - end).create();
    }
}
