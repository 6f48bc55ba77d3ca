package dev.pileus.command;

import dev.pileus.model.history.EntryTexts;
import dev.pileus.model.history.HistoryExport;
import dev.pileus.model.history.HistoryFault;
import dev.pileus.model.history.HistoryFolder;
import dev.pileus.model.history.HistoryQuery;
import dev.pileus.model.history.HistoryStore;
import dev.pileus.model.history.HistorySubject.Kind;
import dev.pileus.model.history.RecordedEntry;
import dev.pileus.model.history.TypedTime;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.SubstitutingWriter;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pileus history`: prints the history that the console has recorded of a cluster, without
/// contacting the cluster.
@Command(name = "history", description = "Prints what the console has recorded of a cluster.")
final class HistoryCommand extends ConsoleCommand {
    enum Format {
        TEXT,
        JSON,
        CSV
    }

    @Mixin ConnectOptions connect = new ConnectOptions();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "from this time: 30m, 12h, 7d, 2026-11-20 or 2026-11-20T15:40")
    String since = "";

    @Option(names = "--until", paramLabel = "TIME", description = "up to this time")
    String until = "";

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            description = "only this kind of object, such as instance, member or profile")
    String kind = "";

    @Option(names = "--author", paramLabel = "NAME", description = "only what this client did")
    String author = "";

    @Option(names = "--failures", description = "only failures")
    boolean failures;

    @Option(names = "--limit", paramLabel = "N", description = "only the newest N entries")
    long limit = Long.MAX_VALUE;

    @Option(names = "--format", paramLabel = "text|json|csv", description = "default: text")
    Format format = Format.TEXT;

    @Parameters(paramLabel = "WORD", description = "words that an entry must contain")
    List<String> words = new ArrayList<>();

    @Override
    protected int run(Invocation invocation) throws IOException {
        var query = query(invocation);
        var connection = connect.resolve(invocation);
        var none = Phrase.of("history.command.none", connection.name());
        var store =
                new HistoryFolder(invocation.directory())
                        .find(connect.lastCluster(invocation))
                        .orElseThrow(() -> new CommandFailure(none));
        var export = new HistoryExport(store, query, invocation.messages());
        try {
            long printed =
                    switch (format) {
                        case TEXT -> print(store, query, invocation);
                        case JSON ->
                                export.write(
                                        HistoryExport.Format.JSON,
                                        limit,
                                        SubstitutingWriter.json(invocation.out()));
                        case CSV ->
                                export.write(HistoryExport.Format.CSV, limit, invocation.data());
                    };
            if (printed == 0 && format == Format.TEXT) {
                invocation.warn(Phrase.of("history.noMatch"));
            }
        } catch (HistoryFault fault) {
            throw new CommandFailure(fault.text());
        }
        if (invocation.out().checkError()) {
            throw new CommandFailure(Phrase.of("history.command.unwritten"));
        }
        return 0;
    }

    private HistoryQuery query(Invocation invocation) {
        var from = time(since, text -> TypedTime.start(text, invocation.clock()));
        var to = time(until, text -> TypedTime.end(text, invocation.clock()));
        if (from.isPresent() && to.isPresent() && from.get().isAfter(to.get())) {
            throw misuse(Phrase.of("history.command.order"));
        }
        if (limit < 1) {
            throw misuse(Phrase.of("history.command.limit"));
        }
        var named =
                Stream.of(Kind.values()).filter(one -> EntryTexts.code(one).equals(kind)).findAny();
        if (!kind.isEmpty() && named.isEmpty()) {
            var all = Stream.of(Kind.values()).map(EntryTexts::code).toList();
            throw misuse(Phrase.of("history.command.kind", kind, String.join(", ", all)));
        }
        return new HistoryQuery(String.join(" ", words), from, to, named, author, failures);
    }

    private long print(HistoryStore store, HistoryQuery query, Invocation invocation)
            throws HistoryFault, IOException {
        var messages = invocation.messages();
        return store.forEach(
                query,
                limit,
                (entry, _) -> {
                    var author = messages.text(EntryTexts.author(entry));
                    boolean gap = entry.content() instanceof RecordedEntry.Gap;
                    var line =
                            "%s %s  %s%s%s"
                                    .formatted(
                                            messages.moments().date(entry.at()),
                                            messages.moments().secondOf(entry.at()),
                                            gap ? "-- " : "",
                                            messages.text(EntryTexts.title(entry)),
                                            author.isEmpty() || gap ? "" : "  [" + author + "]");
                    invocation.out().println(Printable.line(line));
                    for (var detail : EntryTexts.lines(entry)) {
                        invocation.out().println("    " + Printable.lines(messages.text(detail)));
                    }
                });
    }

    private static Optional<Instant> time(String text, Function<String, Optional<Instant>> parser) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                parser.apply(text)
                        .orElseThrow(() -> misuse(Phrase.of("history.command.time", text))));
    }

    private static CommandFailure misuse(Phrase words) {
        return new CommandFailure(words, CommandFailure.USAGE);
    }
}
