package dev.pileus.desktop;

import dev.pileus.base.EngineLauncher;
import dev.pileus.client.ThisProgram;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.Target;
import dev.pileus.model.text.Language;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.geometry.Dimension2D;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;

/// The options of the console. They are parsed by Commons CLI: picocli, which the other programs
/// use, would delay the window by 0.1 s.
final class CommandLineOptions {
    private static final String HELP =
            """
            Usage: pileus [console] [OPTION...]
                   pileus COMMAND [ARGUMENT...]
            A desktop console for LXD and Incus clusters.

              --connect TARGET    Open a saved connection, a remote, https://HOST:PORT,
                                  ssh://USER@HOST or unix:PATH.
              --via ROUTE         Go through the bastion ssh://USER@HOST or a proxy URL, or direct.
              --token TOKEN       Become trusted with this token first, and save the connection.
              --passphrase-file FILE
                                  Read the passphrase of the client key from this file.
              --lang en|ja        Use this language.
              --theme light|dark  Use this theme.
              --size WxH          Open the window in this size.
              --shot FILE.png     Write a picture of the window, and exit.
              --dump FILE.json    Write what the window shows as JSON, and exit.
              -h, --help          Print this text, and exit.
              -V, --version       Print the version, and exit.

            A cluster on this computer, for trying things out:
              --sandbox           Start the sandbox, or find it, and open it. It also takes
                                  --members N, --instances N, --dir DIR and --port PORT.

            Commands, which open no window (pileus COMMAND --help explains each):
              check               Check the health of a cluster.
              diagnose            Tell why members are down.
              plan                Print what a change would do, or save it.
              apply               Run a saved plan.
              maintain            Reboot or update members one after the other.
              backup              Back up a cluster, verify a backup, or restore it.
              copy                Copy or move an instance to another cluster.
              history             Search and export what the console has recorded.
              login               Log in by single sign-on.
              logout              End that login.
              completion          Print the completion script for bash or zsh.
              sandbox             Start, extend, show or stop the sandbox.
              engine              Run and administer members of the Pileus engine (Linux only).

            The sandbox and the engine need a package that includes the engine.\
            """;

    private static final String NO_ENGINE =
            "this is the console alone, without the sandbox and the engine; use --connect TARGET to open a cluster";

    private static final List<String> WITH_VALUE =
            List.of(
                    "connect",
                    "via",
                    "token",
                    "passphrase-file",
                    "lang",
                    "theme",
                    "size",
                    "shot",
                    "dump");
    private static final List<String> OF_SANDBOX = List.of("members", "instances", "dir", "port");

    private static final Pattern SIZE = Pattern.compile("([1-9]\\d{2,4})x([1-9]\\d{2,4})");

    private final CommandLine line;
    private final Optional<ConsoleDriver> driver;

    private CommandLineOptions(CommandLine line, Optional<ConsoleDriver> driver) {
        this.driver = driver;
        this.line = line;
    }

