package dev.pileus.model.connections;

import dev.pileus.base.ShellWords;
import dev.pileus.client.remotes.FoundRemotes.ConfigProblem;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.text.LoginTexts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Explains why a connection failed to open, in one or two sentences that name the server, quote
/// the original error and say what to do next.
public final class OpeningTexts {
    private final Messages messages;

    public OpeningTexts(Messages messages) {
        this.messages = messages;
    }

    /// Returns why a connection failed to open.
    ///
    /// @throws IllegalArgumentException for an opening that succeeded
    public String of(Opening opening) {
        var server = server(opening);
        return switch (opening) {
            case Opening.Opened _ -> throw new IllegalArgumentException("It did open");
            case Opening.CertificateUnknown(_, var presented) ->
                    messages.text(
                            "opening.unknownCertificate",
                            server,
                            Fingerprint.of(presented).toString());
            case Opening.CertificateChanged(var connection, var pinned, var presented) ->
                    messages.text(
                            "opening.changedCertificate",
                            server,
                            pinned.toString(),
                            Fingerprint.of(presented).toString(),
                            ShellWords.forTerminal(connection.name()));
            case Opening.NotTrusted refusal when Logins.isOffered(refusal.server()) ->
                    messages.text("opening.notTrusted", server)
                            + " "
                            + messages.text(
                                    "opening.login.offered",
                                    ShellWords.forTerminal(
                                            refusal.connection()
                                                    .endpoints()
                                                    .getFirst()
                                                    .toString()));
            case Opening.NotTrusted _ -> messages.text("opening.notTrusted", server);
            case Opening.IdentityUnusable unusable when unusable.needsPassphrase() ->
                    messages.text(
                            "opening.passphrase", String.valueOf(unusable.problem().getMessage()));
            case Opening.IdentityUnusable(_, var problem) ->
                    messages.text("opening.identity", String.valueOf(problem.getMessage()));
            case Opening.Failed(var connection, var trouble) when Logins.hasEnded(trouble) ->
                    of(server, trouble)
                            + " "
                            + messages.text(
                                    "opening.singleSignOn",
                                    ShellWords.forTerminal(connection.name()));
            case Opening.Failed(_, var trouble) -> of(server, trouble);
            case Opening.TokenUnreadable(_, var problem) ->
                    messages.text("opening.tokenUnreadable", problem);
            case Opening.TokenExpired(_, var since) ->
                    messages.text("opening.tokenExpired", messages.moments().full(since));
            case Opening.TokenOfAnotherServer(_, var issuer, var presented) ->
                    messages.text(
                            "opening.tokenOfAnother",
                            server,
                            issuer.toString(),
                            presented.toString());
            case Opening.SecretRefused(_, var words) ->
                    messages.text("opening.secretRefused", server, words);
        };
    }

    /// Explains in plain words why a server cannot be read. Omits the request and the original
    /// error message, unless that message is the only known reason.
    public String briefly(String server, Trouble trouble) {
        return switch (trouble) {
            case Trouble.Unreachable(var cause, var _) ->
                    messages.text("opening.brief." + cause.name().toLowerCase(Locale.ROOT), server);
            case Trouble.NoAnswer _ -> messages.text("opening.brief.noAnswer", server);
            case Trouble.NotAServer _, Trouble.TooLarge _ ->
                    messages.text("opening.brief.notAServer", server);
            case Trouble.NoLeader _ -> messages.text("opening.brief.noLeader", server);
            case Trouble.UnknownCertificate _ -> messages.text("opening.brief.certificate", server);
            case Trouble.NotTrusted _ -> messages.text("opening.brief.forbidden", server);
            case Trouble.Refused _ when trouble.namesCancellation() ->
                    messages.text("opening.brief.cancelled", server);
            case Trouble.SshFailed _, Trouble.LoginFailed _, Trouble.Refused _ ->
                    of(server, trouble);
        };
    }

    /// Explains why a server cannot be read, including the original error message.
    public String of(String server, Trouble trouble) {
        return switch (trouble) {
            case Trouble.Unreachable(var cause, var words) ->
                    messages.text(
                            "opening.unreachable." + cause.name().toLowerCase(Locale.ROOT),
                            server,
                            words);
            case Trouble.SshFailed(var problem, _) -> messages.text(Troubles.text(problem, server));
            case Trouble.NoAnswer(var words) -> messages.text("opening.noAnswer", server, words);
            case Trouble.NotAServer _, Trouble.TooLarge _ ->
                    messages.text("opening.notAServer", server, trouble.words());
            case Trouble.NoLeader(var words) -> messages.text("opening.noLeader", server, words);
            case Trouble.UnknownCertificate(var words, var _, var _) ->
                    messages.text("opening.certificate", server, words);
            case Trouble.NotTrusted(var words) -> messages.text("opening.forbidden", server, words);
            case Trouble.LoginFailed(var failure) -> messages.text(LoginTexts.of(failure));
            case Trouble.Refused(var status, var words) ->
                    messages.text("opening.refused", server, Integer.toString(status), words);
        };
    }

    /// Returns why a target could not be resolved to a connection.
    ///
    /// @throws IllegalArgumentException if the target was resolved
    public String of(Resolution resolution) {
        return switch (resolution) {
            case Resolution.Found _ -> throw new IllegalArgumentException("It was found");
            case Resolution.UnknownName(var name, var known, var problems) -> {
                var unknown =
                        known.isEmpty()
                                ? messages.text("opening.unknownName.none", name)
                                : messages.text(
                                        "opening.unknownName", name, String.join(", ", known));
                yield Stream.concat(Stream.of(unknown), problems.stream().map(messages::text))
                        .collect(Collectors.joining(" "));
            }
            case Resolution.Unusable(var fault) -> messages.text(fault);
        };
    }

    /// Names a file of a stock client that could not be used, and the cause.
    public static Phrase of(ConfigProblem problem) {
        return switch (problem) {
            case ConfigProblem.Unreadable(var file, var detail) ->
                    Phrase.of("connect.found.unreadable", file.toString(), detail);
            case ConfigProblem.Malformed(var file, var detail) ->
                    Phrase.of("connect.found.malformed", file.toString(), detail);
            case ConfigProblem.BadRemote(var file, var remote, var detail) ->
                    Phrase.of("connect.found.badRemote", file.toString(), remote, detail);
        };
    }

    private static String server(Opening opening) {
        var connection = opening.connection();
        var addresses =
                connection.endpoints().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(", "));
        // The texts need a subject in the singular.
        return connection.endpoints().size() > 1 && !connection.name().isBlank()
                ? connection.name() + " (" + addresses + ")"
                : addresses;
    }
}
