package dev.pileus.server.http;

import dev.pileus.api.ApiException;
import dev.pileus.api.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.StringNode;

/// One comparison of a filter, such as `config.user.a eq b`. The type of the field decides how the
/// value is read.
final class FilterClause implements Filter {
    private static final Set<String> TRUE = Set.of("true", "t", "1");
    private static final Set<String> FALSE = Set.of("false", "f", "0");
    private static final int LONGEST_PATH = 500;
    private static final int LONGEST_NUMBER = 40;

    private final String path;
    private final Operator operator;
    private final String value;
    private final FilterPattern pattern;
    private final Optional<BigDecimal> number;
    private final JsonNode list;

    /// Creates a comparison of the field at a dotted path with a value.
    ///
    /// @throws ApiException 400 if the path is too long, the operator unknown or the pattern too
    ///   complex
    FilterClause(String path, String operator, String value) {
        if (path.length() > LONGEST_PATH) {
            throw Filter.refusal("the name of a field is too long");
        }
        this.path = path;
        this.operator = Operator.of(operator);
        this.value = value;
        this.pattern = FilterPattern.of(value);
        this.number = number(value);
        this.list = list(value);
    }

    @Override
    public boolean chooses(JsonNode object) {
        var field = field(object, path, false);
        return switch (operator) {
            case EQ -> matches(field);
            case NE -> !matches(field);
            case GT -> compares(field, order -> order > 0);
            case GE -> compares(field, order -> order >= 0);
            case LT -> compares(field, order -> order < 0);
            case LE -> compares(field, order -> order <= 0);
        };
    }

    private boolean matches(JsonNode field) {
        if (field.isString()) {
            return pattern.matches(field.stringValue());
        }
        if (field.isBoolean()) {
            return (field.booleanValue() ? TRUE : FALSE).contains(value.toLowerCase(Locale.ROOT));
        }
        if (field.isArray()) {
            return list.isArray()
                    ? list.equals(field)
                    : field.valueStream().anyMatch(this::matches);
        }
        return compares(field, order -> order == 0);
    }

    private boolean compares(JsonNode field, IntPredicate accepts) {
        if (field.isNumber()) {
            return number.filter(wanted -> accepts.test(field.decimalValue().compareTo(wanted)))
                    .isPresent();
        }
        return field.isString() && accepts.test(field.stringValue().compareTo(value));
    }

    /// Looks up a field by its dotted path, such as `config.user.a`; keys may contain dots too.
    ///
    /// @param nested whether `object` lies inside the listed object; only then may the path give
    ///   prefixes of a key's parts, such as `s.priv` for `security.privileged`
    private static JsonNode field(JsonNode object, String path, boolean nested) {
        if (object.has(path)) {
            return object.path(path);
        }
        for (var dot = path.lastIndexOf('.'); dot > 0; dot = path.lastIndexOf('.', dot - 1)) {
            var inner = object.path(path.substring(0, dot));
            if (inner.isObject()) {
                return field(inner, path.substring(dot + 1), true);
            }
        }
        return nested ? abbreviatedKey(object, path) : MissingNode.getInstance();
    }

    /// Returns the value of the first key that `path` abbreviates part by part, as `s.priv` does
    /// `security.privileged`. An unset key reads as empty.
    private static JsonNode abbreviatedKey(JsonNode map, String path) {
        var wanted = parts(path);
        return map.propertyStream()
                .filter(entry -> abbreviates(wanted, parts(entry.getKey())))
                .min(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .orElseGet(() -> StringNode.valueOf(""));
    }

    private static boolean abbreviates(List<String> wanted, List<String> key) {
        return wanted.size() == key.size()
                && IntStream.range(0, key.size())
                        .allMatch(i -> key.get(i).startsWith(wanted.get(i)));
    }

    private static List<String> parts(String key) {
        return List.of(key.split("\\.", -1));
    }

    private static Optional<BigDecimal> number(String text) {
        try {
            return text.length() > LONGEST_NUMBER
                    ? Optional.empty()
                    : Optional.of(new BigDecimal(text));
        } catch (NumberFormatException notANumber) {
            return Optional.empty();
        }
    }

    private static JsonNode list(String text) {
        try {
            return text.startsWith("[") ? Json.mapper().readTree(text) : MissingNode.getInstance();
        } catch (JacksonException notAList) {
            return MissingNode.getInstance();
        }
    }

    private enum Operator {
        EQ,
        NE,
        GT,
        GE,
        LT,
        LE;

        static Operator of(String word) {
            try {
                return valueOf(word.toUpperCase(Locale.ROOT));
            } catch (IllegalArgumentException unknown) {
                throw Filter.refusal("unsupported operation \"" + word + "\"");
            }
        }
    }
}
