package dev.pileus.cloud.wire;

import dev.pileus.api.Json;
import dev.pileus.cloud.Notice;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;

/// The JSON form of calls and their values. Types come from the interfaces, never from the peer.
final class WireJson {
    static final JsonMapper MAPPER =
            Json.mapper().rebuild().addMixIn(Notice.class, NoticeForm.class).build();

    private WireJson() {}

    static JsonNode encode(@Nullable Object value) {
        return value == null ? MAPPER.nullNode() : MAPPER.valueToTree(value);
    }

    static Object decode(JsonNode value, Type type) {
        return MAPPER.treeToValue(value, MAPPER.constructType(type));
    }

    /// The message that starts a remote call, or cancels the call with that id.
    ///
    /// @param method as in [HostMethod#signature]
    record Request(long id, String method, List<JsonNode> arguments, boolean cancel) {}

    /// The message that returns the result or failure of a remote call.
    ///
    /// @param connectionLost whether the call failed because the server lost its own connection,
    ///   such as to its daemon or to another member
    /// @param last whether the server stops serving after this reply
    record Reply(
            long id,
            JsonNode result,
            Optional<Notice> failure,
            boolean connectionLost,
            boolean last) {}

    /// The Jackson mix-in that sets how the arguments of a [Notice] are serialized.
    interface NoticeForm {
        @JsonSerialize(contentUsing = ArgumentWriter.class)
        List<Object> arguments();
    }

    /// Serializes a notice's arguments: numbers as numbers, anything else as the text that the
    /// message would show.
    static final class ArgumentWriter extends ValueSerializer<Object> {
        @Override
        public void serialize(Object argument, JsonGenerator out, SerializationContext context) {
            context.writeValue(out, argument instanceof Number ? argument : argument.toString());
        }
    }
}
