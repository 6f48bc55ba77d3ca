package dev.pileus.runtime.network.bridge;

import dev.pileus.api.Json;
import dev.pileus.runtime.HostProgram;
import dev.pileus.runtime.network.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.stream.Collectors;

/// An nftables table of the `inet` family, which is only replaced as a whole.
///
/// @param without a hint on how to do without nftables, shown if it is missing
record NftTable(String network, String name, String without) {
    /// Replaces the table's chains in one atomic transaction.
    void replace(String chains) {
        apply(removal() + "table inet %s {\n%s}\n".formatted(name, chains));
    }

    /// Deletes the table if it exists.
    void delete() {
        if (HostProgram.find("nft").isPresent()) {
            apply(removal());
        }
    }

    /// Returns the kernel's number for each table of the host, by name. It changes whenever a table
    /// is created anew.
    static Map<String, Long> handles(HostCommand host) {
        var listing = host.run("nft", "nftables", "", "--json", "list", "tables", "inet");
        return Json.mapper().readTree(listing).findValues("table").stream()
                .collect(
                        Collectors.toMap(
                                table -> table.path("name").asString(),
                                table -> table.path("handle").asLong()));
    }

    HostCommand host() {
        return HostCommand.network(network);
    }

    private String removal() {
        return "add table inet %1$s\ndelete table inet %1$s\n".formatted(name);
    }

    private void apply(String text) {
        try {
            var file = Files.createTempFile("pileus-", ".nft");
            try {
                Files.writeString(file, text);
                host().run("nft", "nftables", without, "-f", file.toString());
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw host().problem(String.valueOf(e.getMessage()));
        }
    }
}
