package dev.pileus.server.http;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.pileus.api.ApiException;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/// A parsed `?filter=` expression (contract 2), such as `status eq Running and not (location eq
/// m1)`.
@FunctionalInterface
interface Filter {
    /// The maximum number of tokens. A clause has three, and may match a regular expression against
    /// every object.
    int MOST_WORDS = 60;

    /// The maximum nesting depth, far more than a legitimate filter needs.
    int DEEPEST = 50;

    boolean chooses(JsonNode object);

    /// Parses a filter.
    ///
    /// @param text the expression; a blank one matches everything
    /// @throws ApiException 400 if the expression is invalid or too large
    static Filter parse(String text) {
        if (text.isBlank()) {
            return object -> true;
        }
        var words = FilterWords.split(text);
        if (words.size() > MOST_WORDS) {
            throw refusal("too many words");
        }
        var filter = anyOf(words, 0);
        if (!words.isEmpty()) {
            throw refusal("unexpected \"" + words.peek() + "\"");
        }
        return filter;
    }

    private static Filter anyOf(Deque<String> words, int depth) {
        var filter = allOf(words, depth);
        while (takes(words, "or")) {
            var left = filter;
            var right = allOf(words, depth);
            filter = object -> left.chooses(object) || right.chooses(object);
        }
        return filter;
    }

    private static Filter allOf(Deque<String> words, int depth) {
        var filter = one(words, depth);
        while (takes(words, "and")) {
            var left = filter;
            var right = one(words, depth);
            filter = object -> left.chooses(object) && right.chooses(object);
        }
        return filter;
    }

    private static Filter one(Deque<String> words, int depth) {
        if (depth > DEEPEST) {
            throw refusal("too many levels");
        }
        if (takes(words, "not")) {
            var filter = one(words, depth + 1);
            return object -> !filter.chooses(object);
        }
        if (takes(words, "(")) {
            var filter = anyOf(words, depth + 1);
            if (!takes(words, ")")) {
                throw refusal("a parenthesis is not closed");
            }
            return filter;
        }
        return clause(words);
    }

    private static Filter clause(Deque<String> words) {
        var field = words.poll();
        var operator = words.poll();
        if (field == null || operator == null) {
            throw refusal("clause has no operator");
        }
        var value = words.poll();
        if (value == null) {
            throw refusal("clause has no value");
        }
        var test = FilterComparison.of(operator).against(FilterWords.unquoted(value));
        var path = FilterWords.unquoted(field);
        return object -> test.test(FilterComparison.field(object, path));
    }

    private static boolean takes(Deque<String> words, String word) {
        if (word.equalsIgnoreCase(words.peek())) {
            words.poll();
            return true;
        }
        return false;
    }

    static ApiException refusal(String text) {
        return new ApiException(400, "Invalid filter: " + text);
    }

    /// Splits a filter expression into tokens.
    final class FilterWords {
        private FilterWords() {}

        /// Returns the tokens. Quoted ones keep their quotes, so that they are not taken for
        /// keywords.
        static Deque<String> split(String text) {
            var words = new ArrayDeque<String>();
            var i = 0;
            while (i < text.length()) {
                var c = text.charAt(i);
                if (Character.isWhitespace(c)) {
                    i++;
                } else if (c == '(' || c == ')') {
                    words.add(String.valueOf(c));
                    i++;
                } else {
                    var end = c == '"' ? closing(text, i) : end(text, i);
                    words.add(text.substring(i, end));
                    i = end;
                }
            }
            return words;
        }

        private static int closing(String text, int start) {
            var end = text.indexOf('"', start + 1);
            if (end < 0) {
                throw refusal("a quotation is not closed");
            }
            return end + 1;
        }

        private static int end(String text, int start) {
            var end = start;
            while (end < text.length() && " \t\r\n()\"".indexOf(text.charAt(end)) < 0) {
                end++;
            }
            return end;
        }

        static String unquoted(String word) {
            return word.startsWith("\"") ? word.substring(1, word.length() - 1) : word;
        }
    }

    /// The operators of filters.
    enum FilterComparison {
        EQ,
        NE,
        GT,
        GE,
        LT,
        LE;

        /// The maximum length of a pattern, in characters; longer values are only compared
        /// literally.
        private static final int LONGEST_PATTERN = 200;

        /// The maximum length of a field that patterns are matched against, in characters, to bound
        /// the matching time.
        private static final int LONGEST_TEXT = 1_000;

        static FilterComparison of(String word) {
            return switch (word.toLowerCase(Locale.ROOT)) {
                case "eq" -> EQ;
                case "ne" -> NE;
                case "gt" -> GT;
                case "ge" -> GE;
                case "lt" -> LT;
                case "le" -> LE;
                default -> throw Filter.refusal("unsupported operation \"" + word + "\"");
            };
        }

        /// Looks up a field by its dotted path, such as `config.user.a`; keys may contain dots too.
        static Optional<JsonNode> field(JsonNode object, String path) {
            var whole = object.get(path);
            if (whole != null) {
                return Optional.of(whole);
            }
            for (var dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
                var inner = object.get(path.substring(0, dot));
                if (inner != null) {
                    var found = field(inner, path.substring(dot + 1));
                    if (found.isPresent()) {
                        return found;
                    }
                }
            }
            return Optional.empty();
        }

        /// Returns a predicate that compares a field with the value. A missing field satisfies only
        /// "not equal".
        Predicate<Optional<JsonNode>> against(String wanted) {
            var number = number(wanted);
            var pattern = pattern(wanted);
            return field -> {
                if (field.isEmpty()) {
                    return this == NE;
                }
                var value = field.get();
                if (value.isNumber()) {
                    return number.map(one -> accepts(value.decimalValue().compareTo(one)))
                            .orElse(this == NE);
                }
                var text = value.isString() ? value.stringValue() : value.toString();
                var matches =
                        text.equalsIgnoreCase(wanted)
                                || (text.length() <= LONGEST_TEXT
                                        && pattern.filter(one -> one.matcher(text).matches())
                                                .isPresent());
                return switch (this) {
                    case EQ -> matches;
                    case NE -> !matches;
                    case GT, GE, LT, LE -> accepts(text.compareTo(wanted));
                };
            };
        }

        /// @param order the result of a comparison: negative, zero or positive
        private boolean accepts(int order) {
            return switch (this) {
                case EQ -> order == 0;
                case NE -> order != 0;
                case GT -> order > 0;
                case GE -> order >= 0;
                case LT -> order < 0;
                case LE -> order <= 0;
            };
        }

        /// Compiles the value with a linear-time regex engine, since patterns are untrusted input.
        /// Returns empty for counted repetitions, which expand short patterns into large programs.
        private static Optional<Pattern> pattern(String wanted) {
            if (wanted.length() > LONGEST_PATTERN || wanted.contains("{")) {
                return Optional.empty();
            }
            try {
                return Optional.of(Pattern.compile(wanted, Pattern.CASE_INSENSITIVE));
            } catch (PatternSyntaxException plainText) {
                return Optional.empty();
            }
        }

        private static Optional<BigDecimal> number(String text) {
            try {
                return Optional.of(new BigDecimal(text));
            } catch (NumberFormatException e) {
                return Optional.empty();
            }
        }
    }
}
