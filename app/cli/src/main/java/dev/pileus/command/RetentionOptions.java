package dev.pileus.command;

import dev.pileus.model.backup.retention.RetentionDecision;
import dev.pileus.model.backup.retention.RetentionPolicy;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The `--keep-*` options, as a picocli mixin.
final class RetentionOptions {
    @Option(
            names = "--keep-last",
            paramLabel = "N",
            converter = Count.class,
            order = 200,
            description = "keep the last N backups; each N may be unlimited")
    int last;

    @Option(
            names = "--keep-daily",
            paramLabel = "N",
            converter = Count.class,
            order = 201,
            description = "keep the newest of each of the last N days that have one")
    int daily;

    @Option(
            names = "--keep-weekly",
            paramLabel = "N",
            converter = Count.class,
            order = 202,
            description = "the same for weeks, from Monday to Sunday")
    int weekly;

    @Option(
            names = "--keep-monthly",
            paramLabel = "N",
            converter = Count.class,
            order = 203,
            description = "the same for months")
    int monthly;

    RetentionPolicy policy() {
        return new RetentionPolicy(last, daily, weekly, monthly);
    }

    /// Prints each backup with the reasons for keeping it.
    static void print(List<RetentionDecision> decisions, Invocation invocation) {
        var messages = invocation.messages();
        var heads =
                Stream.of("retention.backup", "plan.action", "retention.scope", "plan.why")
                        .map(messages::text)
                        .toList();
        var rows =
                decisions.stream()
                        .map(one ->
                                List.of(
                                        one.name(),
                                        messages.text(one.action()),
                                        messages.text(one.scope()),
                                        messages.text(one.why())));
        if (!decisions.isEmpty()) {
            Printable.table(Stream.concat(Stream.of(heads), rows).toList())
                    .forEach(invocation::println);
        }
    }

    static final class Count implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            if (!text.matches("unlimited|\\d{1,9}")) {
                throw new TypeConversionException("'" + text + "' is not a count or unlimited");
            }
            return text.equals("unlimited") ? RetentionPolicy.UNLIMITED : Integer.parseInt(text);
        }
    }
}
