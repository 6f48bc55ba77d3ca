package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;

/// A move that an evacuation makes itself before the server's operation, since servers ignore the
/// rules that keep replicas apart.
///
/// @param service the title of the instance's rule
/// @param awaited whether the instance must be ready before the evacuation goes on, since another
///   replica still runs on the member
public record ReplicaMove(InstanceKey instance, String target, String service, boolean awaited) {

    public Remark remark() {
        var name = awaited ? "awaited" : "moved";
        var subject = Phrase.firstOf(List.of(instance.title()), 1, ", ");
        return new Remark(
                Tone.NEUTRAL,
                Phrase.of(
                        "replicas." + name,
                        subject,
                        Phrase.firstOf(List.of(target), 1, ", "),
                        service),
                Phrase.of("replicas.detail." + name, service));
    }
}
