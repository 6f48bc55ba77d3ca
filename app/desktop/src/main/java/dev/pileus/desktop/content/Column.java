package dev.pileus.desktop.content;

import dev.pileus.model.cluster.figures.Figure;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A column of a table of `T`.
///
/// @param id names it in filters (`status:running`) and in the settings; its title is the text
///   `views.column.ID`
/// @param raw the server's value behind a translated text; filters match both
/// @param order null to sort by the text in natural order
/// @param manner how it is drawn
public record Column<T>(
        String id,
        Function<T, Phrase> text,
        Function<T, String> raw,
        @Nullable Comparator<T> order,
        Manner<T> manner) {

    /// How a column is drawn.
    ///
    /// @param dot colour of a dot before the text
    /// @param code whether it uses a monospaced font
    /// @param spare whether it is hidden until the user asks for it
    /// @param measured whether it holds a figure that changes all the time; that is aligned right,
    ///   and not filtered
    public record Manner<T>(
            Optional<Function<T, Tone>> dot, boolean code, boolean spare, boolean measured) {
        public static <T> Manner<T> plain() {
            return new Manner<>(Optional.empty(), false, false, false);
        }
    }

    /// Creates a column that shows the server's value untranslated.
    public static <T> Column<T> of(String id, Function<T, String> value) {
        return new Column<>(id, value.andThen(Phrase::verbatim), value, null, Manner.plain());
    }

    /// Creates a column with a translated text.
    public static <T> Column<T> word(String id, Function<T, Phrase> text, Function<T, String> raw) {
        return new Column<>(id, text, raw, null, Manner.plain());
    }

    /// Creates a timestamp column; [Instant#MAX] stands for "never", the epoch for "unknown".
    public static <T> Column<T> moment(String id, Function<T, Instant> value) {
        return new Column<>(
                id,
                row -> said(value.apply(row)),
                _ -> "",
                Comparator.comparing(value),
                Manner.plain());
    }

    /// Creates a column of integers, sorted numerically.
    public static <T> Column<T> number(String id, Function<T, Integer> value) {
        return new Column<>(
                id,
                row -> Phrase.verbatim(Integer.toString(value.apply(row))),
                _ -> "",
                Comparator.comparing(value),
                Manner.plain());
    }

    /// Creates a column of sizes in bytes; 0 stands for "unknown" and is shown blank.
    public static <T> Column<T> bytes(String id, Function<T, Long> value) {
        return new Column<>(
                id,
                row ->
                        value.apply(row) == 0
                                ? Phrase.verbatim("")
                                : new Phrase.Bytes(value.apply(row)),
                _ -> "",
                Comparator.comparing(value),
                Manner.plain());
    }

    /// Creates a column for a live metric. An unknown value is blank, and sorted below 0.
    public static <T> Column<T> measured(
            String id, Figure.Unit unit, Function<T, OptionalDouble> value) {
        return new Column<>(
                id,
                value.andThen(known ->
                        known.isPresent() ? unit.text(known.getAsDouble()) : Phrase.verbatim("")),
                _ -> "",
                Comparator.comparingDouble(row -> value.apply(row).orElse(-1)),
                new Manner<>(Optional.empty(), false, false, true));
    }

    /// Returns a copy with a coloured dot before the text.
    public Column<T> dotted(Function<T, Tone> tone) {
        return drawn(
                new Manner<>(Optional.of(tone), manner.code(), manner.spare(), manner.measured()));
    }

    /// Returns a copy that uses a monospaced font.
    public Column<T> code() {
        return drawn(new Manner<>(manner.dot(), true, manner.spare(), manner.measured()));
    }

    /// Returns a copy that is hidden by default.
    public Column<T> spare() {
        return drawn(new Manner<>(manner.dot(), manner.code(), true, manner.measured()));
    }

    public String titleKey() {
        return "views.column." + id;
    }

    public Comparator<T> comparator(Messages messages) {
        return order == null
                ? Comparator.comparing(
                        row -> messages.text(text.apply(row)), NaturalOrder.IGNORING_CASE)
                : order;
    }

    private Column<T> drawn(Manner<T> other) {
        return new Column<>(id, text, raw, order, other);
    }

    private static Phrase said(Instant moment) {
        if (moment.equals(Instant.MAX)) {
            return Phrase.of("views.never");
        }
        return moment.getEpochSecond() <= 0 ? Phrase.verbatim("") : new Phrase.Moment(moment);
    }
}
