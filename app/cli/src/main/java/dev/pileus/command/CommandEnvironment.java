package dev.pileus.command;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.base.TerminalText;
import dev.pileus.client.remotes.ClientEnvironment;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.connections.Browser;
import dev.pileus.model.connections.ConfigDirectory;
import dev.pileus.model.fleet.RunningSandbox;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.SubstitutingWriter;
import java.io.BufferedReader;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The process environment of a command: configuration, clock, language and standard streams. Tests
/// supply their own.
///
/// @param directory the console's configuration directory, shared with the window
/// @param remotes reads the remotes of the `incus` and `lxc` clients
/// @param sandbox finds the socket of the running sandbox
/// @param language used without `--lang`
/// @param keyboard the user's answers; empty unless both input and output are a terminal
/// @param browser shows a web page, if it can
public record CommandEnvironment(
        Path directory,
        Supplier<FoundRemotes> remotes,
        Supplier<Optional<Path>> sandbox,
        Clock clock,
        Language language,
        PrintWriter out,
        PrintWriter err,
        boolean outIsTerminal,
        Optional<BufferedReader> keyboard,
        Consumer<URI> browser) {

    /// Returns the environment of this process. Output is UTF-8 unless a terminal has another
    /// encoding, since cron and monitoring systems set no locale.
    static CommandEnvironment ofThisProcess() {
        var terminal = Optional.ofNullable(System.console()).filter(Console::isTerminal);
        var charset =
                terminal.map(Console::charset).filter(one -> !one.equals(US_ASCII)).orElse(UTF_8);
        return new CommandEnvironment(
                ConfigDirectory.ofThisUser(),
                () -> FoundRemotes.in(ClientEnvironment.real()),
                RunningSandbox::ofThisUser,
                Clock.system(ZoneId.systemDefault()),
                Language.closestTo(Locale.getDefault()),
                SubstitutingWriter.text(new FileOutputStream(FileDescriptor.out), charset),
                SubstitutingWriter.text(new FileOutputStream(FileDescriptor.err), charset),
                TerminalText.isOutputTerminal(),
                terminal.map(_ -> new BufferedReader(new InputStreamReader(System.in, charset))),
                page -> Browser.ofThisProcess().open(page));
    }
}
