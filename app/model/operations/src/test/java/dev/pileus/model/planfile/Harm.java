package dev.pileus.model.planfile;

import dev.pileus.model.text.Language;
import java.util.stream.Stream;

/// A harm, with the words for it in the first sentence of a headline.
enum Harm {
    LOSS("lost", "失われ"),
    CHANGE("Data of", "のデータが変わ"),
    OUTAGE("down", "止ま"),
    INTERRUPTION("interrupted", "中断"),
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
                        first.contains(language == Language.ENGLISH ? harm.english : harm.japanese))
                .findFirst()
                .orElseThrow();
    }
}
