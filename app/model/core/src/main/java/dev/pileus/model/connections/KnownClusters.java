package dev.pileus.model.connections;

import dev.pileus.model.cluster.ClusterImage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The content of the [ClusterRegistry] at one moment, and the rules that assign names to clusters.
/// Each name belongs to one cluster. No file is ever moved: a cluster takes over the names under
/// which earlier releases have filed it.
public final class KnownClusters {
    private static final int CONNECTIONS_KEPT = 16;

    private final EarlierFiles earlier;
    private final List<Entry> entries;

    /// One cluster; see [ClusterIdentity].
    ///
    /// @param histories by the name of a restricted client, which is empty for an administrator
    record Entry(
            List<String> names,
            Map<String, String> histories,
            List<String> journals,
            ClusterTraits traits,
            List<KnownConnection> connections) {
        Entry {
            names = List.copyOf(names);
            histories = Map.copyOf(histories);
            journals = List.copyOf(journals);
            connections = List.copyOf(connections);
            Objects.requireNonNull(traits);
        }

        ClusterIdentity identity(String restrictedAs) {
            var fresh = EarlierFiles.historyId(names.getFirst(), restrictedAs);
            return new ClusterIdentity(
                    names, histories.getOrDefault(restrictedAs, fresh), journals, traits);
        }

        /// Rejects what would not be safe in a path.
        boolean isIntact() {
            return Stream.of(names, journals, traits.certificates()).noneMatch(List::isEmpty)
                    && Stream.of(names, journals, histories.values())
                            .allMatch(ids -> ids.stream().allMatch(EarlierFiles::isName));
        }

        Entry reachedBy(List<KnownConnection> others) {
            return new Entry(names, histories, journals, traits, others);
        }
    }

    /// Wraps entries, of which the one that has changed last comes first, and wins a tie.
    KnownClusters(Path configuration, List<Entry> entries) {
        this.earlier = new EarlierFiles(configuration);
        this.entries = entries;
    }

    /// Returns the identity that a cluster has, or would get. Records nothing; blocks.
    public ClusterIdentity of(ClusterImage image) {
        return of(ClusterTraits.of(image), restrictedAs(image));
    }

    ClusterIdentity of(ClusterTraits now, String restrictedAs) {
        return updated(recognize(now), now, restrictedAs).identity(restrictedAs);
    }

    static String restrictedAs(ClusterImage image) {
        return image.isRestricted() ? image.server().authUserName() : "";
    }

    /// Returns the fingerprints that a cluster is known to have presented. Reads no file.
    public List<String> certificatesOf(ClusterImage image) {
        var now = ClusterTraits.of(image);
        return recognize(now).map(entry -> entry.traits.updatedBy(now)).orElse(now).certificates();
    }

    /// Returns the IDs of the clusters that have presented a certificate. Reads no file.
    public List<String> presenting(String certificate) {
        return entries.stream()
                .filter(entry -> entry.traits.certificates().contains(certificate))
                .map(entry -> entry.names.getFirst())
                .toList();
    }

    /// Returns a key that is equal for the certificates that one cluster alone has presented, by
    /// which its backups are grouped. Reads no file.
    public String groupOf(String certificate) {
        var ids = presenting(certificate);
        return ids.size() == 1 ? "cluster " + ids.getFirst() : certificate;
    }

    /// Returns the identity of the cluster to which a connection has last led, without a server.
    /// For an unknown connection, returns the names that earlier releases have used. Blocks.
    public ClusterIdentity of(SavedConnection connection, Route route) {
        var now = KnownConnection.of(connection, route, "");
        record Candidate(Entry entry, KnownConnection known) {}
        return entries.stream()
                .flatMap(entry -> entry.connections.stream().map(it -> new Candidate(entry, it)))
                .filter(found -> found.known.match(now) != KnownConnection.Match.NONE)
                .max(
                        Comparator.comparing((Candidate found) -> found.known.match(now))
                                .thenComparing(found -> found.known.name().equals(now.name()))
                                .thenComparing(found ->
                                        found.known.credentials().equals(now.credentials())))
                .map(found -> found.entry.identity(found.known.restrictedAs()))
                .or(() -> atMember(now).map(entry -> entry.identity("")))
                .orElseGet(() ->
                        earlier.identity(connection, route, name -> isFree(name, Entry::names)));
    }

