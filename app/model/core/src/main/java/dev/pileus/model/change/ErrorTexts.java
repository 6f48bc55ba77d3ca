package dev.pileus.model.change;

import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.sftp.FileOverwrite;
import dev.pileus.model.text.LoginTexts;
import dev.pileus.model.text.OversizeTexts;
import dev.pileus.model.text.Phrase;
import java.nio.file.AccessDeniedException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/// Describes exceptions to the user: the reason first, then the request that failed.
public final class ErrorTexts {
    private ErrorTexts() {}

    /// Returns the text for any exception; a [Phrase.Failed] for a failed request.
    public static Phrase of(Throwable failure) {
        return switch (failure) {
            case StepPlan.FailedException known -> known.words();
            case PlanRunner.UnauthorizedException refused -> refused.reason();
            case ClientException failed -> new Phrase.Failed(reason(failed), request(failed));
            case FileOverwrite.IncompleteException broken ->
                    Phrase.of("instances.files.incomplete", broken.path(), broken.safetyCopy());
            case InvalidPathException invalid -> PathTexts.of(invalid);
            case NoSuchFileException _ -> Phrase.of("status.error.noFile", message(failure));
            case AccessDeniedException _ -> Phrase.of("status.error.denied", message(failure));
            case Throwable _ when failure.getMessage() == null ->
                    Phrase.of("status.error.unexplained", message(failure));
            default -> Phrase.verbatim(message(failure));
        };
    }

    /// Describes an exception for callers that cannot localise: the English reason, then the failed
    /// request on a line of its own.
    public static String plain(Throwable failure) {
        return failure instanceof ClientException failed
                ? failed.reason() + "\n" + request(failed)
                : message(failure);
    }

    /// Describes an exception like [#plain], but localises a problem with the login.
    public static Phrase details(Throwable failure) {
        return failure instanceof ClientException failed
                        && failed.failure() instanceof Failure.LoginFailed login
                ? LoginTexts.of(login)
                : Phrase.verbatim(plain(failure));
    }

    private static String message(Throwable failure) {
        return Objects.requireNonNullElse(failure.getMessage(), failure.getClass().getSimpleName());
    }

    /// Returns an error text without its description of the failed request.
    public static Phrase reason(Phrase text) {
        return text instanceof Phrase.Failed failed ? failed.reason() : text;
    }

    /// Returns the description of the failed request in an error text; empty if it has none.
    public static String request(Phrase text) {
        return text instanceof Phrase.Failed failed ? failed.request() : "";
    }

    private static Phrase reason(ClientException failed) {
        return switch (failed.failure()) {
            case Failure.NoAnswer _ -> Phrase.of("plan.result.noAnswer");
            case Failure.ConnectionLost(var detail) -> Phrase.of("plan.error.lost", detail);
            case Failure.Unreachable _, Failure.SshFailed _ ->
                    Phrase.of("plan.error.unreachable", failed.reason());
            case Failure.LoginFailed login -> LoginTexts.of(login);
            case Failure.TooLarge large -> OversizeTexts.of(large);
            default -> ofServer(failed.reason());
        };
    }

    /// Explains the errors of Go's runtime that a server passes on without words of its own.
    private static Phrase ofServer(String words) {
        return switch (words) {
            case "context canceled" -> Phrase.of("status.error.cancelled", words);
            case "context deadline exceeded" -> Phrase.of("status.error.timeout", words);
            case "EOF", "unexpected EOF" -> Phrase.of("status.error.ended", words);
            default -> Phrase.verbatim(words);
        };
    }

    private static String request(ClientException failed) {
        var request = failed.request() + " · " + failed.endpoint();
        return failed.failure() instanceof Failure.Refused refused
                ? request + " · " + refused.status()
                : request;
    }
}
