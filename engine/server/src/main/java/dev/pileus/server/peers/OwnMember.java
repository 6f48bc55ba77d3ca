package dev.pileus.server.peers;

import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.database.TableCache;
import dev.pileus.domain.ThisMember;
import java.util.Set;

/// Provides this member's id, from its local database, and its name, from the members' table. Both
/// are cached, since they are needed everywhere, even without a leader. Thread-safe, and never
/// blocks, since the thread that switches the database also calls it.
public final class OwnMember implements ThisMember {
    private final TableCache<Self> self;

    OwnMember(LocalState local, Database database) {
        this.self =
                new TableCache<>(
                        database,
                        Set.of("nodes"),
                        new Self(local.own(), STANDALONE),
                        reader -> look(local.own(), reader));
    }

    private static Self look(long id, Reader reader) {
        var name =
                reader.select("SELECT name FROM nodes WHERE id = ?", id)
                        .first()
                        .map(row -> row.text("name"))
                        .orElse(STANDALONE);
        return new Self(id, name);
    }

    /// Reloads the id and name after either has changed.
    public void changed() {
        self.refresh();
    }

    @Override
    public long id() {
        return self.get().id();
    }

    @Override
    public String name() {
        return self.get().name();
    }

    private record Self(long id, String name) {}
}
