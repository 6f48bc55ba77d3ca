package dev.pileus.model.access;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;

/// Builds the remarks of the plans in this package.
final class AccessTexts {

    private AccessTexts() {}

    /// Returns the remark whose headline is `access.remark.NAME`, with its detail.
    static Remark remark(Tone tone, String name, Object... arguments) {
        var key = "access.remark." + name;
        return new Remark(tone, Phrase.of(key, arguments), Phrase.of(key + ".detail", arguments));
    }
}
