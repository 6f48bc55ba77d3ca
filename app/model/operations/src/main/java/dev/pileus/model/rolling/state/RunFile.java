package dev.pileus.model.rolling.state;

import dev.pileus.model.files.JsonFormat;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The JSON format of a saved run: `{"version": 2, "run": …}`, with the components of [RunState].
/// Texts are stored in every language, since a phrase may be a function. Version 1 lacks `noout`.
public final class RunFile {
    private static final int VERSION = 2;

    /// Matches the key of a health error that releases up to 0.6.0 stored under the code of an
    /// older check, as `error OLDER CODE:SUBJECT`.
    private static final Pattern NESTED_ERROR =
            Pattern.compile(
                    "^error (?:CEPH_HEALTH|BACKUP_PINS|AUTOSTART_FAILED|WOULD_STOP) (CEPH_HOSTS|OVN_DATABASES"
                            + "|OVN_GATEWAYS|OTHER_SERVICES|BACKUPS|LEFT_PAUSED|APART):");

    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                    .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                    .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .addModule(
                            new SimpleModule()
                                    .addSerializer(Phrase.class, new PhraseWriter())
                                    .addDeserializer(Phrase.class, new PhraseReader()))
                    .build();

    public static final JsonFormat<RunState> FORMAT =
            JsonFormat.versioned(VERSION, RunFile::read, RunFile::write);

    private RunFile() {}

    private static String write(RunState state) {
        var document = JSON.createObjectNode().put("version", VERSION).putPOJO("run", state);
        return JSON.writeValueAsString(document) + "\n";
    }

    private static RunState read(JsonNode document) {
        JsonFormat.requireIntact(document.path("run").isObject());
        var run = (ObjectNode) document.path("run");
        if (document.path("version").asInt() == 1) {
            run.putArray("noout");
        }
        renameHealthErrors(run.path("baseline").path("accepted"));
        renameHealthErrors(run.path("hold").path("accepts"));
        var state = JSON.treeToValue(run, RunState.class);
        JsonFormat.requireIntact(isConsistent(state));
        return state;
    }

    private static void renameHealthErrors(JsonNode keys) {
        if (keys instanceof ArrayNode array) {
            for (int index = 0; index < array.size(); index++) {
                if (array.get(index).isString()) {
                    var key = array.get(index).asString();
                    array.set(index, NESTED_ERROR.matcher(key).replaceFirst("error $1 "));
                }
            }
        }
    }

    private static boolean isConsistent(RunState run) {
        var job = run.request().job();
        return run.id().matches("[0-9a-f-]+")
                && run.hold().isPresent() == (run.status() == RunState.Status.PAUSED)
                && run.hold().stream().noneMatch(hold -> hold.remarks().isEmpty())
                && Set.copyOf(Names.ofMembers(run.members()))
                        .equals(Set.copyOf(run.request().members()))
                && run.inTurn().size() == run.turn().size()
                && run.members().stream()
                        .map(member -> member.steps().keySet())
                        .allMatch(steps ->
                                steps.containsAll(run.request().turnSteps())
                                        && steps.contains(Step.UPDATE) == job.updates());
    }

    private static final class PhraseWriter extends ValueSerializer<Phrase> {
        private final List<Messages> languages =
                Stream.of(Language.values())
                        .map(one -> new Messages(one, Clock.system(ZoneId.systemDefault())))
                        .toList();

        @Override
        public void serialize(Phrase phrase, JsonGenerator json, SerializationContext context) {
            if (phrase instanceof Phrase.Verbatim(var text)) {
                json.writeString(text);
                return;
            }
            json.writeStartObject();
            languages.forEach(
                    one -> json.writeStringProperty(one.language().code(), phrase.in(one)));
            json.writeEndObject();
        }
    }

    private static final class PhraseReader extends ValueDeserializer<Phrase> {
        @Override
        public Phrase deserialize(JsonParser parser, DeserializationContext context) {
            var node = context.readTree(parser);
            return node.isObject()
                    ? new Phrase.Told(
                            messages -> node.path(messages.language().code()).asString(""))
                    : Phrase.verbatim(node.asString(""));
        }
    }
}
