package dev.pileus.desktop.rolling;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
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

    /// Returns whether the connection is read-only, and if so shows a notice that changes are
    /// refused.
    boolean refuseIfReadOnly() {
        boolean refused = readOnly.getAsBoolean();
        if (refused) {
            shell.tell(Tone.CAUTION, Phrase.of("plan.readOnly"));
        }
        return refused;
    }

    /// Returns why rolling maintenance is unavailable (standalone server, restricted client or
    /// members not read yet); empty if it is available.
    Optional<Phrase> hindrance() {
        var now = image.getValue();
        if (now.isRead() && !now.cluster().enabled()) {
            return Optional.of(Phrase.of("rolling.standalone"));
        }
        if (now.isRestricted()) {
            return Right.ADMINISTER.refusal(new Entity.Console(), now).map(Remark::headline);
        }
        return now.members().isEmpty()
                ? Optional.of(Phrase.of("rolling.unread"))
                : Optional.empty();
    }
}
