package dev.pileus.desktop.rolling;

import dev.pileus.model.plan.EvacuationMode;
import dev.pileus.model.rolling.RollingRequest;
import dev.pileus.model.rolling.RollingRequest.Job;
import dev.pileus.model.rolling.RollingRequest.Limits;
import dev.pileus.model.rolling.RollingRequest.Pace;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.MemberImage;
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

/// The form values that say what is done to which members, and at what pace.
final class JobInputs {
    /// The members when the wizard was opened, by name.
    final List<MemberImage> members;

    /// Any but `COMMAND_IN_PLACE`, which is `COMMAND` without [#evacuate].
    final ObjectProperty<Job> kind = new SimpleObjectProperty<>(Job.REBOOT);

    final BooleanProperty evacuate = new SimpleBooleanProperty(true);
    final ObjectProperty<Set<String>> ticked;
    final BooleanProperty byDomain = new SimpleBooleanProperty();
    final BooleanProperty ask = new SimpleBooleanProperty();
    final ObjectProperty<EvacuationMode> mode =
            new SimpleObjectProperty<>(EvacuationMode.AUTOMATIC);
    final StringProperty settleSeconds = new SimpleStringProperty();
    final StringProperty rebootMinutes = new SimpleStringProperty();

    /// @param chosen the members to tick; empty for all
    /// @param limits the proposed ones
    JobInputs(ClusterImage image, List<String> chosen, Limits limits) {
        members =
                image.members().stream()
                        .sorted(Comparator.comparing(MemberImage::name, NaturalOrder.IGNORING_CASE))
                        .toList();
        ticked = new SimpleObjectProperty<>(Set.copyOf(chosen.isEmpty() ? names() : chosen));
        settleSeconds.set(String.valueOf(limits.settle().toSeconds()));
        rebootMinutes.set(String.valueOf(Math.max(1, limits.reboot().toMinutes())));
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

    /// Returns the members of the run; an update needs all.
    List<MemberImage> chosen() {
        return members.stream()
                .filter(member -> job().updates() || ticked.get().contains(member.name()))
                .toList();
    }

    /// Returns the limits; empty if a number that the job needs is not one.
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
