package dev.pileus.command;

import dev.pileus.api.Json;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupWorth;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/// `pileus backup list`: prints the backups of a folder, or the contents of one.
@Command(
        name = "list",
        description =
                "Lists the backups in a folder, newest first, or the archives of one. Needs no cluster.")
final class BackupListCommand extends ConsoleCommand {
    private static final int JSON_VERSION = 1;

    enum Format {
        TEXT,
        JSON
    }

    @Option(
            names = "--from",
            required = true,
            paramLabel = BackupLocationOptions.LABEL,
            description = "the folder or repository of the backups")
    String from = "";

    @Option(names = "--format", paramLabel = "text|json", description = "default: text")
    Format format = Format.TEXT;

    @Parameters(arity = "0..1", paramLabel = "ID", description = "list the archives of this backup")
    String id = "";

    @Override
    protected int run(Invocation invocation) {
        var folder = BackupLocationOptions.source(from, invocation);
        var backups =
                id.isEmpty()
                        ? folder.list()
                        : List.of(folder.read(id, invocation.clock().instant()));
        var messages = invocation.messages();
        var worth = BackupWorth.read(invocation.directory(), folder);
        if (format == Format.JSON) {
            var document = Json.mapper().createObjectNode().put("version", JSON_VERSION);
            worth.unread().ifPresent(why -> document.put("tests_unread", messages.text(why)));
            var entries = document.putArray("backups");
            backups.forEach(backup -> describe(backup, worth, entries.addObject(), messages));
            invocation.out().println(Printable.line(document.toString()));
        } else if (backups.isEmpty()) {
            invocation.println(BackupLocationOptions.whyEmpty(folder, from));
        } else if (id.isEmpty()) {
            printTable(
                    "id state cluster scope archives size running test",
                    backups.stream().map(one -> row(one, worth, messages)),
                    invocation);
            folder.orphans().forEach(invocation::warn);
            worth.unread().ifPresent(invocation::warn);
        } else {
            var backup = backups.getFirst();
            printTable(
                    "item size capture file test",
                    backup.items().stream().map(item -> row(backup, item, worth, messages)),
                    invocation);
            PlanText.remarks(worth.cautions(backup, backup.items()), messages)
                    .forEach(invocation::println);
            PlanText.remarks(backup.remarks(), messages).forEach(invocation::println);
        }
        return 0;
    }

    /// Prints rows below their heads, whose message keys end with the given words.
    private static void printTable(String heads, Stream<List<String>> rows, Invocation invocation) {
        var titles =
                Stream.of(heads.split(" "))
                        .map(head -> invocation.messages().text("backup.list." + head))
                        .toList();
        Printable.table(Stream.concat(Stream.of(titles), rows).toList())
                .forEach(invocation::println);
    }

    private static List<String> row(
            StoredBackup backup, BackupItem item, BackupWorth worth, Messages messages) {
        boolean idleVolume =
                item.kind() == BackupItem.Kind.VOLUME
                        && item.capture().equals(Capture.of(Capture.Method.STOPPED));
        return List.of(
                messages.text(item.title()),
                messages.quantities().bytes(item.bytes()),
                messages.text(idleVolume ? Phrase.of("backup.list.idle") : item.capture().words()),
                item.file(),
                messages.text(worth.rating(backup, item).words()));
    }

    private static List<String> row(StoredBackup backup, BackupWorth worth, Messages messages) {
        var manifest = backup.manifest();
        return List.of(
                backup.id(),
                messages.text(backup.state().words()),
                manifest.map(one -> one.cluster().name()).orElse(""),
                manifest.map(one -> messages.text(one.scope().words())).orElse(""),
                manifest.map(one -> messages.quantities().number(one.items().size())).orElse(""),
                manifest.map(one -> messages.quantities().bytes(one.bytes())).orElse(""),
                manifest.map(one ->
                                messages.quantities()
                                        .number(
                                                one.items().stream()
                                                        .filter(item ->
                                                                !item.capture().isOneMoment())
                                                        .count()))
                        .orElse(""),
                messages.text(worth.rating(backup).words()));
    }

    /// Adds the manifest without the server's records, whose configuration may hold secrets.
    private static void describe(
            StoredBackup backup, BackupWorth worth, ObjectNode entry, Messages messages) {
        entry.put("id", backup.id())
                .put("state", backup.state().id())
                .put("path", backup.location());
        var problems = entry.putArray("problems");
        backup.problems().forEach(problem -> problems.add(messages.text(problem)));
        var tests = entry.putObject("tests");
        for (var item : backup.items()) {
            worth.verdict(backup, item).ifPresent(verdict -> tests.put(item.label(), verdict.id()));
        }
        backup.manifest()
                .ifPresent(manifest -> {
                    ObjectNode fields = Json.mapper().valueToTree(manifest);
                    fields.path("items")
                            .forEach(item ->
                                    ((ObjectNode) item).remove(List.of("instance", "volume")));
                    entry.put("bytes", manifest.bytes()).setAll(fields);
                });
    }
}
