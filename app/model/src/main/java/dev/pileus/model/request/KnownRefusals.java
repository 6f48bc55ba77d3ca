package dev.pileus.model.request;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.forecast.Caution;
import dev.pileus.model.forecast.maintenance.Forecaster;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.start.StartForecast;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.forecast.status.CautionTexts;
import dev.pileus.model.instances.PowerChange.Power;
import dev.pileus.model.members.MemberMaintenance;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the steps of a released request that a fault which Health reports is certain to fail.
/// Reads the same facts as Health, but not its findings, so a mute has no effect here.
record KnownRefusals(ClusterImage image) {
    Stream<Remark> of(ChangeRequest request, PlannedChange draft) {
        var forecaster = Forecaster.INSTANCE;
        return switch (request) {
            case MemberRequest _ when draft instanceof MemberMaintenance typed ->
                    of(typed.forecast());
            case MemberRequest.Evacuate(var member, var mode) ->
                    of(forecaster.evacuation(image, member, mode, ""));
            case MemberRequest.Restore(var member, var mode, _) ->
                    of(forecaster.restore(image, member, mode, ""));
            case InstanceRequest.ChangePower change when change.power() == Power.RESTART ->
                    ofStarts(instances(request));
            case InstanceRequest.ChangePower change when change.power() == Power.START ->
                    ifAll(request, instance -> ofStarts(List.of(instance)));
            case InstanceRequest.Revert _, InstanceRequest.Snapshot _, ArchiveRequest.Export _ ->
                    ifAll(request, this::ofDisk);
            case InstanceRequest.Create(_, var wanted, var target, _) ->
                    ofDisk(target, wanted.devices());
            default -> Stream.empty();
        };
    }

    private Stream<Remark> of(MaintenanceForecast<?> forecast) {
        var refusals = new ArrayList<>(among(forecast.failuresWithReturn(image)).toList());
        for (var caution : forecast.plan().cautions()) {
            var remark = CautionTexts.remark(forecast.plan().member(), caution);
            // A missing target is a danger only on the servers that fail for it.
            if (caution instanceof Caution.NoTarget && remark.orElseThrow().tone() == Tone.DANGER) {
                var headline = remark.orElseThrow().headline();
                refusals.add(
                        new Remark(Tone.DANGER, headline, Phrase.of("plan.obstacle.noTarget")));
            } else if (caution instanceof Caution.Refused(_, var why)
                    && why == Caution.Refusal.NOT_STATEFUL) {
                remark.ifPresent(refusals::add);
            }
        }
        return refusals.stream();
    }

    /// Lets a batch run that interrupts nothing, as long as one of its steps can work.
    private Stream<Remark> ifAll(
            ChangeRequest request, Function<Instance, Stream<Remark>> refusals) {
        var instances = instances(request);
        return instances.stream()
                        .allMatch(instance -> refusals.apply(instance).findAny().isPresent())
                ? instances.stream().flatMap(refusals)
                : Stream.empty();
    }

    private Stream<Remark> ofStarts(List<Instance> instances) {
        var evacuated =
                instances.stream()
                        .flatMap(instance -> image.member(instance.location()).stream())
                        .filter(member -> member.condition() == MemberStatus.EVACUATED)
                        .map(member -> Remark.danger("plan.obstacle.startsNothing", member.name()));
        return Stream.concat(evacuated, among(StartForecast.refusedStarts(image, instances)));
    }

    private Stream<Remark> ofDisk(Instance instance) {
        return ofDisk(instance.location(), instance.expandedDevices());
    }

    private Stream<Remark> ofDisk(String member, Map<String, Map<String, String>> devices) {
        return new Availability.Lookup(image)
                .lostRootPool(member, devices).stream()
                        .map(pool -> Remark.danger("plan.obstacle.pool", pool, member));
    }

    private List<Instance> instances(ChangeRequest request) {
        return image.instancesOf(request.subject());
    }

    private static Stream<Remark> among(List<StartRisk> risks) {
        return risks.stream().filter(StartRisk::isRefusal).map(StartRisk::remark);
    }
}
