package dev.pileus.model.connections;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.base.LimitedInput;
import dev.pileus.base.Sha256;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Finds the names under which releases up to 0.6 have filed a cluster: by its fingerprint, by the
/// files in `history/names`, and by the traits in each backup journal. Only reads, and blocks.
record EarlierFiles(Path configuration) {
    private static final JsonFormat<ClusterTraits> JOURNAL =
            JsonFormat.unversioned(EarlierFiles::traits, JsonFormat::compact);

    static boolean isName(String text) {
        return text.matches("[0-9a-f]{1,128}");
    }

    static String digest(String text, int digits) {
        return Sha256.hex(text.getBytes(UTF_8)).substring(0, digits);
    }

    /// Returns the ID of a history that was begun under a name.
    static String historyId(String name, String restrictedAs) {
        return digest("certificate " + name + " " + client(restrictedAs), 16);
    }

    private static String client(String restrictedAs) {
        return restrictedAs.isEmpty() ? "" : restrictedAs + " restricted";
    }

    /// Returns the fingerprints that a cluster had before: those in its journals, and those of host
    /// settings and runs that lead to the history of its members.
    Stream<String> certificates(ClusterTraits now) {
        var history = historyOfMembers(now.members(), "");
        var ofHistory =
                Stream.concat(list("hosts").stream(), list("rolling").stream())
                        .map(file -> file.replace(".json", ""))
                        .filter(name -> history.isPresent() && historyOf(name, "").equals(history));
        var ofJournals =
                journals(now::matchesRecorded).values().stream()
                        .flatMap(traits -> traits.certificates().reversed().stream());
        return Stream.concat(ofJournals, ofHistory);
    }

    Stream<String> histories(List<String> certificates, List<String> members, String restrictedAs) {
        return Stream.concat(
                certificates.stream().flatMap(name -> historyOf(name, restrictedAs).stream()),
                historyOfMembers(members, restrictedAs).stream());
    }

    Stream<String> journals(ClusterTraits now) {
        return journals(now::matchesRecorded).keySet().stream();
    }

    /// Returns the names for a connection whose cluster cannot be asked.
    ///
    /// @param isFree tests whether a fingerprint belongs to no known cluster
    ClusterIdentity identity(SavedConnection connection, Route route, Predicate<String> isFree) {
        var pin = connection.pin().map(Fingerprint::hex);
        var address = connection.endpoints().getFirst() + KnownConnection.network(route);
        var alias = UUID.nameUUIDFromBytes(address.getBytes(UTF_8)).toString();
        var id =
                pin.or(() -> name(configuration.resolve("rolling", alias + ".cluster")))
                        .filter(isFree)
                        .orElse(alias);
        var history =
                historyAt(connection, pin.orElse(connection.authority().serverName()))
                        .or(() -> pin.isPresent() ? historyOf(id, "") : historyAt(connection, ""))
                        .orElse(historyId(id, ""));
        var journals =
                journals(traits ->
                        traits.connections().contains(connection.name())
                                && pin.map(traits.certificates()::contains).orElse(true));
        return new ClusterIdentity(
                List.of(id),
                history,
                journals.size() == 1 ? List.copyOf(journals.keySet()) : List.of(digest(id, 12)),
                ClusterTraits.NONE);
    }

    private Optional<String> historyAt(SavedConnection connection, String server) {
        return connection.endpoints().stream()
                .map(endpoint -> "address " + endpoint + " " + server + " " + connection.identity())
                .flatMap(key -> history(digest(key, 16)).stream())
                .findFirst();
    }

    private Optional<String> historyOf(String certificate, String restrictedAs) {
        return history(historyId(certificate, restrictedAs));
    }

    private Optional<String> historyOfMembers(List<String> members, String restrictedAs) {
        return history(digest("members " + members + client(restrictedAs), 16));
    }

    private Optional<String> history(String file) {
        return name(configuration.resolve("history", "names", file));
    }

    private static Optional<String> name(Path file) {
        try {
            return Optional.of(LimitedInput.smallText(file).strip()).filter(EarlierFiles::isName);
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    private Map<String, ClusterTraits> journals(Predicate<ClusterTraits> wanted) {
        var found = new TreeMap<String, ClusterTraits>();
        for (var id : list("backups")) {
            new JsonFile<>(configuration.resolve("backups", id, "journal.json"), JOURNAL)
                    .readIfUsable()
                    .filter(wanted)
                    .ifPresent(traits -> found.put(id, traits));
        }
        return found;
    }

    private static ClusterTraits traits(JsonNode journal) {
        var cluster = journal.required("cluster");
        return new ClusterTraits(
                texts(cluster.path("certificates")),
                texts(cluster.path("members")),
                cluster.path("host").asString(""),
                "",
                List.of(),
                List.of(),
                cluster.path("certified_name").asString(""),
                texts(cluster.path("connections")));
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
    }

    private List<String> list(String folder) {
        try (var files = Files.list(configuration.resolve(folder))) {
            return files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
        } catch (IOException none) {
            return List.of();
        }
    }
}
