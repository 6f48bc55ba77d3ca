package dev.pileus.api;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.JsonNode;

/// A JSON parser that limits the number of values, since a tiny one takes many times its size in
/// memory. Beyond a limit, it throws a [LimitException].
public final class LimitedParser extends JsonParserDelegate {
    /// The limit for one array or object.
    private static final int MOST_ELEMENTS = 500_000;

    /// The limit for the whole document. An instance has about 100 values.
    private static final int MOST_VALUES = 10_000_000;

    private int values;

    public LimitedParser(JsonParser source) {
        super(source);
    }

    /// Reads a document as a tree; fails if it is empty.
    public static JsonNode tree(byte[] json) {
        try (var parser = new LimitedParser(Json.mapper().createParser(json))) {
            return Json.mapper().readValue(parser, JsonNode.class);
        }
    }

    @Override
    public @Nullable JsonToken nextToken() {
        var token = super.nextToken();
        if (token != null && (token.isStructStart() || token.isScalarValue())) {
            var container =
                    token.isStructStart() ? streamReadContext().getParent() : streamReadContext();
            requireWithin(container.getEntryCount(), MOST_ELEMENTS);
            requireWithin(++values, MOST_VALUES);
        }
        return token;
    }

    /// Counts the elements of string lists too, which Jackson reads through this method.
    @Override
    public @Nullable String nextStringValue() {
        return nextToken() == JsonToken.VALUE_STRING ? getString() : null;
    }

    private static void requireWithin(int count, int limit) {
        if (count > limit) {
            throw new LimitException(limit);
        }
    }

    /// Thrown when a document has too many elements.
    public static final class LimitException extends StreamConstraintsException {
        private static final long serialVersionUID = 1L;

        private final int limit;

        private LimitException(int limit) {
            super("larger than " + limit + " elements");
            this.limit = limit;
        }

        public int limit() {
            return limit;
        }
    }
}
