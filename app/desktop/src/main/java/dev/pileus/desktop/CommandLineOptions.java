package dev.pileus.desktop;

import dev.pileus.base.EngineLauncher;
import dev.pileus.client.ThisProgram;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.Target;
import dev.pileus.model.text.Language;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import javafx.geometry.Dimension2D;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// The options of the console. Uses picocli's programmatic model, since its annotations would delay
/// the window.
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
              compare             Show what differs between the members.
              plan                Print what a change would do, or save it.
              apply               Run a saved plan.
              maintain            Reboot or update members one after the other.
              backup              Back up a cluster, verify a backup, or restore it.
              copy                Copy or move an instance to another cluster.
              history             Search and export what the console has recorded.
              login               Log in by single sign-on.
              logout              End that login.
              accept-certificate  Accept the new certificate of a cluster.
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

    private final ParseResult line;
    private final Optional<ConsoleDriver> driver;

    private CommandLineOptions(ParseResult line, Optional<ConsoleDriver> driver) {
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
        var options = new CommandLineOptions(parse(arguments), driver);
        if (options.information().isEmpty()) {
            options.checkValues();
            options.checkCombination();
        }
        return options;
    }

    private static ParseResult parse(String[] arguments) {
        try {
            var line = new CommandLine(known()).parseArgs(arguments);
            for (var word : line.unmatched()) {
                require(!word.startsWith("-"), "Unrecognized option: " + word);
            }
            return line;
        } catch (MissingParameterException missing) {
            var option = (OptionSpec) missing.getMissing().getFirst();
            throw new IllegalArgumentException(
                    "Missing argument for option: " + option.longestName().substring(2), missing);
        } catch (ParameterException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
    }

    /// Returns whether the arguments request the engine or the sandbox.
    private static boolean asksForEngine(List<String> arguments) {
        return arguments.contains("--sandbox")
                || (!arguments.isEmpty()
                        && List.of("sandbox", "engine").contains(arguments.getFirst()));
    }

    private static CommandSpec known() {
        var known = CommandSpec.create();
        known.parser()
                .expandAtFiles(false)
                .unmatchedArgumentsAllowed(true)
                .overwrittenOptionsAllowed(true);
        known.addOption(OptionSpec.builder("-h", "--help").arity("0").build());
        known.addOption(OptionSpec.builder("-V", "--version").arity("0").build());
        known.addOption(OptionSpec.builder("--socket-from-stdin").arity("0").build());
        known.addOption(OptionSpec.builder("--sandbox").arity("0").build());
        for (var names : List.of(WITH_VALUE, OF_SANDBOX)) {
            for (var name : names) {
                known.addOption(OptionSpec.builder("--" + name).type(String.class).build());
            }
        }
        return known;
    }

    private void checkValues() {
        var words = line.unmatched();
        require(
                words.isEmpty() || words.equals(List.of("console")),
                "Unknown command '" + String.join(" ", words) + "'; did you mean 'console'?");
        for (var name : WITH_VALUE) {
            require(values(name).size() <= 1, "--" + name + " is given twice");
        }
        // Calls the getters to validate their options: each throws if its value is invalid.
        List.<Runnable>of(this::target, this::route, this::language, this::theme, this::size)
                .forEach(Runnable::run);
    }

    private void checkCombination() {
        boolean connects = line.hasMatchedOption("connect");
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
        if (line.hasMatchedOption("help") || line.unmatched().equals(List.of("help"))) {
            return Optional.of(HELP);
        }

        return line.hasMatchedOption("version")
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
        return line.hasMatchedOption("sandbox");
    }

    /// Returns the options for `sandbox up`, which checks their values.
    List<String> sandboxOptions() {
        var options = new ArrayList<String>();
        for (var name : OF_SANDBOX) {
            values(name).forEach(value -> options.add("--" + name + "=" + value));
        }
        return options;
    }

    /// Whether standard input will name the unix socket to open.
    boolean socketFromStdin() {
        return line.hasMatchedOption("socket-from-stdin");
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
        return values(name).stream().findFirst();
    }

    private List<String> values(String name) {
        return line.commandSpec().findOption(name).originalStringValues();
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
