package dev.pileus.model.history;

import dev.pileus.api.Json;
import dev.pileus.base.DurableFiles;
import dev.pileus.model.history.RecordedEntry.Gap;
import dev.pileus.model.history.RecordedEntry.ValueChange;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;

/// Writes the history entries that a query selects as JSON or CSV, newest first. Only the field
/// `text`, and in CSV the description of a recording gap, depend on the language. All methods
/// block.
public final class HistoryExport {
    private static final int VERSION = 1;
    private static final String HEADER =
            "time,id,type,action,severity,kind,project,name,member,author,protocol,address,text,"
                    + "key,before,after,message";

    private static final CSVFormat QUOTED =
            CSVFormat.RFC4180.builder().setQuoteMode(QuoteMode.ALL).get();

    /// Matches the start of a cell that a spreadsheet would read as a formula, a number, a date, a
    /// truth value or an error instead of text.
    private static final Pattern NOT_TEXT =
            Pattern.compile(
                    "[\\p{Cntrl}']|[\\s\\p{Z}]*(?:[=+\\-−@#.,(%\\p{Sc}\\p{Nd}]|(?:true|false)\\s*$"
                            + "|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\\p{L}*\\W*\\d"
                            + "|[mtshr]\\d+[./-]\\d)",
                    Pattern.CASE_INSENSITIVE);

    /// Matches a semicolon, tab or line break within a cell that is followed by a formula, which a
    /// spreadsheet that splits at those characters would evaluate.
    private static final Pattern INNER_FORMULA = Pattern.compile("([;\\t\\r\\n])(?=[ \"]*[=+@-])");

    /// The file formats in which history can be exported.
    public enum Format {
        JSON,
        CSV
    }

    private final HistoryStore store;
    private final HistoryQuery query;
    private final Messages messages;

    public HistoryExport(HistoryStore store, HistoryQuery query, Messages messages) {
        this.store = store;
        this.query = query;
        this.messages = messages;
    }

    /// Exports the selected entries to a file that only its owner can read. The file appears only
    /// when it is complete.
    ///
    /// @return the number of entries
    public long save(Format format, Path file) throws HistoryFault, IOException {
        var draft = Files.createTempFile(file.toAbsolutePath().resolveSibling("."), ".", ".new");
        try {
            long count;
            try (var out = Files.newBufferedWriter(draft)) {
                count = write(format, Long.MAX_VALUE, out);
            }
            DurableFiles.publish(draft, file);
            return count;
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /// Writes at most `most` entries and returns their number.
    public long write(Format format, long most, Writer out) throws HistoryFault, IOException {
        // Reads the history file first, so that an unreadable one fails before any output is
        // written.
        store.periods();
        if (format == Format.CSV) {
            // Writes a byte order mark, without which Excel reads UTF-8 in the system's code page.
            out.write("\ufeff" + HEADER + "\r\n");
            return store.forEach(query, most, (entry, _) -> writeRows(entry, out));
        }
        out.write("{\"version\":" + VERSION + ",\"entries\":[");
        long count =
                store.forEach(
                        query,
                        most,
                        (entry, index) -> {
                            out.write(index == 0 ? "\n" : ",\n");
                            out.write(Json.mapper().writeValueAsString(json(entry)));
                        });
        out.write("\n]}\n");
        return count;
    }

    /// Writes quoted cells, and ends the row.
    static void writeCells(Stream<String> cells, Appendable out) throws IOException {
        QUOTED.printRecord(out, cells.map(HistoryExport::asText).toArray());
    }

    /// Adds an apostrophe where a spreadsheet would not keep a cell as text.
    private static String asText(String cell) {
        var plain = Normalizer.normalize(cell, Normalizer.Form.NFKC);
        var safe = INNER_FORMULA.matcher(cell).replaceAll("$1'");
        return NOT_TEXT.matcher(plain).lookingAt() ? "'" + safe : safe;
    }

    /// Returns the fields of an entry that JSON and CSV share, in the order of the CSV header.
    private Map<String, Object> fields(RecordedEntry entry) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("type", EntryTable.type(entry.content()));
        fields.put("action", action(entry));
        fields.put("severity", severity(entry.tone()));
        fields.putAll(subject(entry.subject()));
        fields.put("member", entry.location());
        fields.put("author", entry.author().name());
        fields.put("protocol", entry.author().protocol());
        fields.put("address", entry.author().address());
        fields.put("text", messages.text(EntryTexts.sentence(entry)));
        return fields;
    }

    private Map<String, Object> json(RecordedEntry entry) {
        var json = new LinkedHashMap<String, Object>();
        json.put("time", entry.at().toString());
        json.put("id", entry.id());
        json.putAll(fields(entry));
        json.put("identity", entry.author().identity());
        json.put("changes", WorkEntries.settings(entry));
        json.put("message", EntryTexts.message(entry));
        if (entry.content() instanceof Gap gap) {
            json.put("since", gap.since().toString());
            json.put("complete", gap.complete());
            json.put("difference_count", gap.total());
            json.put("differences", gap.differences().stream().map(HistoryExport::json).toList());
        }
        return json;
    }

    private static Map<String, Object> json(SubjectDifference difference) {
        var json = subject(difference.subject());
        json.put("action", EntryTexts.code(difference.type()));
        json.put("changes", difference.changes());
        return json;
    }

    /// Writes an entry as CSV: one row per changed value, or a single row if it has none.
    private void writeRows(RecordedEntry entry, Writer out) throws IOException {
        var message =
                entry.content() instanceof Gap
                        ? EntryTexts.lines(entry).stream()
                                .map(messages::text)
                                .collect(Collectors.joining("\n"))
                        : EntryTexts.message(entry);
        var changes =
                WorkEntries.settings(entry).isEmpty()
                        ? List.of(new ValueChange("", "", "", false))
                        : entry.changes();
        var common = fields(entry).values();
        for (var change : changes) {
            var cells =
                    Stream.concat(
                            common.stream().map(String::valueOf),
                            Stream.of(change.key(), change.before(), change.after(), message));
            // The time and the ID need neither quotes nor the guard.
            out.write(entry.at() + "," + entry.id() + ",");
            writeCells(cells, out);
        }
    }

    private static Map<String, Object> subject(HistorySubject subject) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("kind", EntryTexts.code(subject.kind()));
        fields.put("project", subject.project());
        fields.put("name", subject.name());
        return fields;
    }

    private static String action(RecordedEntry entry) {
        return switch (entry.content()) {
            case RecordedEntry.Reported(var action) -> action;
            case RecordedEntry.Observed(var type) -> EntryTexts.code(type);
            case RecordedEntry.StatusChange(var _, var after, var _) -> EntryTexts.code(after);
            case RecordedEntry.FailedOperation(var work, var _, var _) -> work;
            case Gap gap -> EntryTexts.code(gap.reason());
            case RecordedEntry.LeaderChange _, RecordedEntry.LinkLoss _ -> "";
        };
    }

    private static String severity(Tone tone) {
        return switch (tone) {
            case DANGER -> "error";
            case CAUTION -> "warning";
            case NEUTRAL, ACCENT, OK -> "note";
        };
    }
}
