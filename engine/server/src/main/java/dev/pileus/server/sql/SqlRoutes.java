package dev.pileus.server.sql;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import java.util.HexFormat;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves `/internal/sql`, which dumps a database or runs SQL on it for `incus admin sql` and the
/// engine's `sql` command. See section 19.5 of `app/docs/contract.md`.
public final class SqlRoutes implements Routes {
    private static final Logger LOG = LoggerFactory.getLogger(SqlRoutes.class);
    private static final String SQL = "/internal/sql";

    private final Database global;
    private final Database local;

    public SqlRoutes(Database global, Database local) {
        this.global = global;
        this.local = local;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(SQL, Access.TRUSTED, this::dump).post(SQL, Access.TRUSTED, this::run);
    }

    private ApiResponse dump(Request request) {
        var database = database(request.query("database"));
        // Supports the Incus 7 client, which sends dump=1 for the schema and dump=2 for the table
        // names.
        if (request.query("dump").equals("2")) {
            return ApiResponse.of(new Dump(database.read(SqlDump::tables)));
        }
        var rows = !request.query("schema").equals("1") && !request.query("dump").equals("1");
        return ApiResponse.of(new Dump(database.read(reader -> SqlDump.of(reader, rows))));
    }

    private ApiResponse run(Request request) {
        var wanted = request.document(Script.class);
        var results = SqlRun.of(database(wanted.database()), wanted.query());
        if (results.stream().anyMatch(result -> result.type().equals("exec"))) {
            LOG.warn(
                    "{} has changed the {} database by hand",
                    request.caller().username(),
                    wanted.database());
        }
        return ApiResponse.of(new SqlRun.Results(results));
    }

    private Database database(String name) {
        return switch (name) {
            case "global" -> global;
            case "local" -> local;
            default -> throw new ApiException(400, "Invalid database type");
        };
    }

    /// The request body. Missing fields become empty strings, which are rejected later.
    record Script(String database, String query) {
        Script {
            database = database == null ? "" : database;
            query = query == null ? "" : query;
        }
    }

    private record Dump(String text) {}

    /// Dumps a database as an SQL script that recreates it.
    private static final class SqlDump {
        private static final String DEFINITIONS =
                """
                SELECT type, name, sql FROM sqlite_schema
                WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\'
                ORDER BY type = 'table' DESC, rowid\
                """;

        private SqlDump() {}

        /// Returns the SQL script that recreates a database.
        ///
        /// @param rows whether to include the tables' rows, or only the schema
        static String of(Reader reader, boolean rows) {
            var dump = new StringBuilder("PRAGMA foreign_keys=OFF;\nBEGIN TRANSACTION;\n");
            for (var part : reader.select(DEFINITIONS)) {
                dump.append(part.text("sql")).append(";\n");
                if (rows && part.text("type").equals("table")) {
                    insert(reader, part.text("name"), dump);
                }
            }
            return dump.append("COMMIT;\n").toString();
        }

        static String tables(Reader reader) {
            return reader.select(DEFINITIONS).stream()
                    .filter(part -> part.text("type").equals("table"))
                    .map(part -> part.text("name") + "\n")
                    .collect(Collectors.joining());
        }

        private static void insert(Reader reader, String table, StringBuilder dump) {
            for (var row : reader.select("SELECT * FROM " + quoted(table)).values()) {
                dump.append("INSERT INTO ")
                        .append(quoted(table))
                        .append(" VALUES(")
                        .append(row.stream().map(SqlDump::literal).collect(Collectors.joining(",")))
                        .append(");\n");
            }
        }

        private static String literal(@Nullable Object value) {
            return switch (value) {
                case null -> "NULL";
                case String text -> "'" + text.replace("'", "''") + "'";
                case byte[] bytes -> "X'" + HexFormat.of().formatHex(bytes) + "'";
                default -> value.toString();
            };
        }

        private static String quoted(String name) {
            return '"' + name.replace("\"", "\"\"") + '"';
        }
    }
}
