package dev.pileus.command;

import dev.pileus.client.ClientException;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.Trouble.TroubleException;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The base of all commands: has `--lang` and `--help`, and turns every failure into one message on
/// standard error and an exit status.
@Command(sortOptions = false, sortSynopsis = false)
public abstract class ConsoleCommand {
    @Option(
            names = "--lang",
            paramLabel = "en|ja",
            converter = LanguageCode.class,
            order = 900,
            description = "the language of the output (else: the system's)")
    private @Nullable Language language;

    @Option(
            names = "--details",
            order = 899,
            description =
                    "in a terminal, also print the reasons, steps and commands of plans and verdicts")
    boolean details;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            order = 901,
            description = "print this text, and exit")
    boolean help;

    protected ConsoleCommand() {}

    /// Runs the command and returns its exit status.
    ///
    /// @throws CommandFailure to end with a message
    protected abstract int run(Invocation invocation) throws IOException, InterruptedException;

    /// Reports a failure and returns the exit status. By default, prints it on standard error and
    /// returns the failure's status.
    protected int failed(Invocation invocation, CommandFailure failure) {
        invocation.warn(failure.words());
        return failure.status();
    }

    final int execute(CommandEnvironment environment) {
        var invocation =
                new Invocation(
                        environment,
                        Objects.requireNonNullElse(language, environment.language()),
                        details);
        try {
            return run(invocation);
        } catch (CommandFailure failure) {
            return failed(invocation, failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return failed(invocation, new CommandFailure(Phrase.of("command.interrupted")));
        } catch (IOException | RuntimeException | VirtualMachineError | LinkageError fault) {
            LoggerFactory.getLogger(ConsoleCommand.class).error("The command failed", fault);
            return failed(invocation, new CommandFailure(words(fault)));
        }
    }

    private static Phrase words(Throwable fault) {
        return switch (fault) {
            case ClientException _,
                    TroubleException _,
                    StepPlan.FailedException _,
                    InvalidPathException _ ->
                    ErrorTexts.of(fault);
            case UncheckedIOException wrapped when wrapped.getCause() != null ->
                    words(wrapped.getCause());
            case IOException _ -> Phrase.of("command.fileError", fault.toString());
            default -> Phrase.of("command.unexpected", fault.toString());
        };
    }

    static final class LanguageCode implements ITypeConverter<Language> {
        @Override
        public Language convert(String code) {
            return Language.of(code)
                    .orElseThrow(
                            () -> new TypeConversionException("'" + code + "' is not en or ja"));
        }
    }
}
