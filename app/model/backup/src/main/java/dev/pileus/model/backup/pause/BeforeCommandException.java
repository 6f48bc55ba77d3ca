package dev.pileus.model.backup.pause;

import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;

/// The command that prepares an instance for an [Interruption] has failed.
public final class BeforeCommandException extends FailedException {
    private static final long serialVersionUID = 1L;

    BeforeCommandException(InstanceKey key, Phrase reason) {
        super(Phrase.of("pause.before.failed", key.title(), reason));
    }
}
