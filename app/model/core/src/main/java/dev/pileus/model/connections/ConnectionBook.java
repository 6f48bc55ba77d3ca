package dev.pileus.model.connections;

import dev.pileus.api.Json;
import dev.pileus.client.Endpoint;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.files.DamagedFiles;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import dev.pileus.model.files.JsonFormat.DamagedException;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The saved connections, in `connections.json` of the console's configuration directory. The file
/// is read again before each change, so that two consoles do not undo each other. Thread-safe.
public final class ConnectionBook {
    private static final String CONNECTIONS = "connections";
    private static final JsonFormat<ObjectNode> FORMAT =
            JsonFormat.unversioned(ConnectionBook::document, JsonFormat::indented);

    private final JsonFile<ObjectNode> file;
    private List<SavedConnection> connections = List.of();
    private List<JsonNode> entries = List.of();
    private Optional<Path> setAside = Optional.empty();

    private ConnectionBook(JsonFile<ObjectNode> file) {
        this.file = file;
    }

    /// Loads the saved connections from a directory, which need not exist.
    public static ConnectionBook in(Path directory) throws IOException {
        var book =
                new ConnectionBook(new JsonFile<>(directory.resolve("connections.json"), FORMAT));
        book.load();
        return book;
    }

    /// Returns the console's configuration directory, which holds this book.
    public Path directory() {
        return file.path().resolveSibling("");
    }

    /// Returns the path to which a damaged `connections.json` was moved, if one was found since
    /// loading. The user must be warned that its connections are missing.
    public synchronized Optional<Path> setAside() {
        return setAside;
    }

    /// Returns the warnings about `connections.json`: that it was damaged, which entries cannot be
    /// used, and which production or read-only marks count as set because they cannot be parsed.
    public synchronized List<Phrase> notices() {
        var damaged = setAside.map(copy -> Phrase.of("connect.damaged", copy.toString()));
        var ofEntries =
                entries.stream()
                        .flatMap(entry ->
                                Stream.concat(
                                        ConnectionEntry.fault(entry).stream(),
                                        MarkEntry.notices(entry)));
        return Stream.concat(damaged.stream(), ofEntries).toList();
    }

    /// Returns why entries cannot be used, by their names or else by that of the file.
    public synchronized Map<String, Phrase> faults() {
        var faults = new LinkedHashMap<String, Phrase>();
        var fileName = String.valueOf(file.path().getFileName());
        setAside.ifPresent(
                copy -> faults.put(fileName, Phrase.of("connect.damaged", copy.toString())));
        for (var entry : entries) {
            var name = ConnectionEntry.name(entry);
            ConnectionEntry.fault(entry)
                    .ifPresent(fault -> faults.put(name.isBlank() ? fileName : name, fault));
        }
        return faults;
    }

    /// Returns why the entry with this name cannot be used; empty if it can, or does not exist.
    synchronized Optional<Phrase> fault(String name) {
        return entries.stream()
                .filter(entry -> ConnectionEntry.name(entry).equals(name))
                .findFirst()
                .flatMap(ConnectionEntry::fault);
    }

    public synchronized List<SavedConnection> connections() {
        return connections;
    }

