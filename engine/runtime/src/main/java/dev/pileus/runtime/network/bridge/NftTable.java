package dev.pileus.runtime.network.bridge;

import dev.pileus.runtime.HostProgram;
import dev.pileus.runtime.network.HostCommand;
import java.io.IOException;
import java.nio.file.Files;

/// An nftables table of the `inet` family, which is only replaced as a whole.
///
/// @param without a hint on how to do without nftables, shown if it is missing
record NftTable(HostCommand host, String name, String without) {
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

    private String removal() {
        return "add table inet %1$s\ndelete table inet %1$s\n".formatted(name);
    }

    private void apply(String text) {
        try {
            var file = Files.createTempFile("pileus-", ".nft");
            try {
                Files.writeString(file, text);
                host.run("nft", "nftables", without, "-f", file.toString());
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw host.problem(String.valueOf(e.getMessage()));
        }
    }
}
