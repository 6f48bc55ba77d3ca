package dev.pileus.cli.sql;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pileus.api.Json;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.cli.base.TextTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The output formats for query results.
enum SqlFormat {
    table {
        @Override
        String text(SqlAnswer.Result result) {
            return new TextTable(titles(result), cells(result)).text();
        }
    },
    compact {
        @Override
        String text(SqlAnswer.Result result) {
            return new TextTable(titles(result), cells(result)).compact();
        }
    },
    csv {
        @Override
        String text(SqlAnswer.Result result) {
            return cells(result).stream()
                    .map(row -> row.stream().map(SqlFormat::field).collect(Collectors.joining(",")))
                    .map(line -> line + "\n")
                    .collect(Collectors.joining());
        }
    },
    json {
        @Override
        String text(SqlAnswer.Result result) {
            return Json.mapper().writeValueAsString(objects(result)) + "\n";
        }
    },
    yaml {
        @Override
        String text(SqlAnswer.Result result) {
            return YamlWriter.write(objects(result));
        }
    };

    abstract String text(SqlAnswer.Result result);

    private static List<String> titles(SqlAnswer.Result result) {
        return result.columns().stream()
                .map(column -> column.replace('_', ' ').toUpperCase(Locale.ROOT))
                .toList();
    }

    private static List<List<String>> cells(SqlAnswer.Result result) {
        return result.rows().stream()
                .map(row -> row.stream().map(SqlFormat::cell).toList())
                .toList();
    }

    /// Formats a value; SQL NULL becomes `<nil>`.
    private static String cell(@Nullable Object value) {
        return value == null ? "<nil>" : value.toString();
    }

    /// Quotes only where CSV requires it. Commons CSV would also quote an empty first field, and
    /// one that begins with `#` or a space, which changes what scripts read.
    private static String field(String text) {
        return text.matches("(?s).*[\",\r\n].*") ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }

    private static List<Map<String, @Nullable Object>> objects(SqlAnswer.Result result) {
        return result.rows().stream().map(row -> object(result.columns(), row)).toList();
    }

    private static Map<String, @Nullable Object> object(
            List<String> columns, List<@Nullable Object> row) {
        var object = new LinkedHashMap<String, @Nullable Object>();
        for (var i = 0; i < columns.size(); i++) {
            object.put(columns.get(i), row.get(i));
        }
        return object;
    }

    /// The response of `POST /internal/sql`.
    ///
    /// @param results one for each statement
    public record SqlAnswer(@JsonProperty("Results") List<Result> results) {
        public SqlAnswer {
            results = List.copyOf(results);
        }

        /// The result of one statement.
        ///
        /// @param type `select` or `exec`
        public record Result(
                String type,
                List<String> columns,
                List<List<@Nullable Object>> rows,
                long rowsAffected) {
            public Result {
                columns = List.copyOf(columns);
                var copies = new ArrayList<List<@Nullable Object>>(rows.size());
                for (var row : rows) {
                    // Avoids List.copyOf, which rejects the null values that represent SQL NULL.
                    copies.add(Collections.unmodifiableList(new ArrayList<>(row)));
                }
                rows = Collections.unmodifiableList(copies);
            }

            boolean isChange() {
                return type.equals("exec");
            }
        }

        /// The request body of `POST /internal/sql`.
        ///
        /// @param database `global` or `local`
        public record Question(String database, String query) {}
    }
}
