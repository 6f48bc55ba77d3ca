package dev.pileus.model.history;

import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the history of one cluster. Each read has a connection of its own, so there is nothing to
/// close. A file that does not exist reads as empty. All reads block. Thread-safe.
public final class HistoryStore {
    /// The maximum number of rows read in one transaction, which keeps a search from delaying the
    /// recorder.
    private static final int CHUNK = 2000;

    private final HistoryFile file;

    /// Creates a reader for the history file at `path`, without accessing it.
    public HistoryStore(Path path) {
        file = new HistoryFile(path);
    }

    /// Database work that runs within one transaction on the history file.
    @FunctionalInterface
    public interface Read<T> {
        T from(Connection database) throws SQLException;
    }

    /// A history entry's ID, time and severity colour, for a mark on the time slider.
    public record Mark(long id, Instant at, Tone tone) {}

    public Path path() {
        return file.path();
    }

    HistoryFile file() {
        return file;
    }

    /// Runs a query on the tables of a [HistoryTrack]. It blocks the recorder's writes, so only
    /// fetch the rows in it and process them afterwards.
    ///
    /// @return empty if nothing was ever recorded
    public <T> Optional<T> read(Read<T> query) throws HistoryFault {
        return file.read(query);
    }

    /// Returns all periods of uninterrupted recording, oldest first.
    public List<RecordedPeriod> periods() throws HistoryFault {
        return read(PeriodTable::all).orElse(List.of());
    }

    /// Divides a time span into equal slots, and returns a mark for the most severe history entry
    /// in each, oldest first. Recording gaps get no mark.
    public List<Mark> marks(Instant from, Instant to, int slots) throws HistoryFault {
        return read(database -> EntryTable.marks(database, from, to, slots)).orElse(List.of());
    }

    /// Returns the names of all authors, sorted.
    public List<String> authors() throws HistoryFault {
        return read(EntryTable::authors).orElse(List.of());
    }

    /// Returns the newest entries that match, newest first.
    public List<RecordedEntry> find(HistoryQuery query, int most) throws HistoryFault {
        return find(query, Optional.empty(), most);
    }

    /// Returns the entries that match, newest first. Returns early if the thread is interrupted.
    ///
    /// @param last the last entry of the previous page
    public List<RecordedEntry> find(HistoryQuery query, Optional<RecordedEntry> last, int most)
            throws HistoryFault {
        var search = new EntrySearch(query.words());
        int chunk = query.words().isBlank() ? Math.min(most, CHUNK) : CHUNK;
        var found = new ArrayList<RecordedEntry>();
        var position = last;
        while (found.size() < most && !Thread.currentThread().isInterrupted()) {
            var from = position;
            var rows =
                    read(database -> EntryTable.page(database, query, from, chunk))
                            .orElse(List.of());
            rows.stream().filter(search::matches).limit(most - found.size()).forEach(found::add);
            if (rows.size() < chunk) {
                break;
            }
            position = Optional.of(rows.getLast());
        }
        return List.copyOf(found);
    }

    /// Returns the newest entries about one subject, newest first.
    public List<RecordedEntry> about(HistorySubject subject, int most) throws HistoryFault {
        return read(database -> EntryTable.about(database, subject, most)).orElse(List.of());
    }

    /// Receives entries one by one.
    @FunctionalInterface
    public interface Visitor {
        void visit(RecordedEntry entry, long index) throws IOException;
    }

    /// Visits at most `most` entries that match, newest first, and returns their number.
    ///
    /// @throws InterruptedIOException if the thread is interrupted
    public long forEach(HistoryQuery query, long most, Visitor visitor)
            throws HistoryFault, IOException {
        long count = 0;
        var last = Optional.<RecordedEntry>empty();
        while (count < most) {
            int wanted = (int) Math.min(CHUNK, most - count);
            var page = find(query, last, wanted);
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException();
            }
            for (var entry : page) {
                visitor.visit(entry, count++);
            }
            if (page.size() < wanted) {
                break;
            }
            last = Optional.of(page.getLast());
        }
        return count;
    }
}
