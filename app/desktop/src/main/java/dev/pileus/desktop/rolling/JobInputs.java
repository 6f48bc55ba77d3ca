package dev.pileus.desktop.rolling;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RollingRequest.Limits;
import dev.pileus.model.rolling.state.RollingRequest.Pace;
import dev.pileus.model.text.NaturalOrder;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The form values of a rolling run: the job (reboot, update or command), the members, the pace and
/// the time limits.
final class JobInputs {
    /// The cluster members at the time the wizard was opened, sorted by name.
    final List<MemberImage> members;

    /// The selected job. Never `COMMAND_IN_PLACE`, which the form represents as `COMMAND` with
    /// [#evacuate] off.
    final ObjectProperty<Job> kind = new SimpleObjectProperty<>(Job.REBOOT);

    final BooleanProperty evacuate = new SimpleBooleanProperty(true);
    final ObjectProperty<Set<String>> ticked;
    final BooleanProperty byDomain = new SimpleBooleanProperty();
    final BooleanProperty ask = new SimpleBooleanProperty();
    final ObjectProperty<EvacuationMode> mode =
            new SimpleObjectProperty<>(EvacuationMode.AUTOMATIC);
    final StringProperty settleSeconds = new SimpleStringProperty();
    final StringProperty rebootMinutes = new SimpleStringProperty();

    /// Creates the form values with their initial member selection and time limits.
    ///
    /// @param chosen the members to tick; empty for all
    /// @param limits the time limits to propose
    JobInputs(ClusterImage image, List<String> chosen, Limits limits) {
        members =
                image.members().stream()
                        .sorted(Comparator.comparing(MemberImage::name, NaturalOrder.IGNORING_CASE))
                        .toList();
        ticked = new SimpleObjectProperty<>(Set.copyOf(chosen.isEmpty() ? names() : chosen));
        settleSeconds.set(String.valueOf(limits.settle().toSeconds()));
        rebootMinutes.set(String.valueOf(Math.max(1, limits.reboot().toMinutes())));
    }

    /// Takes over the job, pace and limits of a wizard that was closed without starting a run.
    void restore(JobInputs draft) {
        kind.set(draft.kind.get());
        evacuate.set(draft.evacuate.get());
        byDomain.set(draft.byDomain.get());
        ask.set(draft.ask.get());
        mode.set(draft.mode.get());
        settleSeconds.set(draft.settleSeconds.get());
        rebootMinutes.set(draft.rebootMinutes.get());
    }

    /// Returns the ticked members; empty if all are ticked.
    List<String> selection() {
        return ticked.get().containsAll(names()) ? List.of() : List.copyOf(ticked.get());
    }

    List<Observable> typed() {
        return List.of(kind, evacuate, ticked, byDomain, ask, mode, settleSeconds, rebootMinutes);
    }

    List<String> names() {
        return members.stream().map(MemberImage::name).toList();
    }

    Job job() {
        return kind.get() == Job.COMMAND && !evacuate.get() ? Job.COMMAND_IN_PLACE : kind.get();
    }

    /// Returns the members that the run covers: the ticked ones, or all members for an update job.
    List<MemberImage> chosen() {
        return members.stream()
                .filter(member -> job().updates() || ticked.get().contains(member.name()))
                .toList();
    }

    /// Returns the run's time limits; empty if the job needs the settle time or reboot timeout and
    /// its field holds no valid number.
    Optional<Limits> limits() {
        var usual = Limits.USUAL;
        var reboot =
                job().reboots()
                        ? number(rebootMinutes).filter(one -> one > 0).map(Duration::ofMinutes)
                        : Optional.of(usual.reboot());
        var settle =
                job().turnSteps().isEmpty()
                        ? Optional.of(usual.settle())
                        : number(settleSeconds).map(Duration::ofSeconds);
        return reboot.flatMap(limit ->
                settle.map(calm ->
                        new Limits(usual.gate(), limit, usual.command(), calm, usual.poll())));
    }

    private static Optional<Long> number(StringProperty field) {
        return Optional.of(field.get().strip())
                .filter(text -> text.matches("\\p{Nd}{1,4}"))
                .map(Long::parseLong);
    }

    RollingRequest request(HostInputs hosts) {
        return new RollingRequest(
                job(),
                chosen().stream().map(MemberImage::name).toList(),
                byDomain.get() ? Pace.BY_FAILURE_DOMAIN : Pace.ONE_AT_A_TIME,
                mode.get(),
                ask.get(),
                hosts.access(),
                hosts.commands(),
                limits().orElse(Limits.USUAL));
    }
}
