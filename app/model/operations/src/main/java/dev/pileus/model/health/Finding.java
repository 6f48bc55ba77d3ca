package dev.pileus.model.health;

import dev.pileus.api.Project;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// One problem that a health check has found. The code and the subject identify it across runs.
///
/// @param subject the same in every language: a name, `PROJECT/NAME` outside of the default
///   project, `POOL@MEMBER`, or [#CLUSTER]
/// @param magnitude grows as the problem gets worse within its severity; comparable only for the
///   same code and subject
/// @param headline one line, without a full stop
/// @param evidence whole sentences
/// @param places where the window shows it, besides Health; empty if it concerns the whole cluster
public record Finding(
        CheckCode code,
        Severity severity,
        String subject,
        long magnitude,
        Phrase headline,
        Phrase evidence,
        Remedy remedy,
        List<Place> places) {
    /// The subject of a finding about the cluster or standalone server as a whole.
    public static final String CLUSTER = "cluster";

    public Finding {
        places = List.copyOf(places);
    }

    /// A member, instance, pool or network that a finding concerns.
    ///
    /// @param brief a few words that stand beside its name, such as "cannot start"
    public record Place(Entity entity, Phrase brief) {}

    /// Returns the headline and the evidence as sentences.
    public Phrase message() {
        return Phrase.of("health.message", headline, evidence);
    }

    public static String subject(String project, String name) {
        return project.isEmpty() || project.equals(Project.DEFAULT) ? name : project + "/" + name;
    }
}
