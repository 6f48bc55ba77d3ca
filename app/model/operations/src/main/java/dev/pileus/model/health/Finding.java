package dev.pileus.model.health;

import dev.pileus.api.Project;
import dev.pileus.model.text.Phrase;

/// One problem that a health check has found. The code and the subject identify it across runs.
///
/// @param subject the same in every language: a name, `PROJECT/NAME` outside of the default
///   project, `POOL@MEMBER`, or [#CLUSTER]
/// @param magnitude grows as the problem gets worse within its severity; comparable only for the
///   same code and subject
/// @param headline one line, without a full stop
/// @param evidence whole sentences
public record Finding(
        CheckCode code,
        Severity severity,
        String subject,
        long magnitude,
        Phrase headline,
        Phrase evidence,
        Remedy remedy) {
    /// The subject of a finding about the cluster or standalone server as a whole.
    public static final String CLUSTER = "cluster";

    /// Returns the headline and the evidence as sentences.
    public Phrase message() {
        return Phrase.of("health.message", headline, evidence);
    }

    public static String subject(String project, String name) {
        return project.isEmpty() || project.equals(Project.DEFAULT) ? name : project + "/" + name;
    }
}
