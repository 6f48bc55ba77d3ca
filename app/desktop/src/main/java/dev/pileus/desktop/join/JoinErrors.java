package dev.pileus.desktop.join;

import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.join.token.JoinStep;
import dev.pileus.model.join.token.RemoteJoin;
import dev.pileus.model.text.Phrase;
import java.util.Set;

/// Describes the failures of the join wizard, each with what to do next.
final class JoinErrors {
    private static final Phrase REVOKE_AGAIN = Phrase.of("join.revoke.advice");

    private JoinErrors() {}

    /// Returns the error to show when a wizard page's background task, such as issuing a join token
    /// or joining the server, throws an exception.
    ///
    /// @param name the name of the new member
    static WizardError of(JoinPage page, String name, Throwable failure) {
        if (page instanceof JoinPage.Join join) {
            return new WizardError(
                    Phrase.of("join.here.fail", join.invitation().placement().name()),
                    ErrorTexts.of(failure),
                    Phrase.of("join.here.fail.again"));
        }
        return new WizardError(
                Phrase.of("join.fail", name),
                ErrorTexts.of(failure),
                Phrase.of("join.fail.advice"));
    }

    /// Returns the error to show when a join that this console ran on the new server failed or
    /// could not be confirmed.
    static WizardError of(RemoteJoin.Problem problem, String where, Set<JoinStep> reached) {
        if (problem.kind() == RemoteJoin.Problem.Kind.UNCONFIRMED) {
            return new WizardError(
                    Phrase.of("join.here.unknown", where),
                    problem.why(),
                    Phrase.of("join.here.unknown.advice"));
        }

        return new WizardError(
                Phrase.of("join.here.fail", where),
                problem.why(),
                Phrase.of(
                        reached.contains(JoinStep.ACCEPTED)
                                ? "join.here.fail.remove"
                                : reached.contains(JoinStep.TRUSTED)
                                        ? "join.here.fail.advice"
                                        : "join.here.fail.again"));
    }

    static WizardError notRevoked(String name, Phrase why) {
        return new WizardError(Phrase.of("join.revoke.failed", name), why, REVOKE_AGAIN);
    }

    /// Returns whether a wizard error is about the join itself rather than about revoking its
    /// token.
    static boolean isOfJoin(WizardError error) {
        return !error.advice().equals(REVOKE_AGAIN);
    }
}
