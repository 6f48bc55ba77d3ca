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
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/// The JSON form of calls and their values. Types come from the interfaces, never from the peer.
final class WireJson {
    static final JsonMapper MAPPER =
            Json.mapper()
                    .rebuild()
                    .addModule(new SimpleModule().addSerializer(Notice.class, new NoticeWriter()))
                    .build();

    private WireJson() {}

    static JsonNode encode(@Nullable Object value) {
        return value == null ? MAPPER.nullNode() : MAPPER.valueToTree(value);
    }

    static Object decode(JsonNode value, Type type) {
        return MAPPER.treeToValue(value, MAPPER.constructType(type));
    }

    /// Starts a call, or cancels the one with that id.
    ///
    /// @param method as in [HostMethod#signature]
    record Request(long id, String method, List<JsonNode> arguments, boolean cancel) {}

    /// Ends a call.
    ///
    /// @param connectionLost whether the failure is that of a connection beyond the server
    /// @param last whether the server ends with this reply
    record Reply(
            long id,
            JsonNode result,
            Optional<Notice> failure,
            boolean connectionLost,
            boolean last) {}

    /// Writes arguments other than numbers as the text that a message would show for them.
    private static final class NoticeWriter extends ValueSerializer<Notice> {
        @Override
        public void serialize(Notice notice, JsonGenerator out, SerializationContext context) {
            out.writeStartObject();
            out.writeStringProperty("level", notice.level().name());
            out.writeStringProperty("key", notice.key());
            out.writeArrayPropertyStart("arguments");
            for (var argument : notice.arguments()) {
                context.writeValue(
                        out, argument instanceof Number ? argument : argument.toString());
            }
            out.writeEndArray();
            out.writeEndObject();
        }
    }
}
