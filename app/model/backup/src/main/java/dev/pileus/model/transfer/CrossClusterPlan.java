package dev.pileus.model.transfer;

import dev.pileus.model.change.StepPlan;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A plan that the source's runner runs, and that also changes another cluster.
public interface CrossClusterPlan extends StepPlan {
    TransferTarget target();

    /// Returns the statements about data that the user must confirm.
    @Override
    List<Phrase> statements();

    @Override
    default Optional<Phrase> otherProduction() {
        return Optional.of(target())
                .filter(target -> target.mark().isProduction())
                .map(target -> Phrase.of("plan.production", target.name()));
    }

    @Override
    default Optional<Phrase> acknowledgement() {
        var all = Stream.concat(otherProduction().stream(), statements().stream()).toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(new Phrase.Joined(" ", all));
    }

    @Override
    default String effectHead() {
        return "plan.details";
    }

    @Override
    default Phrase failure(Step step) {
        return text("failed");
    }
}
