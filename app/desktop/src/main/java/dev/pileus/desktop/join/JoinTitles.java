package dev.pileus.desktop.join;

import dev.pileus.desktop.join.InvitationProgress.Life;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.join.token.JoinStep;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Names the steps of the join wizard and its Next button.
final class JoinTitles {
    private JoinTitles() {}

    static List<Phrase> steps(JoinInputs inputs) {
        var steps = new ArrayList<Phrase>();
        steps.add(Phrase.of("join.step.member"));
        if (!inputs.config.isEmpty()) {
            steps.add(Phrase.of("join.step.settings"));
        }
        steps.add(Phrase.of("join.step.join"));
        return steps;
    }

    static Phrase step(JoinPage page) {
        return switch (page) {
            case JoinPage.Member() -> Phrase.of("join.step.member");
            case JoinPage.Settings() -> Phrase.of("join.step.settings");
            case JoinPage.Join _ -> Phrase.of("join.step.join");
        };
    }

    /// Returns the title of the Next button; empty if the page has nothing left to start.
    static Optional<Phrase> next(JoinPage page, JoinInputs inputs, Life life, ClusterImage image) {
        return switch (page) {
            case JoinPage.Member() ->
                    Optional.of(
                            Phrase.of(inputs.config.isEmpty() ? "join.next.token" : "wizard.next"));
            case JoinPage.Settings() -> Optional.of(Phrase.of("join.next.token"));
            case JoinPage.Join _ when life == Life.OVER ->
                    Optional.of(Phrase.of("join.next.another"));
            case JoinPage.Join join when join.progress().hasReached(JoinStep.TRUSTED, image) ->
                    Optional.empty();
            case JoinPage.Join _ ->
                    switch (inputs.way.get()) {
                        case SANDBOX -> Optional.of(Phrase.of("join.next.sandbox"));
                        case ANSWER, PRESEED -> Optional.empty();
                    };
        };
    }
}
