package dev.pileus.model.text;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The languages of the console.
public enum Language {
    ENGLISH(Locale.ENGLISH),
    JAPANESE(Locale.JAPANESE);

    private final Locale locale;

    Language(Locale locale) {
        this.locale = locale;
    }

    public Locale locale() {
        return locale;
    }

    /// Returns the ISO 639 code: `en` or `ja`.
    public String code() {
        return locale.getLanguage();
    }

    /// Returns the name of the language as written in that language.
    public String ownName() {
        return locale.getDisplayLanguage(locale);
    }

    public Language other() {
        return this == ENGLISH ? JAPANESE : ENGLISH;
    }

    /// Returns the language with an ISO 639 code; empty if it is not supported.
    public static Optional<Language> of(String code) {
        return Stream.of(values()).filter(language -> language.code().equals(code)).findFirst();
    }

    /// Returns the language of `locale`, or English if that language is not supported.
    public static Language closestTo(Locale locale) {
        return of(locale.getLanguage()).orElse(ENGLISH);
    }
}
