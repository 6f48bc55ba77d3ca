package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.RestoreMode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/// One request of a plan.
///
/// @param command the equivalent stock client command, quoted for a POSIX shell
public record PlanStep(Sentence sentence, String command) {

    /// The action of a step as data, from which `MaintenanceRunner` builds the request.
    public sealed interface Sentence {
        String member();

        record Evacuate(String member, EvacuationMode mode) implements Sentence {}

        record Restore(String member, RestoreMode mode) implements Sentence {}

        /// Stops an ephemeral instance, which deletes it. An evacuation would do the same, and then
        /// fail when it tries to migrate the instance.
        record StopEphemeral(String member, InstanceKey instance) implements Sentence {}
    }

    /// Returns the method and path of the step's request, such as `POST
    /// /1.0/cluster/members/m3/state`; the member name is URL-encoded.
    public String request() {
        return sentence instanceof Sentence.StopEphemeral(_, var instance)
                ? "PUT /1.0/instances/" + encoded(instance.name()) + "/state"
                : "POST /1.0/cluster/members/" + encoded(sentence.member()) + "/state";
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
