package dev.pileus.model.repair.causes;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A cause that applies to a member.
///
/// @param evidence the weightiest first
/// @param next what the administrator should do
/// @param command does that in a root shell on the host that `next` names; may be empty
public record OutageFinding(
        String code, Tone tone, List<Phrase> evidence, Phrase next, String command) {
    public OutageFinding {
        evidence = List.copyOf(evidence);
    }

    /// Returns a few words without a full stop, such as "Its disk is full".
    public Phrase headline() {
        return Phrase.of("diagnosis.cause." + code);
    }

    public boolean is(OutageCause cause) {
        return code.equals(cause.code());
    }

    OutageFinding and(Optional<Phrase> more) {
        return new OutageFinding(
                code,
                tone,
                Stream.concat(evidence.stream(), more.stream()).toList(),
                next,
                command);
    }

    OutageFinding withTone(Tone other) {
        return new OutageFinding(code, other, evidence, next, command);
    }

    OutageFinding withNext(Phrase other) {
        return new OutageFinding(code, tone, evidence, other, command);
    }

    OutageFinding withCommand(String other) {
        return new OutageFinding(code, tone, evidence, next, other);
    }
}
