package dev.pileus.runtime.storage.cephfs;

import static dev.pileus.runtime.storage.ceph.CephClient.CEPH;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.storage.ceph.Blocklist;
import dev.pileus.runtime.storage.ceph.CephClient;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Records the address of each member's client of a pool, so that another member can blocklist it.
///
/// The records are in the monitors' key store. A file would be unreadable for as long as a dead
/// client holds capabilities on it, and the metadata server forgets a silent client after minutes.
record MemberClients(CephClient client, CephFsKeys keys) {
    /// Records this member's new client, and blocklists an earlier one, which may hold
    /// capabilities.
    void register(long id) {
        var address =
                client.query(CEPH, "tell", "mds." + keys.fileSystem() + ":0", "session", "ls")
                        .valueStream()
                        .filter(session -> session.path("id").asLong(-1) == id)
                        .map(session ->
                                Blocklist.clientAddress(
                                        session.required("inst")
                                                .asString()
                                                .replaceFirst("^\\S+ ", "")))
                        .findFirst()
                        .orElseThrow(() ->
                                new ApiException(
                                        500, "The metadata server does not know the client " + id));
        var earlier = address(keys.member());
        if (!earlier.equals(Optional.of(address))) {
            earlier.ifPresent(new Blocklist(client)::add);
            client.run(CEPH, "config-key", "set", key(keys.member()), address);
        }
    }

    /// Deletes the records of all members.
    void clear() {
        records().propertyNames().forEach(key -> client.run(CEPH, "config-key", "rm", key));
    }

    /// Blocklists a member's client, if it has one. The metadata server then ends its session.
    ///
    /// @param confirm runs once the client is identified, and throws to spare it
    void fence(String member, Runnable confirm) {
        var recorded = address(member);
        confirm.run();
        recorded.ifPresent(address -> new Blocklist(client).fence(List.of(address)));
    }

    /// Returns whether the recorded client of this member is blocklisted.
    boolean isOwnFenced() {
        return address(keys.member()).filter(new Blocklist(client)::contains).isPresent();
    }

    private Optional<String> address(String member) {
        return Optional.ofNullable(records().get(key(member))).map(JsonNode::asString);
    }

    private JsonNode records() {
        return client.query(CEPH, "config-key", "dump", key(""));
    }

    private String key(String member) {
        return "pileus/v1/" + keys.id() + "/" + member;
    }
}
