package dev.pileus.model.forecast;

import dev.pileus.base.ShellWords;
import dev.pileus.model.cluster.InstanceKey;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One command of the stock client, built word by word. Keeps arguments apart from flags, so that a
/// name that begins with a dash stays an argument. Not thread-safe.
public final class StockCommand {

    private final List<String> start;
    private final List<Word> words = new ArrayList<>();

    private record Word(String text, boolean isArgument) {}

    StockCommand(String program, String verbs) {
        start = List.of((program + " " + verbs).split(" ", -1));
    }

    /// Appends positional arguments.
    public StockCommand arguments(String... values) {
        Stream.of(values).forEach(value -> words.add(new Word(value, true)));
        return this;
    }

    /// Appends a flag without a value, such as `--force`.
    public StockCommand flag(String name) {
        words.add(new Word(name, false));
        return this;
    }

    /// Appends a flag with its value; nothing if the value is empty.
    public StockCommand flag(String name, String value) {
        return value.isEmpty() ? this : flag(name).flag(value);
    }

    /// Appends `--project`, unless the project is empty or the default one.
    public StockCommand project(String name) {
        return name.equals(InstanceKey.DEFAULT_PROJECT) ? this : flag("--project", name);
    }

    /// Returns the command, quoted for a POSIX shell. If an argument begins with a dash, all flags
    /// come first, and `--` ends them.
    public String line() {
        var rest =
                texts(true).anyMatch(text -> text.startsWith("-"))
                        ? Stream.of(texts(false), Stream.of("--"), texts(true))
                                .flatMap(part -> part)
                        : words.stream().map(Word::text);
        return Stream.concat(start.stream(), rest)
                .map(StockCommand::quoted)
                .collect(Collectors.joining(" "));
    }

    private Stream<String> texts(boolean ofArguments) {
        return words.stream().filter(word -> word.isArgument() == ofArguments).map(Word::text);
    }

    /// Quotes a word for a POSIX shell, if it needs that. On Windows, uses quotes that `cmd.exe`
    /// reads too, where possible.
    public static String quoted(String word) {
        return ShellWords.forTerminal(word);
    }
}
