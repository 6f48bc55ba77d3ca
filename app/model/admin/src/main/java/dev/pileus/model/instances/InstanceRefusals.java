package dev.pileus.model.instances;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.forecast.start.StartForecast;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.text.Remark;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Finds the reason why work on instances is certain to fail. Reads the same facts as Health, but
/// not its findings, so a mute has no effect here.
public record InstanceRefusals(ClusterImage image) {
    Optional<Remark> ofPower(InstanceRequest.ChangePower change) {
        var instances = image.instancesOf(change.subject());
        return switch (change.power()) {
            case START -> ifAll(instances, instance -> ofStarts(List.of(instance)));
            case RESTART -> ofStarts(instances).or(() -> ofRepeatedRestart(change, instances));
            case STOP, FREEZE, UNFREEZE -> Optional.empty();
        };
    }

    /// Refuses work on the root disks of a subject's instances if the pools of all are lost.
    public Optional<Remark> ofDisks(Subject subject) {
        return ifAll(
                image.instancesOf(subject),
                instance -> ofDisk(instance.location(), instance.expandedDevices()));
    }

    Optional<Remark> ofDisk(String member, Map<String, Map<String, String>> devices) {
        return new Availability.Lookup(image)
                .lostRootPool(member, devices)
                .map(pool -> Remark.danger("plan.obstacle.pool", pool, member));
    }

    /// Lets a batch run that interrupts nothing, as long as one of its steps can work.
    private static Optional<Remark> ifAll(
            List<Instance> instances, Function<Instance, Optional<Remark>> refusal) {
        return instances.stream().map(refusal).allMatch(Optional::isPresent)
                ? instances.stream().findFirst().flatMap(refusal)
                : Optional.empty();
    }

    private Optional<Remark> ofStarts(List<Instance> instances) {
        for (var instance : instances) {
            var evacuated =
                    image.member(instance.location())
                            .filter(member -> member.condition() == MemberStatus.EVACUATED);
            if (evacuated.isPresent()) {
                return Optional.of(
                        Remark.danger("plan.obstacle.startsNothing", instance.location()));
            }
        }
        return StartForecast.refusedStarts(image, instances).stream()
                .filter(StartRisk::isRefusal)
                .map(StartRisk::remark)
                .findFirst();
    }

    /// Refuses a restart whose instances have all come back since it was requested. Its plan would
    /// restart them all again.
    private static Optional<Remark> ofRepeatedRestart(
            InstanceRequest.ChangePower change, List<Instance> instances) {
        boolean restarted =
                change.lastStart().isAfter(Instant.EPOCH)
                        && !instances.isEmpty()
                        && instances.stream()
                                .allMatch(instance ->
                                        instance.isRunning()
                                                && instance.lastUsedAt()
                                                        .isAfter(change.lastStart()));
        return restarted
                ? Optional.of(
                        Remark.danger(
                                "plan.obstacle.restarted",
                                change.instances().getFirst().title(),
                                change.instances().size()))
                : Optional.empty();
    }
}
