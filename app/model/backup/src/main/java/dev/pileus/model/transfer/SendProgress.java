package dev.pileus.model.transfer;

import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.model.transfer.TransferOptions.Mode;
import java.util.List;

/// Reports the mode in use and the amount sent. Servers do not know the total of a migration.
record SendProgress(Progress progress, Object row) {
    void begin(Mode mode) {
        progress.tell(row, new PlanSheet.State(mode.title(), Tone.OK));
    }

    void sent(Mode mode, Phrase amount) {
        progress.tell(new Phrase.Joined(" · ", List.of(mode.title(), amount)), -1);
    }
}