    /// Parses and checks all arguments, for a console that a development tool may operate through a
    /// [ConsoleDriver].
    static CommandLineOptions parse(Optional<ConsoleDriver> driver, String... arguments) {
        if (EngineLauncher.ofThisProcess().isEmpty()) {
            require(!asksForEngine(List.of(arguments)), NO_ENGINE);
        } else {
            require(
                    List.of(arguments).indexOf("engine") != 0,
                    "on this system the engine runs only as a sandbox; see pileus sandbox --help");
        }
        try {
            var parser = DefaultParser.builder().setAllowPartialMatching(false).get();
            var options = new CommandLineOptions(parser.parse(known(), arguments), driver);
            if (options.information().isEmpty()) {
                options.checkValues();
                options.checkCombination();
            }
            return options;
        } catch (ParseException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
    }

    /// Returns whether the arguments request the engine or the sandbox.
    private static boolean asksForEngine(List<String> arguments) {
        return arguments.contains("--sandbox")
                || (!arguments.isEmpty()
                        && List.of("sandbox", "engine").contains(arguments.getFirst()));
    }

    private static Options known() {
        var known =
                new Options()
                        .addOption("h", "help", false, "")
                        .addOption("V", "version", false, "")
                        .addOption(Option.builder().longOpt("socket-from-stdin").get());
        WITH_VALUE.forEach(name -> known.addOption(Option.builder().longOpt(name).hasArg().get()));
        known.addOption(Option.builder().longOpt("sandbox").get());
        OF_SANDBOX.forEach(name -> known.addOption(Option.builder().longOpt(name).hasArg().get()));
        return known;
    }

    private void checkValues() {
        var words = line.getArgList();
        require(
                words.isEmpty() || words.equals(List.of("console")),
                "Unknown command '" + String.join(" ", words) + "'; did you mean 'console'?");
        for (var name : WITH_VALUE) {
            require(
                    !line.hasOption(name) || line.getOptionValues(name).length == 1,
                    "--" + name + " is given twice");
        }
        // Calls the getters to validate their options: each throws if its value is invalid.
        List.<Runnable>of(this::target, this::route, this::language, this::theme, this::size)
                .forEach(Runnable::run);
    }

    private void checkCombination() {
        boolean connects = line.hasOption("connect");
        boolean sandbox = socketFromStdin() || startsSandbox();
        require(
                startsSandbox() || sandboxOptions().isEmpty(),
                "--members, --instances, --dir and --port belong to --sandbox");
        require(!captures() || connects || sandbox, "--shot and --dump need --connect TARGET");
        require(!(sandbox && connects), "--sandbox and --connect exclude each other");
        require(route().isEmpty() || connects, "--via needs --connect TARGET");
        require(token().isEmpty() || connects, "--token needs --connect TARGET");
        require(passphraseFile().isEmpty() || connects, "--passphrase-file needs --connect TARGET");
    }

    private static void require(boolean condition, String complaint) {
        if (!condition) {
            throw new IllegalArgumentException(complaint);
        }
    }

    /// Returns the text that `--help` or `--version` asks for.
    Optional<String> information() {
        if (line.hasOption("help") || line.getArgList().equals(List.of("help"))) {
            return Optional.of(HELP);
        }

        return line.hasOption("version")
                ? Optional.of("Pileus " + ThisProgram.VERSION)
                : Optional.empty();
    }

    Optional<Target> target() {
        return value("connect").map(Target::parse);
    }

    /// Returns the route to take instead of the saved one.
    Optional<Route> route() {
        return value("via").map(Route::parse);
    }

    /// Whether the console is to start the sandbox. The launchers for Linux do that themselves.
    boolean startsSandbox() {
        return line.hasOption("sandbox");
    }

    /// Returns the options for `sandbox up`, which checks their values.
    List<String> sandboxOptions() {
        return Stream.of(line.getOptions())
                .filter(option -> OF_SANDBOX.contains(option.getLongOpt()))
                .map(option -> "--" + option.getLongOpt() + "=" + option.getValue())
                .toList();
    }

    /// Whether standard input will name the unix socket to open.
    boolean socketFromStdin() {
        return line.hasOption("socket-from-stdin");
    }

    /// Returns the trust token, which is a secret.
    Optional<String> token() {
        return value("token");
    }

    Optional<Path> passphraseFile() {
        return value("passphrase-file").map(Path::of);
    }

    /// Returns whether the console runs unattended: for `--shot`, `--dump` or a `ConsoleDriver`.
    boolean captures() {
        return shot().isPresent() || dump().isPresent() || driver.isPresent();
    }

    /// Returns the language for messages printed before the window opens.
    Language spoken() {
        return language().orElse(Language.closestTo(Locale.getDefault()));
    }

    Optional<Language> language() {
        return value("lang", Language::of, "en or ja");
    }

    Optional<Theme> theme() {
        return value("theme", Theme::of, "light or dark");
    }

    Optional<Dimension2D> size() {
        return value("size", CommandLineOptions::parseSize, "a size such as 1440x900");
    }

    Optional<Path> shot() {
        return value("shot").map(Path::of);
    }

    Optional<Path> dump() {
        return value("dump").map(Path::of);
    }

    Optional<ConsoleDriver> driver() {
        return driver;
    }

    private Optional<String> value(String name) {
        return Optional.ofNullable(line.getOptionValue(name));
    }

    private <T> Optional<T> value(
            String name, Function<String, Optional<T>> parser, String expected) {
        return value(name)
                .map(text ->
                        parser.apply(text)
                                .orElseThrow(() ->
                                        new IllegalArgumentException(
                                                "--%s: '%s' is not %s"
                                                        .formatted(name, text, expected))));
    }

    private static Optional<Dimension2D> parseSize(String text) {
        return Optional.of(SIZE.matcher(text))
                .filter(parts -> parts.matches())
                .map(parts ->
                        new Dimension2D(
                                Integer.parseInt(parts.group(1)),
                                Integer.parseInt(parts.group(2))));
    }
}
