package dev.pileus.server.peers;

import dev.pileus.database.raft.DatabaseOrigin;
import dev.pileus.database.raft.OfflineRepair;
import dev.pileus.database.raft.RaftSettings;
import dev.pileus.database.raft.RaftSettings.RaftTiming;
import dev.pileus.database.raft.ReplicatedDatabase;
import dev.pileus.domain.Schema;
import java.security.SecureRandom;
import java.util.UUID;

/// Opens this member's node of the replicated database.
public final class DatabaseOpener {
    /// The member id of a standalone server, which is the first member of its own database.
    public static final long FIRST = 1;

    private final DatabaseFolders folders;
    private final LocalState local;
    private final MemberAddresses book;
    private final MemberTls tls;
    private final SecureRandom random;

    DatabaseOpener(
            DatabaseFolders folders,
            LocalState local,
            MemberAddresses book,
            MemberTls tls,
            SecureRandom random) {
        this.folders = folders;
        this.local = local;
        this.book = book;
        this.tls = tls;
        this.random = random;
    }

    /// Reopens the existing database, or creates one if there is none.
    ReplicatedDatabase open() {
        return ReplicatedDatabase.isIn(folders.current()) ? reopen() : form();
    }

    public ReplicatedDatabase reopen() {
        return ReplicatedDatabase.reopen(settings(local.own()));
    }

    /// Creates the database of a standalone server.
    public ReplicatedDatabase form() {
        return ReplicatedDatabase.form(settings(FIRST));
    }

    /// Opens another cluster's database as a joining member with the given id.
    public ReplicatedDatabase join(long member, UUID group) {
        return ReplicatedDatabase.join(settings(member), group);
    }

    /// Switches to a database that another member recovered, as a spare, and keeps a backup of the
    /// local replica. Reopens that replica unchanged if it has writes that the recovered one lacks.
    public ReplicatedDatabase follow(UUID group, DatabaseOrigin origin) {
        try (var repair = OfflineRepair.open(folders.current())) {
            if (repair.isContinuedBy(origin)) {
                repair.copyTo(folders.beforeFollowing(group));
                repair.becomeSpareOf(group);
            }
        }
        return reopen();
    }

    public DatabaseFolders folders() {
        return folders;
    }

    private RaftSettings settings(long member) {
        return new RaftSettings(
                member,
                folders.current(),
                Schema.migrations(),
                new MemberTunnels(member, book, tls),
                book,
                RaftTiming.DEFAULT,
                random);
    }
}
