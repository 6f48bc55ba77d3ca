package dev.pileus.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The bridges that a cluster made on the host, and their firewall rules. They outlive the daemons.
///
/// A bridge belongs to the cluster if a member has a directory for it under `networks`, unless the
/// host already had a link of that name: a creation that failed on the name conflict leaves the
/// directory as well.
///
/// @param root the directory of the cluster
record HostLinks(Path root) {
    private static final Path LINKS = Path.of("/sys/class/net");
    private static final String OTHERS = "links";

    /// The nftables tables of Incus and LXD; other daemons of the host may use them as well.
    private static final List<String> TABLES = List.of("incus", "lxd");

    /// Records the host's existing links. Call it before the first daemon starts.
    void rememberOthers() throws IOException {
        Files.write(root.resolve(OTHERS), namesIn(LINKS));
    }

    /// Deletes the cluster's bridges and their rules. Call it after all daemons have ended.
    void deleteOurs() {
        try {
            for (var link : ours()) {
                if (Files.exists(LINKS.resolve(link))) {
                    Command.of("ip", "link", "delete", link).output();
                }
                deleteRules(link);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot remove the bridges", e);
        }
    }

    private Set<String> ours() throws IOException {
        var others = root.resolve(OTHERS);
        if (Files.notExists(others)) {
            // Returns no bridges if the file that lists the host's own links is missing: an earlier
            // cleanup has deleted it, and did so only after deleting the bridges.
            return Set.of();
        }
        var names = new TreeSet<String>();
        for (var member : namesIn(root)) {
            var networks = root.resolve(member).resolve("networks");
            if (Files.isDirectory(networks)) {
                names.addAll(namesIn(networks));
            }
        }
        Files.readAllLines(others).forEach(names::remove);
        return names;
    }

    /// Deletes a bridge's nftables chains, named `in.NAME`, `out.NAME` and so on. A table that
    /// becomes empty is deleted too; a daemon recreates it on demand.
    private static void deleteRules(String link) {
        if (ProgramPaths.find("nft").isEmpty()) {
            return;
        }
        // Deletes the network's own nftables table, which the Pileus engine creates for each
        // network.
        nft("delete", "table", "inet", "pileus_" + link);
        for (var table : TABLES) {
            var chains = chainsOf(table);
            chains.stream()
                    .filter(chain -> chain.endsWith("." + link))
                    .forEach(chain -> nft("delete", "chain", "inet", table, chain));
            if (!chains.isEmpty() && chainsOf(table).isEmpty()) {
                nft("delete", "table", "inet", table);
            }
        }
    }

    /// Returns the names of a table's chains; empty if the table does not exist.
    private static List<String> chainsOf(String table) {
        return nft("list", "table", "inet", table)
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("chain "))
                .map(line -> line.split(" ", -1)[1])
                .toList();
    }

    private static String nft(String... arguments) {
        var words = Stream.concat(Stream.of("nft"), Stream.of(arguments)).toList();
        return Command.of(words).run().output();
    }

    private static List<String> namesIn(Path directory) throws IOException {
        try (var entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).toList();
        }
    }
}
