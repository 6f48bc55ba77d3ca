package dev.pileus.cloud.ceph;

import dev.pileus.api.Json;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.os.Programs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Runs the `ceph` command as `client.admin`.
final class CephCli {
    static final String CONF = "/etc/ceph/ceph.conf";

    /// The timeout of `ceph` queries that a user waits for.
    static final Duration PROMPT = Duration.ofSeconds(28);

    /// The timeout of `ceph` commands that make changes, which wait for an election whenever a
    /// monitor comes or goes.
    static final Duration PATIENT = Duration.ofMinutes(2);

    /// Matches the values `nan` and `inf`, which Ceph prints for a division by zero although JSON
    /// has no such numbers.
    private static final Pattern NO_NUMBER = Pattern.compile("(?<=\":)\\s*-?(nan|inf)(?=\\s*[,}])");

    private final Programs programs;
    private final Duration limit;

    CephCli(Programs programs, Duration limit) {
        this.programs = programs;
        this.limit = limit;
    }

    /// Runs a command that has to succeed, and returns its output.
    String run(String... words) {
        return attempt(List.of(words)).orThrow();
    }

    /// Runs a command that has to succeed, with a list of arguments.
    String run(String command, Collection<?> arguments) {
        return attempt(command, arguments).orThrow();
    }

    /// Runs a command with a list of arguments, whatever its exit status. Asks for plain text,
    /// since `safe-to-destroy` ends with status 0 for any answer in JSON.
    ///
    /// @param command its words, separated by spaces
    Programs.Result attempt(String command, Collection<?> arguments) {
        return attempt(
                Stream.concat(
                                Stream.of(command.split(" ")),
                                arguments.stream().map(String::valueOf))
                        .toList());
    }

    /// Runs a command, whatever its exit status.
    ///
    /// @throws CloudException if Ceph does not answer in time
    Programs.Result attempt(List<String> words) {
        var command = new ArrayList<>(List.of("ceph", "--conf", CONF));
        command.addAll(words);
        try {
            return programs.run(command, "", limit);
        } catch (CloudException e) {
            if (e.kind() == CloudException.Kind.TIMED_OUT) {
                throw new CloudException(
                        Notice.error("ceph.silent", String.join(" ", words), limit.toSeconds()), e);
            }
            throw e;
        }
    }

    /// Runs a query and parses its answer.
    ///
    /// @param query its words, separated by spaces
    <T> T read(String query, Function<JsonNode, T> parser) {
        return parse(query, run(query, List.of("--format", "json")), parser);
    }

    /// Parses the JSON output of a `ceph` query. A missing field is a failure, so that it is never
    /// mistaken for an empty result.
    static <T> T parse(String query, String json, Function<JsonNode, T> parser) {
        try {
            return parser.apply(Json.mapper().readTree(NO_NUMBER.matcher(json).replaceAll("0")));
        } catch (JacksonException | IllegalArgumentException e) {
            throw new CloudException(Notice.error("ceph.unreadable", query), e);
        }
    }

    /// Returns the elements of a required JSON array field; throws if the field is missing.
    static Stream<JsonNode> each(JsonNode parent, String field) {
        return parent.required(field).valueStream();
    }
}
