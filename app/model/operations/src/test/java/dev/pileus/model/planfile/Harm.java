package dev.pileus.model.planfile;

import dev.pileus.model.text.Language;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A harm, with the words for it in the first sentence of a headline.
enum Harm {
    LOSS("lost", "失われ"),
    CHANGE("Data of", "のデータが変わ"),
    OUTAGE("down|connect", "止ま|接続できな"),
    INTERRUPTION("interrupted|restart", "中断|再起動"),
    NONE("", "");

    private final String english;
    private final String japanese;

    Harm(String english, String japanese) {
        this.english = english;
        this.japanese = japanese;
    }

    static Harm namedBy(String headline, Language language) {
        var first = headline.split("[.。]", 2)[0];
        return Stream.of(values())
                .filter(harm ->
                        Pattern.compile(language == Language.ENGLISH ? harm.english : harm.japanese)
                                .matcher(first)
                                .find())
                .findFirst()
                .orElseThrow();
    }
}
