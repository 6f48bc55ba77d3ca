package dev.pileus.server.sql;

import dev.pileus.api.ApiException;
import dev.pileus.server.sql.SqlStatement.SqlTokens.Kind;
import dev.pileus.server.sql.SqlStatement.SqlTokens.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An SQL statement entered by an administrator. A write must be deterministic on every replica and
/// change only table rows; any other is rejected before it reaches the Raft log.
record SqlStatement(String text, List<Token> tokens) {
    private static final Set<String> READS = Set.of("SELECT", "VALUES", "EXPLAIN", "PRAGMA");
    private static final Set<String> WRITES = Set.of("INSERT", "UPDATE", "DELETE", "REPLACE");

    /// The SQLite pragmas whose argument only selects what to report. For any other pragma, an
    /// argument sets a new value.
    private static final Set<String> REPORTS =
            Set.of(
                    "FOREIGN_KEY_CHECK",
                    "FOREIGN_KEY_LIST",
                    "INDEX_INFO",
                    "INDEX_LIST",
                    "INDEX_XINFO",
                    "INTEGRITY_CHECK",
                    "QUICK_CHECK",
                    "TABLE_INFO",
                    "TABLE_LIST",
                    "TABLE_XINFO");

    /// The non-deterministic functions, whose values can differ between replicas.
    private static final Set<String> VARYING =
            Set.of(
                    "RANDOM",
                    "RANDOMBLOB",
                    "DATE",
                    "TIME",
                    "DATETIME",
                    "JULIANDAY",
                    "UNIXEPOCH",
                    "STRFTIME",
                    "TIMEDIFF",
                    "CURRENT_DATE",
                    "CURRENT_TIME",
                    "CURRENT_TIMESTAMP",
                    "CHANGES",
                    "TOTAL_CHANGES",
                    "LAST_INSERT_ROWID",
                    "SQLITE_VERSION",
                    "SQLITE_SOURCE_ID");

    SqlStatement {
        tokens = List.copyOf(tokens);
    }

    /// Validates the statement and returns whether it is a write.
    ///
    /// @throws ApiException 400 if the statement is not allowed
    boolean changes() {
        var verb = verb();
        if (isPragma()) {
            checkPragma();
        }
        if (READS.contains(verb)) {
            return false;
        }
        if (!WRITES.contains(verb)) {
            throw refused(
                    "%s is not supported: use SELECT, INSERT, UPDATE or DELETE".formatted(verb));
        }
        tokens.forEach(SqlStatement::check);
        for (var i = 0; i + 1 < tokens.size(); i++) {
            checkCall(tokens.get(i), tokens.get(i + 1));
        }
        return true;
    }

    /// Returns whether the statement is a `PRAGMA`, even behind `EXPLAIN`, because many pragmas
    /// take effect when they are compiled.
    private boolean isPragma() {
        return tokens.stream()
                .map(SqlStatement::word)
                .dropWhile(Set.of("EXPLAIN", "QUERY", "PLAN")::contains)
                .limit(1)
                .anyMatch("PRAGMA"::equals);
    }

    /// Rejects `PRAGMA name = value` and `PRAGMA name(value)`. They would change a connection that
    /// the daemon's own queries share, or the whole process.
    private void checkPragma() {
        for (var i = 1; i < tokens.size(); i++) {
            var sign = tokens.get(i).text();
            if (sign.equals("=")
                    || (sign.equals("(") && !REPORTS.contains(word(tokens.get(i - 1))))) {
                throw refused("a PRAGMA can be read, but not set");
            }
        }
    }

    /// Returns the first keyword or, after a WITH clause, the keyword of the main statement.
    private String verb() {
        var depth = 0;
        for (var token : tokens) {
            depth += token.text().equals("(") ? 1 : token.text().equals(")") ? -1 : 0;
            var word = word(token);
            if (depth == 0 && token.kind() == Kind.WORD && !isPrelude(word)) {
                return word;
            }
        }
        return word(tokens.getFirst());
    }

