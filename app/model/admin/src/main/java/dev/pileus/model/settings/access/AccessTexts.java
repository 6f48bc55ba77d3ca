package dev.pileus.model.settings.access;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;

/// Builds the cautions and obstacles shown by the plans that grant, restrict and revoke client
/// access.
final class AccessTexts {

    private AccessTexts() {}

    /// Returns the remark whose headline is `access.remark.NAME`, with its detail.
    static Remark remark(Tone tone, String name, Object... arguments) {
        var key = "access.remark." + name;
        return new Remark(tone, Phrase.of(key, arguments), Phrase.of(key + ".detail", arguments));
    }
}
