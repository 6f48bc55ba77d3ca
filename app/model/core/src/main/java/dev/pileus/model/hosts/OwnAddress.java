package dev.pileus.model.hosts;

import dev.pileus.api.Product;
import dev.pileus.client.HostAddress;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Reads a member's `cluster.https_address` from its local database. The admin tools find their own
/// Raft node by that value, but none prints it, and the daemon may not answer.
///
/// Hosts need not have `sqlite3`, so the file is searched. A row holds the key directly before the
/// value, and the byte before the key encodes the value's length. The file may also hold earlier
/// versions of the row, so only a single distinct result identifies the member.
public final class OwnAddress {
    private static final String KEY = "cluster.https_address";

    /// SQLite encodes a text of N bytes as the serial type `2 * N + 13`.
    private static final int EMPTY_TEXT = 13;

    private OwnAddress() {}

    /// Returns the command that searches the local database in a state directory for
    /// `cluster.https_address` rows.
    public static String command(String stateDirectory) {
        return command(new AdminCommands(Product.UNKNOWN, "", stateDirectory, "", ""));
    }

    /// Returns the command that prints the local database's `cluster.https_address` rows, each
    /// prefixed with `=`. It succeeds even if there is none.
    public static String command(AdminCommands commands) {
        return """
        cat %s %s 2> /dev/null | LC_ALL=C grep -ao '.cluster\\.https_address[!-~]*' |
          LC_ALL=C sed 's/^/=/'\
        """
                .formatted(
                        commands.file("database/local.db"), commands.file("database/local.db-wal"));
    }

    /// Returns the distinct addresses in the output of [#command].
    public static Set<HostAddress> parse(String output) {
        return output.lines()
                .filter(line -> line.startsWith("=") && line.startsWith(KEY, 2))
                .map(line -> value(line.substring(1)))
                .flatMap(Optional::stream)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Optional<HostAddress> value(String row) {
        int type = row.charAt(0);
        int begin = 1 + KEY.length();
        int end = begin + (type - EMPTY_TEXT) / 2;
        return type % 2 == 0 || end <= begin || end > row.length()
                ? Optional.empty()
                : HostAddress.tryParse(row.substring(begin, end));
    }
}
