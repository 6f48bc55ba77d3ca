package dev.pileus.model.forecast.start;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;

/// Finds the losses that a plan has announced.
public final class Outages {
    private Outages() {}

    /// Returns whether one of a plan's cautions names the loss of a forward.
    public static boolean announcesForward(List<Remark> cautions, String listenAddress) {
        return cautions.stream()
                .anyMatch(one ->
                        one.detail() instanceof Phrase.Keyed(var key, var arguments)
                                && key.equals(Hazard.FORWARD_STAYS.textKey())
                                && arguments.getFirst().equals(listenAddress));
    }
}
