package dev.pileus.desktop;

import dev.pileus.desktop.i18n.Language;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.connections.Target;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import javafx.geometry.Dimension2D;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/// What the console can be told when it is started.
@Command(
        name = "pileus",
        mixinStandardHelpOptions = true,
        versionProvider = CommandLineOptions.ConsoleVersion.class,
        sortOptions = false,
        description = "A desktop console for LXD and Incus clusters.")
public final class CommandLineOptions {
    @Spec private @Nullable CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "console", description = "May be left out.")
    private @Nullable String command;

    @Option(
            names = "--connect",
            paramLabel = "TARGET",
            converter = TargetText.class,
            description =
                    "A saved connection or remote, https://HOST:PORT or unix:PATH to open at once.")
    private @Nullable Target target;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description =
                    "Become trusted by this token of the server first; then it is remembered.")
    private @Nullable String token;

    @Option(names = "--lang", paramLabel = "en|ja", converter = LanguageCode.class)
    private @Nullable Language language;

    @Option(names = "--theme", paramLabel = "light|dark", converter = ThemeCode.class)
    private @Nullable Theme theme;

    @Option(names = "--size", paramLabel = "WxH", converter = Size.class)
    private @Nullable Dimension2D size;

    @Option(
            names = "--shot",
            paramLabel = "FILE.png",
            description = "Write a picture of the window when it has settled, and end.")
    private @Nullable Path shot;

    @Option(
            names = "--dump",
            paramLabel = "FILE.json",
            description = "Write what the window shows as JSON when it has settled, and end.")
    private @Nullable Path dump;

    @Option(
            names = "--tour",
            paramLabel = "DIR",
            description = "Write the pictures of the guide, and end.")
    private @Nullable Path tour;

    @Option(
            names = "--measure",
            hidden = true,
            description = "Print what the window costs with the cluster that it shows, and end.")
    private boolean measures;

    @Option(
            names = "--socket-from-stdin",
            hidden = true,
            description = "Open the unix socket that standard input names, once it does.")
    private boolean socketFromStdin;

    /// Nothing but `console` may stand without a dash, and a capture needs something to show.
    void check() {
        if (captures() && target == null && !socketFromStdin && spec != null) {
            throw new ParameterException(
                    spec.commandLine(), "--shot, --dump and --tour need --connect TARGET");
        }
        if (socketFromStdin && target != null && spec != null) {
            throw new ParameterException(
                    spec.commandLine(), "--sandbox and --connect exclude each other");
        }
        if (token != null && target == null && spec != null) {
            throw new ParameterException(spec.commandLine(), "--token needs --connect TARGET");
        }
        if (command != null && !command.equals("console") && spec != null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "Unknown command '" + command + "'; did you mean 'console'?");
        }
    }

    public Optional<Target> target() {
        return Optional.ofNullable(target);
    }

    boolean socketFromStdin() {
        return socketFromStdin;
    }

    /// Secret.
    Optional<String> token() {
        return Optional.ofNullable(token);
    }

    boolean captures() {
        return shot != null || dump != null || tour != null || measures;
    }

    /// The language of what is said before there is a window.
    Language spoken() {
        return language().orElse(Language.closestTo(Locale.getDefault()));
    }

    public Optional<Language> language() {
        return Optional.ofNullable(language);
    }

    public Optional<Theme> theme() {
        return Optional.ofNullable(theme);
    }

    public Optional<Dimension2D> size() {
        return Optional.ofNullable(size);
    }

    public Optional<Path> shot() {
        return Optional.ofNullable(shot);
    }

    public Optional<Path> dump() {
        return Optional.ofNullable(dump);
    }

    public Optional<Path> tour() {
        return Optional.ofNullable(tour);
    }

    boolean measures() {
        return measures;
    }

    static final class TargetText implements ITypeConverter<Target> {
        @Override
        public Target convert(String value) {
            try {
                return Target.parse(value);
            } catch (IllegalArgumentException wrong) {
                throw new TypeConversionException(String.valueOf(wrong.getMessage()));
            }
        }
    }

    static final class LanguageCode implements ITypeConverter<Language> {
        @Override
        public Language convert(String value) {
            return Language.of(value)
                    .orElseThrow(
                            () -> new TypeConversionException("'" + value + "' is not en or ja"));
        }
    }

    static final class ThemeCode implements ITypeConverter<Theme> {
        @Override
        public Theme convert(String value) {
            return Theme.of(value)
                    .orElseThrow(() ->
                            new TypeConversionException("'" + value + "' is not light or dark"));
        }
    }

    static final class Size implements ITypeConverter<Dimension2D> {
        private static final Pattern SHAPE = Pattern.compile("([1-9]\\d{2,4})x([1-9]\\d{2,4})");

        @Override
        public Dimension2D convert(String value) {
            var parts = SHAPE.matcher(value);
            if (!parts.matches()) {
                throw new TypeConversionException("'" + value + "' is not a size such as 1440x900");
            }
            return new Dimension2D(
                    Double.parseDouble(parts.group(1)), Double.parseDouble(parts.group(2)));
        }
    }

    /// The version that the build wrote into the jar.
    static final class ConsoleVersion implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"Pileus " + text()};
        }

        static String text() {
            return Optional.ofNullable(ConsoleVersion.class.getPackage().getImplementationVersion())
                    .orElse("development build");
        }
    }
}
