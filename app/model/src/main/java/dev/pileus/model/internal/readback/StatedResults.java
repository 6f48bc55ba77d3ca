package dev.pileus.model.internal.readback;

import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Collects what a plan expects while its sheet is computed, through any wrapper. The sheet itself
/// stays without it, since plan files save and compare sheets.
public final class StatedResults {
    private static final ScopedValue<StatedResults> CURRENT = ScopedValue.newInstance();

    private final List<Phrase> expected = new ArrayList<>();

    /// States the expected results of the plan whose sheet is being computed, if they are wanted.
    public static void state(Supplier<List<Postcondition>> postconditions) {
        if (CURRENT.isBound()) {
            postconditions.get().forEach(one -> CURRENT.get().expected.add(one.expected()));
        }
    }

    public <T> T collect(Supplier<T> sheet) {
        return ScopedValue.where(CURRENT, this).call(sheet::get);
    }

    /// Returns the first few expected results as a line; empty if the plan has stated none.
    public Optional<Phrase> text() {
        return expected.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Phrase.of("readback.expected", ResultReport.brief(List.copyOf(expected))));
    }
}
