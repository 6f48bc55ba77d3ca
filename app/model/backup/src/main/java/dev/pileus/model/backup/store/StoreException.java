package dev.pileus.model.backup.store;

import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;

/// A [BackupStore] cannot be used: it is unreachable, locked or full, or refuses the password. It
/// is unchecked, so that no reader takes it for damaged data, which is an `IOException`.
public final class StoreException extends FailedException {
    private static final long serialVersionUID = 1L;

    public StoreException(Phrase words) {
        super(words);
    }
}
