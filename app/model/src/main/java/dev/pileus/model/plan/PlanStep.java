package dev.pileus.model.plan;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/// One request of a plan.
///
/// @param command the equivalent stock client command, quoted for a POSIX shell
public record PlanStep(Sentence sentence, String command) {

    /// The action of a step as data, from which the desktop builds a localised text.
    public sealed interface Sentence {
        String member();

        record Evacuate(String member, EvacuationMode mode) implements Sentence {}

        record Restore(String member, RestoreMode mode) implements Sentence {}
    }

    /// Returns the method and path of the step's request, such as `POST
    /// /1.0/cluster/members/m3/state`; the member name is URL-encoded.
    public String request() {
        var name = URLEncoder.encode(sentence.member(), StandardCharsets.UTF_8);
        return "POST /1.0/cluster/members/" + name.replace("+", "%20") + "/state";
    }
}
