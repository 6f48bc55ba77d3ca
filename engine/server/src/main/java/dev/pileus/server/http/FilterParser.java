package dev.pileus.server.http;

import dev.pileus.api.ApiException;

/// Parses the filter grammar of Incus: clauses `[not] FIELD OPERATOR VALUE`, joined by `and` and
/// `or`, which have the same precedence and apply from left to right.
///
/// Unlike in Incus, parentheses may group clauses. They open only where a field is expected, since
/// a value may be a regular expression such as `(^c1$|^c1.*)`.
final class FilterParser {
    /// The maximum number of clauses in a filter, since each may match a regular expression against
    /// every listed object.
    private static final int MAX_CLAUSES = 30;

    private static final int MAX_DEPTH = 50;

    private final String text;
    private int position;
    private int clauses;
    private int openGroups;

    FilterParser(String text) {
        this.text = text;
    }

    /// Parses the whole filter expression.
    ///
    /// @throws ApiException 400 if the expression is invalid or too large
    Filter parse() {
        var filter = sequence(0);
        if (!atEnd()) {
            throw Filter.refusal("invalid clause composition");
        }
        return filter;
    }

    private Filter sequence(int depth) {
        var filter = term(depth);
        while (true) {
            var both = takeKeyword("and");
            if (!both && !takeKeyword("or")) {
                return filter;
            }
            if (atEnd()) {
                throw Filter.refusal("unterminated compound clause");
            }
            var left = filter;
            var right = term(depth);
            filter =
                    both
                            ? object -> left.chooses(object) && right.chooses(object)
                            : object -> left.chooses(object) || right.chooses(object);
        }
    }

    private Filter term(int depth) {
        if (depth > MAX_DEPTH) {
            throw Filter.refusal("too many levels");
        }
        if (takeKeyword("not")) {
            if (atEnd()) {
                throw Filter.refusal("incomplete not clause");
            }
            var negated = term(depth + 1);
            return object -> !negated.chooses(object);
        }
        if (!take('(')) {
            return clause();
        }
        openGroups++;
        var group = sequence(depth + 1);
        if (!take(')')) {
            throw Filter.refusal("a parenthesis is not closed");
        }
        openGroups--;
        return group;
    }

    private Filter clause() {
        if (++clauses > MAX_CLAUSES) {
            throw Filter.refusal("more than " + MAX_CLAUSES + " clauses");
        }
        var field = operand("clause has no operator");
        var operator = operand("clause has no operator");
        return new FilterClause(field, operator, operand("clause has no value"));
    }

    /// Reads the next field name, operator or value, which may be quoted.
    ///
    /// @param missing the error message if the expression has ended
    private String operand(String missing) {
        if (atEnd()) {
            throw Filter.refusal(missing);
        }
        return take('"') ? quoted() : word();
    }

    /// Reads a quoted operand. Only a quote at the end of a word closes it, so that the operand may
    /// contain other quotes.
    private String quoted() {
        for (var end = text.indexOf('"', position); end >= 0; end = text.indexOf('"', end + 1)) {
            if (endsWord(end + 1) || (openGroups > 0 && text.charAt(end + 1) == ')')) {
                var value = text.substring(position, end);
                position = end + 1;
                return value;
            }
        }
        throw Filter.refusal("unterminated quote");
    }

    /// Reads an unquoted operand up to white space or, within a parenthesized group, up to a
    /// closing parenthesis that the operand has not opened.
    private String word() {
        var start = position;
        for (var open = 0; !endsWord(position); position++) {
            var c = text.charAt(position);
            if (c == '\\' && !endsWord(position + 1)) {
                position++;
            } else if (c == '(') {
                open++;
            } else if (c == ')' && --open < 0 && openGroups > 0) {
                break;
            }
        }
        return text.substring(start, position);
    }

    private boolean takeKeyword(String keyword) {
        if (atEnd() || !text.regionMatches(true, position, keyword, 0, keyword.length())) {
            return false;
        }
        var end = position + keyword.length();
        if (!endsWord(end) && text.charAt(end) != '(') {
            return false;
        }
        position = end;
        return true;
    }

    private boolean take(char symbol) {
        if (atEnd() || text.charAt(position) != symbol) {
            return false;
        }
        position++;
        return true;
    }

    /// Skips blanks and returns whether nothing follows.
    private boolean atEnd() {
        while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
            position++;
        }
        return position == text.length();
    }

    private boolean endsWord(int index) {
        return index >= text.length() || Character.isWhitespace(text.charAt(index));
    }
}
