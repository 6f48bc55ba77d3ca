package dev.pileus.desktop.rolling;

import dev.pileus.desktop.Lifetime;
import dev.pileus.desktop.Tasks;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;

/// What the rolling maintenance needs from the open cluster. FX thread only.
///
/// @param production returns the question to confirm on a production cluster
/// @param lifetime the lifetime of the connection
record RollingContext(
        Shell shell,
        ObservableValue<ClusterImage> image,
        Tasks tasks,
        BooleanSupplier readOnly,
        Supplier<Optional<Phrase>> production,
        Lifetime lifetime) {

    /// Returns whether changes must be refused, which a notice then explains.
    boolean refuseIfReadOnly() {
        boolean refused = readOnly.getAsBoolean();
        if (refused) {
            shell.tell(WindowNotice.of(Tone.CAUTION, Phrase.of("plan.readOnly")));
        }
        return refused;
    }

    /// Returns why this server or this client can have no rolling maintenance; empty if it can.
    Optional<Phrase> hindrance() {
        var now = image.getValue();
        if (now.isRead() && !now.cluster().enabled()) {
            return Optional.of(Phrase.of("rolling.standalone"));
        }
        if (now.isRestricted()) {
            return Optional.of(Phrase.of("plan.obstacle.restricted"));
        }
        return now.members().isEmpty()
                ? Optional.of(Phrase.of("rolling.unread"))
                : Optional.empty();
    }
}