    public synchronized Optional<SavedConnection> named(String name) {
        return connections.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /// Returns the first saved connection that has this address.
    public synchronized Optional<SavedConnection> at(Endpoint endpoint) {
        return connections.stream().filter(each -> each.endpoints().contains(endpoint)).findFirst();
    }

    /// Returns the route of a connection; the environment's if it is not saved.
    public synchronized Route route(SavedConnection connection) {
        return Route.impliedBy(connection.endpoints().getFirst())
                .orElseGet(() -> RouteEntry.find(entries, connection));
    }

    /// Changes the route of a saved connection, from its next opening on.
    ///
    /// @return false if there is no such connection
    public synchronized boolean route(String name, Route route) throws IOException {
        var document = load();
        if (named(name).isEmpty()) {
            return false;
        }
        RouteEntry.write(route, entry(document, name));
        write(document);
        return true;
    }

    /// Adds a connection, or replaces the one with its name.
    public synchronized void save(SavedConnection connection) throws IOException {
        var document = load();
        ConnectionEntry.write(connection, entry(document, connection.name()));
        write(document);
    }

    /// Reads the file again, so that the queries show what another console has changed.
    public synchronized void reload() throws IOException {
        load();
    }

    /// Saves a connection under its default name; see [#remember(ClusterConnection, String)].
    public void remember(ClusterConnection cluster) throws IOException {
        remember(cluster, ConnectionNames.obvious(cluster));
    }

    /// Saves a connection with all member addresses. Appends a number to the name if another
    /// cluster has it. If the entry that it replaces is marked, keeps that mark and applies it to
    /// the open connection.
    ///
    /// @return the connection as saved
    public synchronized SavedConnection remember(ClusterConnection cluster, String wanted)
            throws IOException {
        var document = load();
        var name = new ConnectionNames(this).free(wanted, cluster);
        named(name)
                .map(SavedConnection::mark)
                .filter(mark -> !mark.equals(ConnectionMark.NONE))
                .ifPresent(cluster::mark);
        var connection = cluster.withLearnedAddresses().renamed(name);
        ConnectionEntry.write(connection, entry(document, name));
        RouteEntry.write(cluster.route(), entry(document, name));
        write(document);
        return connection;
    }

    /// Saves what an open connection has learned: the addresses of the current members, and the
    /// server name that a certificate authority has certified. Leaves the pinned fingerprint and
    /// the marks as they are in the file, where they may have changed since. Does nothing if no
    /// connection has that name, or it belongs to another cluster.
    public void update(String name, ClusterConnection cluster) throws IOException {
        update(
                name,
                cluster.withLearnedAddresses(),
                cluster.api().memberEndpoints(),
                cluster.api().endpoints().getFirst());
    }

    synchronized void update(
            String name, SavedConnection learned, List<Endpoint> members, Endpoint answering)
            throws IOException {
        var document = load();
        var saved =
                named(name)
                        .filter(one -> !Collections.disjoint(one.endpoints(), learned.endpoints()));
        if (saved.isEmpty()) {
            return;
        }
        var entry = entry(document, name);
        if (ConnectionEntry.fault(entry).isPresent()) {
            return;
        }
        var before = entry.deepCopy();
        if (!members.isEmpty()) {
            ConnectionEntry.writeMembers(members, answering, entry);
        }
        if (saved.get().pin().equals(learned.pin())
                && saved.get().authority().serverName().isEmpty()) {
            ConnectionEntry.writeAuthority(learned.authority(), entry);
        }
        if (!entry.equals(before)) {
            write(document);
        }
    }

    /// Pins a new cluster certificate in all saved connections that pinned the old one. Also pins
    /// it for the open connection, unless that connection's certificate authority has issued it. An
    /// authority that has not issued it stops being trusted.
    ///
    /// @param now the new certificate, followed by those of its issuers
    /// @param open the connection to the cluster that presents it
    public synchronized void expect(
            Fingerprint before, List<X509Certificate> now, ClusterConnection open)
            throws IOException {
        boolean vouched = open.replacedBy(now);
        var document = load();
        var unchanged = document.deepCopy();
        for (var saved : connections) {
            boolean isOpen =
                    saved.name().equals(open.connection().name())
                            && saved.endpoints().stream()
                                    .filter(Endpoint.Https.class::isInstance)
                                    .anyMatch(open.api().endpoints()::contains)
                            && !new ConnectionNames(this)
                                    .isOnAnotherNetwork(saved, open.connection(), open.route());
            if (saved.pin().equals(Optional.of(before)) || (isOpen && !vouched)) {
                ConnectionEntry.write(saved.expecting(now), entry(document, saved.name()));
            }
        }
        if (!document.equals(unchanged)) {
            write(document);
        }
    }

    /// Gives the pin and the authority of `after` to the saved connections that lead where `before`
    /// does: along its route, to one of its addresses, and with its pin or already the new one.
    ///
    /// @return false if there is no such connection
    synchronized boolean repin(SavedConnection before, Route route, SavedConnection after)
            throws IOException {
        var document = load();
        var same =
                connections.stream()
                        .filter(saved ->
                                saved.pin().equals(before.pin()) || saved.pin().equals(after.pin()))
                        .filter(saved ->
                                !Collections.disjoint(saved.endpoints(), before.endpoints()))
                        .filter(saved -> route(saved).equals(route))
                        .toList();
        for (var saved : same) {
            ConnectionEntry.write(
                    saved.trusting(after.pin(), after.authority()), entry(document, saved.name()));
        }
        if (!same.isEmpty()) {
            write(document);
        }
        return !same.isEmpty();
    }

    /// Changes only the purpose (such as production) and the read-only flag of a saved connection.
    ///
    /// @return false if there is no such connection
    public synchronized boolean mark(String name, ConnectionMark mark) throws IOException {
        var document = load();
        if (named(name).isEmpty()) {
            return false;
        }
        MarkEntry.write(mark, entry(document, name));
        write(document);
        return true;
    }

    /// Renames a connection and keeps its position in the list. Does nothing if it does not exist.
    ///
    /// @throws IllegalArgumentException if another connection has that name
    public synchronized void rename(String name, String other) throws IOException {
        var document = load();
        if (named(other).isPresent()) {
            throw new IllegalArgumentException("There is a connection " + other + " already");
        }
        if (named(name).isPresent()) {
            ConnectionEntry.rename(entry(document, name), other);
            write(document);
        }
    }

    public synchronized void remove(String name) throws IOException {
        var document = load();
        if (document.get(CONNECTIONS) instanceof ArrayNode entries) {
            entries.removeIf(entry -> ConnectionEntry.name(entry).equals(name));
        }
        write(document);
    }

    /// Reads the file. A damaged one is moved aside, never overwritten.
    private ObjectNode load() throws IOException {
        var document = Json.mapper().createObjectNode();
        try {
            document = file.read().orElse(document);
        } catch (DamagedException damaged) {
            setAside = Optional.of(DamagedFiles.setAside(file.path()));
        }
        read(document);
        return document;
    }

    private void write(ObjectNode document) throws IOException {
        file.write(document);
        read(document);
    }

    private void read(ObjectNode document) {
        entries = document.path(CONNECTIONS).valueStream().toList();
        connections =
                entries.stream().flatMap(entry -> ConnectionEntry.read(entry).stream()).toList();
    }

    private static ObjectNode entry(ObjectNode document, String name) {
        var entries =
                document.get(CONNECTIONS) instanceof ArrayNode present
                        ? present
                        : document.putArray(CONNECTIONS);
        for (JsonNode entry : entries) {
            if (entry instanceof ObjectNode known && ConnectionEntry.name(known).equals(name)) {
                return known;
            }
        }
        return entries.addObject();
    }

    private static ObjectNode document(JsonNode parsed) {
        JsonFormat.requireIntact(
                parsed.isObject()
                        && (!parsed.hasNonNull(CONNECTIONS) || parsed.path(CONNECTIONS).isArray()));
        return (ObjectNode) parsed;
    }
}
