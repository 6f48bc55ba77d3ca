package dev.pileus.client.migration;

import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The two ends of an instance's copy between separate servers of one product. Each end is an
/// operation that either waits for a connection or makes one.
public interface MigrationApi {
    List<String> SOCKETS = List.of("control", "fs");

    /// A waiting operation of the other server.
    ///
    /// @param address `HOST:PORT` of that server
    /// @param certificate of that server, as PEM
    record Peer(String address, String certificate, Operation operation) {
        /// Returns the fields that name this end in a request.
        public Map<String, Object> fields() {
            return Map.of(
                    "operation",
                    "https://" + address + "/1.0/operations/" + operation.id(),
                    "certificate",
                    certificate,
                    "secrets",
                    SOCKETS.stream().collect(Collectors.toMap(name -> name, operation::text)));
        }

        /// Omits the operation, whose metadata holds secrets.
        @Override
        public String toString() {
            return address;
        }
    }

    /// Begins to send the root disk and snapshots of an instance, without its memory.
    ///
    /// @param target empty to wait for a connection
    Operation send(String project, String name, Optional<Peer> target);

    /// Begins to receive an instance.
    ///
    /// @param member empty for automatic placement
    /// @param refresh whether to overwrite the disk and snapshots of an instance of that name
    /// @param source empty to wait for a connection
    Operation receive(
            String project,
            NewInstance instance,
            String member,
            boolean refresh,
            Optional<Peer> source);

    /// Returns the way to one of the [#SOCKETS] of a waiting operation.
    MigrationRelay.Dialer socket(Operation operation, String name);

    /// Joins a waiting operation of this server to one of another, through this computer.
    default MigrationRelay relay(Operation sending, MigrationApi target, Operation receiving) {
        var relay = new MigrationRelay();
        SOCKETS.forEach(name -> relay.join(socket(sending, name), target.socket(receiving, name)));
        return relay;
    }

    /// Makes a waiting operation fail now, by connecting and disconnecting; does not block. After a
    /// cancellation, Incus would keep waiting in the background with the instance locked.
    default void abandon(Operation waiting) {
        SOCKETS.forEach(name -> MigrationRelay.disconnect(socket(waiting, name)));
    }
}
