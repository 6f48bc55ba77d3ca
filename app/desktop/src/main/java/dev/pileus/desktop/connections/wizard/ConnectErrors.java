package dev.pileus.desktop.connections.wizard;

import dev.pileus.client.route.SshProblem;
import dev.pileus.desktop.connections.wizard.ConnectInputs.Introduction;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError.Remedy;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.Troubles;
import dev.pileus.model.text.LoginTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.IdentityException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/// Converts connection failures into wizard errors with advice.
final class ConnectErrors {
    private final Consumer<SavedConnection> retry;

    /// Creates the converter with the action behind its offer to use the console's own certificate.
    ///
    /// @param retry opens a connection with the console's own certificate
    ConnectErrors(Consumer<SavedConnection> retry) {
        this.retry = retry;
    }

    static WizardError of(Opening.Failed failed) {
        var server = ConnectionNames.addressOf(failed.connection());
        var trouble = failed.trouble();
        return switch (trouble) {
            case Trouble.LoginFailed(var failure) ->
                    new WizardError(
                            Phrase.of("connect.fail.login", server), "", LoginTexts.of(failure));
            case Trouble.SshFailed(var problem, _) ->
                    new WizardError(
                            headline(problem, server),
                            "",
                            new Phrase.Told(
                                    messages -> new OpeningTexts(messages).of(server, trouble)));
            default -> say(kind(trouble), server, trouble.words());
        };
    }

    private static Phrase headline(SshProblem problem, String server) {

        return Phrase.of(
                problem.kind().isOfTarget() ? "connect.fail.daemon" : "connect.fail.network",
                server);
    }

    /// Describes a failure to open a known cluster. Offers to open it anyway if it is unreachable
    /// or has no leader.
    ///
    /// @param openAnyway opens the cluster although it does not answer
    static WizardError ofKnown(Opening.Failed failed, Runnable openAnyway) {
        return Troubles.mayNeedRepair(failed.trouble())
                ? offering(failed, new Remedy(Phrase.of("outage.open"), openAnyway))
                : of(failed);
    }

    /// Describes a login that the server does not accept, and offers a new one.
    static WizardError ofLogin(Opening.Failed failed, Runnable logIn) {
        return offering(failed, new Remedy(Phrase.of("connect.login"), logIn));
    }

    private static WizardError offering(Opening.Failed failed, Remedy remedy) {
        var error = of(failed);
        return new WizardError(
                error.headline(), error.words(), error.advice(), Optional.of(remedy));
    }

    static WizardError stillNotTrusted(SavedConnection connection) {
        return say("stillNotTrusted", ConnectionNames.addressOf(connection), "");
    }

    static WizardError of(Opening.SecretRefused refused, Introduction introduction) {
        var kind = introduction == Introduction.PASSWORD ? "passwordRefused" : "tokenRefused";
        return say(kind, ConnectionNames.addressOf(refused.connection()), refused.words());
    }

    static WizardError of(Opening.TokenUnreadable unreadable) {
        return say(
                "tokenUnreadable",
                ConnectionNames.addressOf(unreadable.connection()),
                unreadable.problem());
    }

    static WizardError of(Opening.TokenExpired expired) {
        return new WizardError(
                Phrase.of("connect.fail.tokenExpired", new Phrase.FullMoment(expired.since())),
                "",
                Phrase.of("connect.fail.tokenExpired.advice"));
    }

    WizardError of(Opening.IdentityUnusable unusable) {
        var words = String.valueOf(unusable.problem().getMessage());
        var said =
                say(
                        kind(unusable.problem()),
                        ConnectionNames.addressOf(unusable.connection()),
                        words);
        return switch (unusable.connection().identity()) {
            case IdentityChoice.Own _, IdentityChoice.SignOn _ -> said;
            case IdentityChoice.Files _ ->
                    new WizardError(
                            said.headline(),
                            said.words(),
                            unusable.problem() instanceof IdentityException.WrongPassphrase
                                    ? said.advice()
                                    : Phrase.of("connect.fail.key.advice.stock"),
                            Optional.of(useOwn(unusable.connection())));
        };
    }

    static WizardError tokenWithoutAddress() {
        return say("tokenWithoutAddress", "", "");
    }

    static WizardError unknownName(String name) {
        return say("unknownName", name, "");
    }

    static WizardError unusable(Phrase fault) {
        return new WizardError(fault, "", Phrase.of("connect.fail.unknownName.advice"));
    }

    static WizardError unsaved(Throwable failed) {
        return say("unsaved", "", WizardError.wordsOf(failed));
    }

    private Remedy useOwn(SavedConnection connection) {
        return new Remedy(Phrase.of("connect.fail.key.useOwn"), () -> retry.accept(connection));
    }

    private static WizardError say(String kind, String about, String words) {
        var key = "connect.fail." + kind;
        return new WizardError(Phrase.of(key, about), words, Phrase.of(key + ".advice", about));
    }

    private static String kind(Trouble trouble) {
        return switch (trouble) {
            case Trouble.Unreachable(var cause, var words) ->
                    switch (cause) {
                        case HOST_UNKNOWN -> "hostUnknown";
                        case NOTHING_LISTENS -> "nothingListens";
                        case TIMED_OUT -> "timedOut";
                        case NETWORK -> "network";
                        case NO_SOCKET -> "noSocket";
                        case SOCKET_FORBIDDEN -> "socketForbidden";
                    };
            case Trouble.SshFailed _ -> "network";
            case Trouble.NoAnswer _ -> "noAnswer";
            case Trouble.NotAServer _, Trouble.TooLarge _ -> "notAServer";
            case Trouble.NoLeader _ -> "noLeader";
            case Trouble.UnknownCertificate _ -> "certificate";
            case Trouble.NotTrusted _, Trouble.LoginFailed _ -> "notTrusted";
            case Trouble.Refused _ -> "refused";
        };
    }

    private static String kind(IOException problem) {
        return switch (problem) {
            case IdentityException.Missing _ -> "key.missing";
            case IdentityException.PassphraseProtected _, IdentityException.WrongPassphrase _ ->
                    "key.passphrase";
            case IdentityException.Mismatched _ -> "key.mismatched";
            case IdentityException.UnusableKey _ -> "key.type";
            case IdentityException.Malformed _ -> "key.malformed";
            default -> "key.unreadable";
        };
    }
}
