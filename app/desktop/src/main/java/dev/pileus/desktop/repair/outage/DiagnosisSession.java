package dev.pileus.desktop.repair.outage;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.repair.causes.OutageCauses;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.wayout.WayOut;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs one diagnosis at a time in the background, and holds the latest. FX thread only.
final class DiagnosisSession {
    private static final Logger LOG = LoggerFactory.getLogger(DiagnosisSession.class);

    private final Source source;
    private final Tasks tasks;
    private final Lifetime lifetime;
    private final ObjectProperty<State> state = new SimpleObjectProperty<>(State.NONE);
    private Lifetime attempt = new Lifetime();
    private String wanted = "";

    /// Works as [DiagnosisService#diagnose].
    interface Source {
        ClusterDiagnosis diagnose(Predicate<String> wanted, Consumer<ClusterDiagnosis> progress)
                throws InterruptedException;
    }

    /// The latest diagnosis or why there is none, and whether another is under way.
    record State(Optional<ClusterDiagnosis> diagnosis, Optional<Phrase> failure, boolean asking) {
        static final State NONE = new State(Optional.empty(), Optional.empty(), false);

        Remark summary() {
            return failure.map(
                            reason -> new Remark(Tone.DANGER, Phrase.of("outage.failed"), reason))
                    .or(() -> diagnosis.map(ClusterDiagnosis::summary))
                    .orElse(Remark.neutral("diagnosis.summary.asking"));
        }

        List<WayOut> ways() {
            return diagnosis.map(WayOut::of).orElse(List.of());
        }

        Optional<WayOut> recommended() {
            return ways().stream().filter(WayOut::recommended).findFirst();
        }

        /// Returns whether the repair of the database can help. It waits for the result, so that it
        /// is not listed before the harmless ways.
        boolean offersRepair() {
            return hasResult() && diagnosis.map(State::mayNeedRepair).orElse(true);
        }

        private static boolean mayNeedRepair(ClusterDiagnosis known) {
            if (known.evidence().shutdown().isPresent() && known.faulty().isEmpty()) {
                return false;
            }
            return !known.evidence().roster().hasLeader()
                    || known.members().stream()
                            .anyMatch(member -> member.has(OutageCauses.ADDRESS_GONE));
        }

        boolean hasResult() {
            return failure.isPresent() || diagnosis.filter(ClusterDiagnosis::complete).isPresent();
        }
    }

    DiagnosisSession(Source source, Tasks tasks, Lifetime lifetime) {
        this.source = source;
        this.tasks = tasks;
        this.lifetime = lifetime;
    }

    ObservableValue<State> state() {
        return state;
    }

    /// Asks again, and from now on reads this member's host in any case.
    void askAbout(String member) {
        wanted = member;
        ask();
    }

    /// Starts a diagnosis in place of a running one. An earlier result stays until the new one is
    /// complete, so that the window does not flicker.
    void ask() {
        attempt.close();
        var own = lifetime.child();
        attempt = own;
        Predicate<String> read = wanted::equals;
        state.set(new State(state.get().diagnosis(), state.get().failure(), true));
        tasks.start(
                "diagnose the cluster",
                own,
                () ->
                        source.diagnose(
                                read, partial -> FxThread.later(() -> progress(partial, own))),
                result -> state.set(new State(Optional.of(result), Optional.empty(), false)),
                this::failed);
    }

    /// Cancels the diagnosis, and forgets its result.
    void clear() {
        attempt.close();
        state.set(State.NONE);
    }

    private void progress(ClusterDiagnosis partial, Lifetime own) {
        if (!own.hasEnded() && !state.get().hasResult()) {
            state.set(new State(Optional.of(partial), Optional.empty(), true));
        }
    }

    private void failed(Throwable failure) {
        if (state.get().failure().isEmpty()) {
            LOG.warn("The diagnosis has failed", failure);
        }
        state.set(new State(Optional.empty(), Optional.of(ErrorTexts.of(failure)), false));
    }
}
