package dev.pileus.model.connections;

import dev.pileus.client.Endpoint;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.SavedConnection.ConnectionMark.Purpose;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Converts a saved connection to and from JSON.
///
/// ```json
/// {"name": "prod", "endpoints": ["https://10.0.0.1:8443"], "fingerprint": "64 hex digits",
///  "identity": {"certificate": "/path/client.crt", "key": "/path/client.key"}, "project": "default"}
/// ```
///
/// Without `identity`, the console's own client certificate is used. Unknown keys are preserved.
final class ConnectionEntry {
    private static final String NAME = "name";
    private static final String ENDPOINTS = "endpoints";
    private static final String FINGERPRINT = "fingerprint";
    private static final String IDENTITY = "identity";
    private static final String CERTIFICATE = "certificate";
    private static final String KEY = "key";
    private static final String PROJECT = "project";
    private static final String PURPOSE = "purpose";
    private static final String READ_ONLY = "read_only";

    private ConnectionEntry() {}

    static String name(JsonNode entry) {
        return entry.path(NAME).asString("");
    }

    static void rename(ObjectNode entry, String name) {
        entry.put(NAME, name);
    }

    /// Parses an entry. Returns empty if this version cannot read it; the entry stays in the file.
    static Optional<SavedConnection> read(JsonNode entry) {
        try {
            return Optional.of(
                    new SavedConnection(
                            name(entry),
                            endpoints(entry),
                            text(entry, FINGERPRINT).map(Fingerprint::parse),
                            identity(entry.path(IDENTITY)),
                            text(entry, PROJECT).orElse(""),
                            mark(entry)));
        } catch (IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    static void write(SavedConnection connection, ObjectNode entry) {
        entry.put(NAME, connection.name());
        var endpoints = entry.putArray(ENDPOINTS);
        connection.endpoints().forEach(endpoint -> endpoints.add(endpoint.toString()));
        connection
                .pin()
                .ifPresentOrElse(
                        pin -> entry.put(FINGERPRINT, pin.hex()), () -> entry.remove(FINGERPRINT));
        switch (connection.identity()) {
            case IdentityChoice.Own own -> entry.remove(IDENTITY);
            case IdentityChoice.Files(IdentityFiles files) -> {
                var identity = entry.putObject(IDENTITY);
                identity.put(CERTIFICATE, files.certificate().toString());
                identity.put(KEY, files.key().toString());
            }
        }
        entry.put(PROJECT, connection.project());
        var mark = connection.mark();
        if (mark.equals(ConnectionMark.NONE)) {
            entry.remove(List.of(PURPOSE, READ_ONLY));
        } else {
            entry.put(PURPOSE, word(mark.purpose()));
            entry.put(READ_ONLY, mark.readOnly());
        }
    }

    /// Reads the purpose and the read-only flag. Unknown purposes are read as `UNKNOWN`.
    private static ConnectionMark mark(JsonNode entry) {
        var purpose =
                Stream.of(Purpose.values())
                        .filter(one -> word(one).equals(entry.path(PURPOSE).asString("")))
                        .findFirst()
                        .orElse(Purpose.UNKNOWN);
        return new ConnectionMark(purpose, entry.path(READ_ONLY).asBoolean(false));
    }

    private static String word(Purpose purpose) {
        return purpose.name().toLowerCase(Locale.ROOT);
    }

    private static List<Endpoint> endpoints(JsonNode entry) {
        return entry.path(ENDPOINTS)
                .valueStream()
                .map(endpoint -> Endpoint.parse(endpoint.asString("")))
                .toList();
    }

    private static IdentityChoice identity(JsonNode identity) {
        if (!identity.isObject()) {
            return new IdentityChoice.Own();
        }
        var certificate = Path.of(text(identity, CERTIFICATE).orElse(""));
        var key = Path.of(text(identity, KEY).orElse(""));
        return new IdentityChoice.Files(new IdentityFiles(certificate, key));
    }

    private static Optional<String> text(JsonNode node, String key) {
        return node.path(key).stringValueOpt().filter(text -> !text.isBlank());
    }
}
