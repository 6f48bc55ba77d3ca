package dev.pileus.database.raft;

import dev.pileus.database.DatabaseException;
import dev.pileus.database.WriteOutcome;
import dev.pileus.database.migration.Migrations;
import dev.pileus.database.raft.codec.Entry;
import dev.pileus.database.raft.wire.RequestKind;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Migrates the schema through the Raft log, once all members support the new version.
final class SchemaChange {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaChange.class);
    private static final Duration STATUS = Duration.ofSeconds(3);

    private final Migrations migrations;
    private final RaftCalls calls;
    private final Function<Entry, WriteOutcome> propose;

    SchemaChange(Migrations migrations, RaftCalls calls, Function<Entry, WriteOutcome> propose) {
        this.migrations = migrations;
        this.calls = calls;
        this.propose = propose;
    }

    /// Migrates to the newest version that all members support.
    ///
    /// @param others for each other member, the version to assume if it does not answer
    /// @return the resulting schema version
    int bringForward(int version, Map<Long, Integer> others) {
        var agreed =
                others.entrySet().stream()
                        .mapToInt(member -> newestKnownTo(member.getKey(), member.getValue()))
                        .reduce(migrations.newest(), Math::min);
        if (agreed > version) {
            propose(version, agreed);
        }
        return Math.max(agreed, version);
    }

    /// Migrates a new database to a schema version by proposing every migration up to it.
    void bringTo(int version) {
        propose(0, version);
    }

    /// Appends the migrations between two schema versions to the Raft log. Those already applied
    /// have no effect.
    private void propose(int from, int to) {
        for (var step : migrations.steps().subList(from, to)) {
            var outcome = propose.apply(new Entry.Migrate(step));
            if (!(outcome instanceof WriteOutcome.Applied)) {
                throw new DatabaseException(
                        "the database could not be brought to version %d: %s"
                                .formatted(step.version(), outcome));
            }
        }
    }

    private int newestKnownTo(long member, int otherwise) {
        try {
            return ReplicaStatus.decode(calls.call(member, RequestKind.STATUS, new byte[0], STATUS))
                    .newestSchema();
        } catch (IOException e) {
            LOG.info(
                    "Member {} does not answer and counts with schema {}: {}",
                    member,
                    otherwise,
                    e.getMessage());
            return otherwise;
        }
    }
}
