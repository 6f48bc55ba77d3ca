package dev.pileus.model.health;

import dev.pileus.model.text.Phrase;

/// One problem that any health check has found. The components are those of [Finding].
public record CheckFinding(
        CheckId code,
        Severity severity,
        String subject,
        long magnitude,
        Phrase headline,
        Phrase evidence,
        Remedy remedy) {
    public static CheckFinding of(Finding one) {
        return new CheckFinding(
                CheckId.of(one.code()),
                one.severity(),
                one.subject(),
                one.magnitude(),
                one.headline(),
                one.evidence(),
                one.remedy());
    }

    /// Returns the headline and the evidence as sentences.
    public Phrase message() {
        return released().message();
    }

    /// Returns the released view. A check without a [CheckCode] of its own gets the subject
    /// `CODE:SUBJECT`, so that code and subject still identify the finding.
    public Finding released() {
        return new Finding(
                code.released(),
                severity,
                code.is(code.released()) ? subject : code + ":" + subject,
                magnitude,
                headline,
                evidence,
                remedy);
    }
}