    private boolean isPrelude(String word) {
        return word(tokens.getFirst()).equals("WITH")
                && !READS.contains(word)
                && !WRITES.contains(word);
    }

    private static void check(Token token) {
        if (token.kind() == Kind.SIGN && Set.of("?", ":", "@", "$").contains(token.text())) {
            throw refused("there is no value for \"%s\"".formatted(token.text()));
        }
        if (token.kind() == Kind.SIGN) {
            return;
        }
        var name = word(token).replaceAll("^[\"'`\\[]|[\"'`\\]]$", "");
        if (name.startsWith("PILEUS_") || name.startsWith("SQLITE_S")) {
            throw refused(
                    "%s is internal to the database and cannot be used in a change"
                            .formatted(token.text()));
        }
        if (token.kind() == Kind.WORD && name.equals("RETURNING")) {
            throw refused("RETURNING is not supported: run a SELECT afterwards");
        }
        if (token.kind() == Kind.WORD && name.startsWith("CURRENT_") && VARYING.contains(name)) {
            throw varying(token);
        }
    }

    private static void checkCall(Token name, Token next) {
        if (next.text().equals("(") && VARYING.contains(word(name).replaceAll("[\"`\\[\\]]", ""))) {
            throw varying(name);
        }
    }

    private static ApiException varying(Token name) {
        return refused(
                "%s has another value on each member: write the value itself"
                        .formatted(name.text()));
    }

    private static String word(Token token) {
        return token.text().toUpperCase(Locale.ROOT);
    }

    private static ApiException refused(String why) {
        return new ApiException(400, "Failed to execute query: " + why);
    }

    /// A minimal SQL tokenizer, sufficient to split statements and to distinguish keywords from
    /// quoted text.
    static final class SqlTokens {
        private static final Pattern TOKEN =
                Pattern.compile(
                        """
                        (?<space>\\s+|--[^\\n]*|/\\*.*?(?:\\*/|$))\
                        |(?<text>'(?:[^']++|'')*+'|"(?:[^"]++|"")*+"|`(?:[^`]++|``)*+`|\\[[^\\]]*])\
                        |(?<word>[\\p{L}_][\\p{L}\\p{N}_$]*)\
                        |(?<open>['"`\\[])\
                        |(?<sign>[\\p{N}.]+|.)\
                        """,
                        Pattern.DOTALL);

        private SqlTokens() {}

        /// The statements of a script, without their semicolons and without empty ones.
        ///
        /// @throws ApiException 400 if a quote is not closed
        static List<SqlStatement> statements(String script) {
            var statements = new ArrayList<SqlStatement>();
            var tokens = new ArrayList<Token>();
            var text = new StringBuilder();
            var matcher = TOKEN.matcher(script);
            while (matcher.find()) {
                if (matcher.group("open") != null) {
                    throw new ApiException(
                            400, "Failed to execute query: a quote is opened and never closed");
                }
                if (matcher.group().equals(";")) {
                    end(statements, text, tokens);
                } else {
                    text.append(matcher.group());
                    token(matcher, tokens);
                }
            }
            end(statements, text, tokens);
            return List.copyOf(statements);
        }

        private static void token(Matcher matcher, List<Token> tokens) {
            if (matcher.group("word") != null) {
                tokens.add(new Token(Kind.WORD, matcher.group()));
            } else if (matcher.group("text") != null) {
                tokens.add(new Token(Kind.TEXT, matcher.group()));
            } else if (matcher.group("sign") != null) {
                tokens.add(new Token(Kind.SIGN, matcher.group()));
            }
        }

        private static void end(
                List<SqlStatement> statements, StringBuilder text, List<Token> tokens) {
            if (!tokens.isEmpty()) {
                statements.add(new SqlStatement(text.toString().strip(), tokens));
            }
            text.setLength(0);
            tokens.clear();
        }

        enum Kind {
            /// A keyword or a plain name.
            WORD,
            /// A string literal or quoted identifier, including its quotes.
            TEXT,
            SIGN
        }

        record Token(Kind kind, String text) {}
    }
}
