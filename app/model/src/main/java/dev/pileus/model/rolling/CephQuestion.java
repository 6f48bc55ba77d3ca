package dev.pileus.model.rolling;

import dev.pileus.api.Json;
import dev.pileus.model.rolling.HostRunner.Reply;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Asks a Ceph that Pileus has not set up whether one host's OSDs, monitors and metadata servers
/// may stop. Uses the client of MicroCeph, of the packages or of cephadm on that host.
///
/// @param shell runs a script on the member's host
record CephQuestion(String member, Function<String, Reply> shell) {
    /// The exit codes with which `ok-to-stop` refuses: EAGAIN and EBUSY.
    private static final Set<Integer> REFUSALS = Set.of(11, 16);

    /// The exit code of `timeout`. The client hangs while the monitors have no quorum.
    private static final int TIMED_OUT = 124;

    private static final Pattern ANSWER =
            Pattern.compile(
                    "^pileus-ceph (\\d{1,3}) (\\S+)(.*)^pileus-ceph end",
                    Pattern.MULTILINE | Pattern.DOTALL);

    private record Result(int exitCode, String host, Phrase failure, String output) {}

    /// Returns a gate that passes only if Ceph knows daemons on the host, and can spare them all.
    /// Blocks.
    Gate ask() {
        var nodes = ceph("node ls --format json 2> /dev/null");
        if (nodes.exitCode() != 0) {
            return failed(nodes);
        }
        var questions = questions(nodes);
        if (questions.isEmpty()) {
            return unknown(Phrase.of("status.ceph.noDaemons", nodes.host()));
        }
        var gate = Gate.passed(Gate.Kind.CEPH, Phrase.of("rollingrun.gate.ceph", member));
        for (var question : questions) {
            var answer = ceph(question + " 2>&1 > /dev/null");
            if (REFUSALS.contains(answer.exitCode())) {
                return Gate.open(
                        Gate.Kind.CEPH,
                        Phrase.of("rollingrun.gate.ceph.needs", member, answer.output()));
            }
            if (answer.exitCode() == TIMED_OUT) {
                return failed(answer);
            }
            if (answer.exitCode() != 0) {
                gate = unknown(answer.failure());
            }
        }
        return gate;
    }

    /// Returns one `ok-to-stop` command for each kind of daemon that Ceph lists on the host.
    private static List<String> questions(Result nodes) {
        JsonNode listed;
        try {
            listed = Json.mapper().readTree(nodes.output());
        } catch (JacksonException unreadable) {
            return List.of();
        }
        var questions = new ArrayList<String>();
        for (var kind : List.of("osd", "mon", "mds")) {
            var ids =
                    listed.path(kind).properties().stream()
                            .filter(host ->
                                    shortName(host.getKey())
                                            .equalsIgnoreCase(shortName(nodes.host())))
                            .flatMap(host -> host.getValue().valueStream())
                            .map(id -> Templates.quoted(id.asString()))
                            .toList();
            if (!ids.isEmpty()) {
                questions.add(kind + " ok-to-stop " + String.join(" ", ids));
            }
        }
        return questions;
    }

    private static String shortName(String host) {
        return host.replaceFirst("\\..*", "");
    }

    /// Counts a Ceph that does not answer as a refusal, and any other failure as unknown.
    private static Gate failed(Result result) {
        var gate = unknown(result.failure());
        return result.exitCode() == TIMED_OUT ? Gate.open(Gate.Kind.CEPH, gate.text()) : gate;
    }

    private static Gate unknown(Phrase why) {
        return Gate.unknown(Gate.Kind.CEPH, Phrase.of("rollingrun.gate.ceph.unasked", why));
    }

    private Result ceph(String arguments) {
        var script =
                """
                PATH=$PATH:/snap/bin:/usr/sbin
                if command -v microceph.ceph > /dev/null; then client=microceph.ceph
                elif command -v ceph > /dev/null; then client=ceph
                else client='cephadm shell -- ceph'; fi
                said=$(timeout 40 $client %s); code=$?
                printf '\\npileus-ceph %%s %%s\\n%%s\\npileus-ceph end\\n' "$code" "$(uname -n)" "$said"\
                """
                        .formatted(arguments);
        return switch (shell.apply(script)) {
            case Reply.Fine(var output) -> parse(output);
            case Reply.Trouble(var why) -> new Result(-1, "", why, "");
            case Reply.Unidentified(var why) -> new Result(-1, "", why, "");
        };
    }

    private static Result parse(String output) {
        var answer = ANSWER.matcher(output);
        if (!answer.find()) {
            return new Result(-1, "", Phrase.verbatim(""), "");
        }
        int code = Integer.parseInt(answer.group(1));
        var said = answer.group(3).replaceAll("\\p{Cc}", " ").strip();
        return new Result(
                code, answer.group(2), Phrase.of("rollingrun.host.exit", code, said), said);
    }
}