    private Optional<Entry> atMember(KnownConnection connection) {
        return entries.stream()
                .filter(entry -> entry.traits.certificates().contains(connection.server()))
                .filter(entry ->
                        ClusterTraits.overlap(entry.traits.addresses(), connection.addresses()))
                .findFirst();
    }

    private Optional<Entry> recognize(ClusterTraits now) {
        return entries.stream()
                .filter(entry -> now.matchesRecorded(entry.traits))
                .max(
                        Comparator.comparing((Entry entry) -> entry.traits.match(now))
                                .thenComparingLong(entry -> entry.traits.sharedMembers(now)));
    }

    /// Returns the entries after a connection has reached a cluster, which comes first.
    List<Entry> after(ClusterTraits now, KnownConnection connection) {
        var known = recognize(now);
        var entry = updated(known, now, connection.restrictedAs());
        var connections = entry.connections;
        if (!connections.contains(connection)) {
            connections =
                    Stream.concat(Stream.of(connection), connections.stream())
                            .limit(CONNECTIONS_KEPT)
                            .toList();
        }
        var all = new ArrayList<>(List.of(entry.reachedBy(connections)));
        for (var other : entries) {
            if (!known.equals(Optional.of(other))) {
                all.add(other.reachedBy(notLeadingAway(other.connections, connection)));
            }
        }
        return all;
    }

    /// Drops a connection that now leads to another cluster, such as a rebuilt one.
    private static List<KnownConnection> notLeadingAway(
            List<KnownConnection> connections, KnownConnection now) {
        return connections.stream()
                .filter(known ->
                        !known.name().equals(now.name())
                                || known.match(now) == KnownConnection.Match.NONE)
                .toList();
    }

    private Entry updated(Optional<Entry> known, ClusterTraits now, String restrictedAs) {
        var entry = known.orElseGet(() -> create(now));
        var names = entry.names;
        var histories = new HashMap<>(entry.histories);
        histories.computeIfAbsent(restrictedAs, _ -> history(names, now, restrictedAs));
        return new Entry(
                names,
                histories,
                with(entry.journals, earlier.journals(now), Entry::journals),
                entry.traits.updatedBy(now),
                entry.connections);
    }

    /// Takes the certificate's fingerprint as the ID, as earlier releases did, unless another
    /// cluster has it.
    private Entry create(ClusterTraits now) {
        var seed = List.of(now.certificates(), now.members(), now.host()).toString();
        var id = now.certificate();
        while (!(id.isEmpty() || EarlierFiles.isName(id)) || !isFree(id, Entry::names)) {
            id = EarlierFiles.digest(id + seed, 64);
        }
        var journal = EarlierFiles.digest(id + seed, 12);
        var names = with(List.of(id), earlier.certificates(now), Entry::names);
        return new Entry(names, Map.of(), List.of(journal), now, List.of());
    }

    private String history(List<String> names, ClusterTraits now, String restrictedAs) {
        var fresh = EarlierFiles.historyId(names.getFirst(), restrictedAs);
        return Stream.concat(
                        earlier.histories(names, now.members(), restrictedAs),
                        Stream.iterate(fresh, taken -> EarlierFiles.digest(taken, 16)))
                .filter(id -> isFree(id, entry -> List.copyOf(entry.histories.values())))
                .findFirst()
                .orElseThrow();
    }

    private List<String> with(
            List<String> own, Stream<String> wanted, Function<Entry, List<String>> taken) {
        return ClusterTraits.union(
                own, wanted.filter(EarlierFiles::isName).filter(id -> isFree(id, taken)).toList());
    }

    private boolean isFree(String name, Function<Entry, List<String>> taken) {
        return entries.stream().noneMatch(entry -> taken.apply(entry).contains(name));
    }
}
