package dev.pileus.model.text;

import dev.pileus.client.Failure;

/// Localises the client's refusal of an answer that is too large.
public final class OversizeTexts {
    private OversizeTexts() {}

    /// Returns a sentence that names the limit.
    public static Phrase of(Failure.TooLarge failure) {
        var key =
                switch (failure.unit()) {
                    case MEBIBYTES -> "status.oversize.bytes";
                    case ELEMENTS -> "status.oversize.elements";
                };
        return Phrase.of(key, failure.limit());
    }
}
