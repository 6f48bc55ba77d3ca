package dev.pileus.server.peers;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.database.raft.DatabaseOrigin;
import dev.pileus.database.raft.ReplicatedDatabase;
import dev.pileus.domain.members.Heartbeats.Heartbeat;
import dev.pileus.domain.members.roles.DatabaseRole;
import dev.pileus.domain.peers.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/// The wire format of a heartbeat.
///
/// @param group the id of the leader's database. Recovery from quorum loss creates a new id, and
///   members with the old one are not part of that database until they follow it
/// @param origin the database and log position that it was recovered from, if any
/// @param silent the milliseconds since each unresponsive member last responded, by id
@JsonTypeName("HeartbeatDocument")
public record HeartbeatDocument(
        UUID group,
        Optional<DatabaseOrigin> origin,
        long leader,
        List<HolderDocument> database,
        Map<Long, Long> silent)
        implements Message.Command, Message.Unversioned {
    public HeartbeatDocument {
        database = List.copyOf(database);
        silent = Map.copyOf(silent);
    }

    /// Returns how long the leader waits for a member's reply to a heartbeat; well below the
    /// interval between heartbeat rounds.
    @Override
    public Duration timeout() {
        return Duration.ofSeconds(3);
    }

    public static HeartbeatDocument of(ReplicatedDatabase led, Heartbeat beat) {
        return new HeartbeatDocument(
                led.group(),
                led.origin(),
                beat.leader(),
                beat.database().stream().map(HolderDocument::of).toList(),
                beat.silent().entrySet().stream()
                        .collect(
                                Collectors.toMap(
                                        Map.Entry::getKey,
                                        silence -> silence.getValue().toMillis())));
    }

    public Heartbeat beat() {
        return new Heartbeat(
                leader,
                database.stream().map(HolderDocument::holder).toList(),
                silent.entrySet().stream()
                        .collect(
                                Collectors.toMap(
                                        Map.Entry::getKey,
                                        silence -> Duration.ofMillis(silence.getValue()))));
    }

    /// A database voter or stand-by member, as it is encoded in a heartbeat.
    public record HolderDocument(long id, String name, String address, int role) {
        public static HolderDocument of(Heartbeat.Holder holder) {
            return new HolderDocument(
                    holder.id(), holder.name(), holder.address(), holder.role().number());
        }

        public Heartbeat.Holder holder() {
            return new Heartbeat.Holder(id, name, address, DatabaseRole.of(role));
        }
    }
}
