package dev.pileus.model.connections;

import dev.pileus.client.Endpoint;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Authority;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityFiles;
import java.nio.file.Path;
import java.util.List;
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
/// The identity `{"type": "oidc"}` selects single sign-on.
///
/// Without `identity`, the console's own client certificate is used. `authority` holds a `file` and
/// a `server_name`, both optional. `member_endpoints` tells the endpoints that belonged to members
/// from those that the user gave. Unknown keys are preserved.
final class ConnectionEntry {
    private static final String NAME = "name";
    private static final String ENDPOINTS = "endpoints";
    private static final String FINGERPRINT = "fingerprint";
    private static final String IDENTITY = "identity";
    private static final String CERTIFICATE = "certificate";
    private static final String KEY = "key";
    private static final String TYPE = "type";
    private static final String OIDC = "oidc";
    private static final String PROJECT = "project";
    private static final String AUTHORITY = "authority";
    private static final String FILE = "file";
    private static final String SERVER_NAME = "server_name";
    private static final String MEMBERS = "member_endpoints";

    private ConnectionEntry() {}

    static String name(JsonNode entry) {
        return entry.path(NAME).asString("");
    }

    static void rename(ObjectNode entry, String name) {
        entry.put(NAME, name);
    }

    /// Parses an entry. Returns empty if this version cannot read it; the entry stays in the file.
    static Optional<SavedConnection> read(JsonNode entry) {
        return fault(entry).isEmpty() ? Optional.of(parse(entry)) : Optional.empty();
    }

    /// Returns why an entry cannot be read, if it cannot.
    static Optional<Phrase> fault(JsonNode entry) {
        try {
            parse(entry);
            RouteEntry.read(entry);
            return Optional.empty();
        } catch (IllegalArgumentException unreadable) {
            return Optional.of(
                    Phrase.of(
                            "connect.entry.unusable",
                            name(entry),
                            String.valueOf(unreadable.getMessage())));
        }
    }

    private static SavedConnection parse(JsonNode entry) {
        var authority = entry.path(AUTHORITY);
        return new SavedConnection(
                name(entry),
                endpoints(entry),
                text(entry, FINGERPRINT).map(Fingerprint::parse),
                identity(entry.path(IDENTITY)),
                text(entry, PROJECT).orElse(""),
                MarkEntry.read(entry),
                new Authority(
                        text(authority, FILE).map(Path::of),
                        text(authority, SERVER_NAME).orElse("")));
    }

    /// Replaces the endpoints of former members by those of the present ones, and keeps non-member
    /// endpoints such as a load balancer's. If the entry does not record which endpoints were
    /// members, moves `answering` to the front, so that a removed member is not tried first.
    static void writeMembers(List<Endpoint> members, Endpoint answering, ObjectNode entry) {
        var former = entry.path(MEMBERS).valueStream().map(member -> member.asString("")).toList();
        var kept =
                endpoints(entry).stream()
                        .filter(known ->
                                members.contains(known) || !former.contains(known.toString()));
        var ordered = entry.has(MEMBERS) ? kept : Stream.concat(Stream.of(answering), kept);
        writeEndpoints(
                Stream.concat(ordered, members.stream()).distinct().toList(), entry, ENDPOINTS);
        writeEndpoints(members, entry, MEMBERS);
    }

    static void writeAuthority(Authority authority, ObjectNode entry) {
        if (authority.equals(Authority.SYSTEM)) {
            entry.remove(AUTHORITY);
            return;
        }
        var node = entry.putObject(AUTHORITY);
        authority.file().ifPresent(file -> node.put(FILE, file.toString()));
        node.put(SERVER_NAME, authority.serverName());
    }

    private static void writeEndpoints(List<Endpoint> endpoints, ObjectNode entry, String key) {
        var array = entry.putArray(key);
        endpoints.forEach(endpoint -> array.add(endpoint.toString()));
    }

    static void write(SavedConnection connection, ObjectNode entry) {
        entry.put(NAME, connection.name());
        writeEndpoints(connection.endpoints(), entry, ENDPOINTS);
        connection
                .pin()
                .ifPresentOrElse(
                        pin -> entry.put(FINGERPRINT, pin.hex()), () -> entry.remove(FINGERPRINT));
        switch (connection.identity()) {
            case IdentityChoice.Own own -> entry.remove(IDENTITY);
            case IdentityChoice.SignOn _ -> entry.putObject(IDENTITY).put(TYPE, OIDC);
            case IdentityChoice.Files(IdentityFiles files) -> {
                var identity = entry.putObject(IDENTITY);
                identity.put(CERTIFICATE, files.certificate().toString());
                identity.put(KEY, files.key().toString());
            }
        }
        entry.put(PROJECT, connection.project());
        MarkEntry.write(connection.mark(), entry);
        writeAuthority(connection.authority(), entry);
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
        if (text(identity, TYPE).equals(Optional.of(OIDC))) {
            return new IdentityChoice.SignOn();
        }
        var certificate = Path.of(text(identity, CERTIFICATE).orElse(""));
        var key = Path.of(text(identity, KEY).orElse(""));
        return new IdentityChoice.Files(new IdentityFiles(certificate, key));
    }

    private static Optional<String> text(JsonNode node, String key) {
        if (node.hasNonNull(key) && !node.path(key).isString()) {
            throw new IllegalArgumentException("\"" + key + "\" must be text in quotes");
        }
        return node.path(key).stringValueOpt().filter(text -> !text.isBlank());
    }
}
