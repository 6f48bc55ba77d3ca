package dev.pileus.model.text;

import java.util.Optional;
import java.util.regex.Pattern;

/// Localises the client's refusal of an answer that is too large. The released failures carry that
/// cause only as English text.
public final class OversizeTexts {
    private static final Pattern REFUSAL =
            Pattern.compile("unreadable answer \\(larger than (\\d{1,9}) (MiB|elements)\\)");

    private OversizeTexts() {}

    /// Returns a sentence that names the limit; empty for any other reason.
    public static Optional<Phrase> of(String reason) {
        var refusal = REFUSAL.matcher(reason);
        if (!refusal.find()) {
            return Optional.empty();
        }
        return Optional.of(
                Phrase.of(
                        refusal.group(2).equals("MiB")
                                ? "status.oversize.bytes"
                                : "status.oversize.elements",
                        Integer.parseInt(refusal.group(1))));
    }
}
