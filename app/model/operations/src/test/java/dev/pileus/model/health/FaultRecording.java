package dev.pileus.model.health;

import dev.pileus.api.Json;
import dev.pileus.model.health.AnswerSocket.Answer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// What a real Incus 7 answered to the health checks during one [HealthFault].
///
/// Its file holds the time, and then a line `TARGET STATUS AHEAD BODY` for each answer that differs
/// from that of the healthy cluster.
record FaultRecording(Instant takenAt, Map<String, Answer> answers) {
    private static final Path FOLDER = Path.of("src/test/resources/health");
    private static final Answer NOT_RECORDED =
            new Answer(
                    404, 0, "{\"type\":\"error\",\"error_code\":404,\"error\":\"not recorded\"}");

    /// Fields that describe the recording machine, or are long, and that no check reads.
    private static final List<String> OMITTED =
            List.of(
                    "server_pid",
                    "kernel_version",
                    "kernel_features",
                    "lxc_features",
                    "cores",
                    "cache",
                    "nodes",
                    "address_sizes",
                    "volatile.idmap.next",
                    "volatile.idmap.current",
                    "volatile.last_state.idmap",
                    "volatile.cloud-init.instance-id",
                    "volatile.uuid",
                    "volatile.uuid.generation");

    private static final Pattern KERNEL_WARNING = Pattern.compile("CGroup|AppArmor|vhost_vsock");

    static FaultRecording of(HealthFault fault) {
        try {
            var lines = Files.readAllLines(file(fault));
            var answers = new TreeMap<>(base(fault));
            lines.stream()
                    .skip(1)
                    .map(line -> line.split(" ", 4))
                    .forEach(words ->
                            answers.put(
                                    words[0],
                                    new Answer(
                                            Integer.parseInt(words[1]),
                                            Long.parseLong(words[2]),
                                            words[3])));
            return new FaultRecording(Instant.parse(lines.getFirst()), answers);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    HealthReport replay() throws IOException, InterruptedException {
        return replay(takenAt);
    }

    HealthReport replay(Instant now) throws IOException, InterruptedException {
        var extensions = Files.readString(FOLDER.resolve("api-extensions.json"));
        return AnswerSocket.assess(
                target -> {
                    var answer = answers.getOrDefault(target, NOT_RECORDED);
                    return new Answer(
                            answer.status(),
                            answer.ahead(),
                            answer.body().replace("\"$EXTENSIONS\"", extensions));
                },
                InstantSource.fixed(now));
    }

    /// Returns the `metadata` of one answer.
    JsonNode metadata(String target) {
        return Json.mapper()
                .readTree(answers.getOrDefault(target, NOT_RECORDED).body())
                .get("metadata");
    }

    /// Writes the file, without secrets and with `/srv` in place of the cluster's directory.
    void save(HealthFault fault, Path root) throws IOException {
        if (fault == HealthFault.NONE) {
            Files.writeString(
                    FOLDER.resolve("api-extensions.json"),
                    metadata("/1.0").get("api_extensions") + "\n");
        }
        var base = base(fault);
        var lines = new ArrayList<>(List.of(takenAt.toString()));
        new TreeMap<>(answers)
                .forEach((target, answer) -> {
                    var body = trimmed(target, answer.body().replace(root.toString(), "/srv"));
                    if (!new Answer(answer.status(), answer.ahead(), body)
                            .equals(base.get(target))) {
                        lines.add(
                                target + " " + answer.status() + " " + answer.ahead() + " " + body);
                    }
                });
        Files.write(file(fault), lines);
    }

    private static String trimmed(String target, String body) {
        var json = Json.mapper().readTree(body);
        if (target.startsWith("/1.0/resources")
                && json.path("metadata") instanceof ObjectNode all) {
            all.retain("cpu", "memory", "load");
        }
        if (target.startsWith("/1.0?target=")) {
            owners(json, "certificate")
                    .forEach(
                            one -> one.remove(List.of("certificate", "storage_supported_drivers")));
        }
        if (target.startsWith("/1.0/warnings") && json.path("metadata") instanceof ArrayNode all) {
            all.removeIf(one -> KERNEL_WARNING.matcher(one.toString()).find());
        }
        OMITTED.forEach(field -> owners(json, field).forEach(one -> one.remove(field)));
        owners(json, "secret").forEach(one -> one.put("secret", "s3cret"));
        owners(json, "api_extensions").forEach(one -> one.put("api_extensions", "$EXTENSIONS"));
        return json.toString();
    }

    private static Stream<ObjectNode> owners(JsonNode json, String field) {
        return json.findParents(field).stream().map(ObjectNode.class::cast);
    }

    private static Map<String, Answer> base(HealthFault fault) {
        return fault == HealthFault.NONE ? Map.of() : of(HealthFault.NONE).answers();
    }

    private static Path file(HealthFault fault) {
        return FOLDER.resolve(fault.name().toLowerCase(Locale.ROOT).replace('_', '-') + ".txt");
    }
}
