package dev.pileus.client;

import dev.pileus.api.Json;
import dev.pileus.api.LimitedParser;
import dev.pileus.api.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import okio.Buffer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/// A `sync` or `async` response, whose metadata is deserialized on demand to the caller's type.
///
/// @param json the whole envelope, well-formed; it is not consumed
/// @param etag empty when the server sent none
record Answer(Endpoint endpoint, ApiRequest request, boolean isAsync, Buffer json, String etag) {
    private static final ObjectReader READER =
            Json.mapper().reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    <T> T as(Class<T> shape) {
        return metadata(parser -> {
            if (!parser.hasToken(JsonToken.START_OBJECT)) {
                throw unreadable("an object was expected", null);
            }
            return READER.forType(shape).<T>readValue(parser);
        });
    }

    <T> Versioned<T> versioned(Class<T> shape) {
        return new Versioned<>(as(shape), etag);
    }

    <T> List<T> listOf(Class<T> shape) {
        return metadata(parser -> ListReader.of(shape).read(parser));
    }

    /// Deserializes the response's metadata as one list: the elements of an array, or those of all
    /// arrays in an object, since operations come as a map of lists.
    <T> List<T> flattened(Class<T> shape) {
        return metadata(parser -> {
            if (!parser.hasToken(JsonToken.START_OBJECT)) {
                return ListReader.of(shape).read(parser);
            }
            var all = new ArrayList<T>();
            while (parser.nextName() != null) {
                if (parser.nextToken() == JsonToken.START_ARRAY) {
                    all.addAll(ListReader.of(shape).read(parser));
                } else {
                    parser.skipChildren();
                }
            }
            return List.copyOf(all);
        });
    }

    /// Returns the background operation of an `async` response, or completion for a `sync` one.
    Accepted accepted() {
        return isAsync ? new Accepted.Running(as(Operation.class)) : new Accepted.Done();
    }

    /// Creates the exception for a request that was accepted but failed later.
    ClientException failed(Failure failure) {
        return new ClientException(failure, endpoint, request.toString(), null);
    }

    /// Deserializes the response's `metadata` field directly from the bytes, since a JSON tree of
    /// 20,000 instances would be many times their size.
    ///
    /// @param reader gets the parser at the metadata, or at the envelope's end if there is none
    private <T> T metadata(Function<JsonParser, T> reader) {
        try (var parser = new LimitedParser(READER.createParser(json.copy().inputStream()))) {
            parser.nextToken();
            for (var name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                if (name.equals("metadata")) {
                    break;
                }
                parser.skipChildren();
            }
            return reader.apply(parser);
        } catch (JacksonException e) {
            throw new ClientException(Faults.ofJson(e), endpoint, request.toString(), e);
        }
    }

    private ClientException unreadable(String detail, @Nullable Throwable cause) {
        return new ClientException(
                new Failure.Unreadable(detail), endpoint, request.toString(), cause);
    }
}
