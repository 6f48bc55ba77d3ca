package dev.pileus.model.change.expected;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Expects that a member is evacuated or restored, and that no instance which the plan did not know
/// runs on an evacuated one.
public record ExpectedMaintenance(MaintenanceForecast forecast) implements Postcondition {
    private static final int SETTLING_SHARE = 20;

    /// Returns all expected results of an evacuation or restore.
    ///
    /// @param took returns how long the operation took, once it has ended
    /// @param judged receives each comparison of an instance with its goal, on any thread
    public static List<Postcondition> of(
            MaintenanceForecast forecast,
            Supplier<Duration> took,
            Consumer<InstanceResult> judged) {

        var goals = InstanceGoal.of(forecast);
        var terms =
                new ExpectedInstance.Terms(
                        forecast instanceof EvacuationForecast,
                        goals.size() > 1,
                        () -> settling(took.get(), goals.size()),
                        StartRisk.announcing(forecast.risks()),
                        judged);
        var all = new ArrayList<Postcondition>();
        all.add(new ExpectedMaintenance(forecast));
        if (forecast instanceof EvacuationForecast evacuation) {
            all.addAll(ExpectedVotes.of(evacuation.quorum().afterwards()));
        }
        goals.forEach(goal -> all.add(new ExpectedInstance(goal, terms, null)));
        return all;
    }

    /// Returns how long after the operation the instances must still run. All but the last have run
    /// while the others moved, so the wait is kept to a small share of a long operation.
    static Duration settling(Duration took, int instances) {
        var whole = ExpectedInstance.SETTLING;
        return Duration.ofMillis(
                Math.clamp(
                        took.toMillis() / SETTLING_SHARE,
                        whole.toMillis() / Math.max(1, instances),
                        whole.toMillis()));
    }

    @Override
    public Phrase expected() {
        var kind = forecast instanceof EvacuationForecast ? "evacuated" : "online";
        return Phrase.of("readback.expect." + kind, forecast.member());
    }

    /// Covers the heartbeat that a restored member may need to be listed as online.
    @Override
    public Duration timeout() {
        return Duration.ofSeconds(25);
    }

    @Override
    public ResultFinding check(Reading now) {
        var name = forecast.member();
        var member =
                ExpectedVotes.members(now).stream()
                        .filter(one -> one.serverName().equals(name))
                        .findFirst();
        var wanted =
                forecast instanceof EvacuationForecast
                        ? MemberStatus.EVACUATED
                        : MemberStatus.ONLINE;
        if (member.filter(one -> one.condition() == wanted).isEmpty()) {
            var status = member.map(ClusterMember::status).orElse("-");
            return ResultFinding.differs(
                            Phrase.of("readback.status", name, status, expected()),
                            Phrase.of("readback.status.remedy"))
                    .soFar();
        }
        var unplanned =
                forecast instanceof EvacuationForecast
                        ? InstanceGoal.unplanned(forecast, new InstanceReads(now).all().values())
                        : List.<InstanceKey>of();
        var names = Phrase.firstOf(unplanned.stream().map(InstanceKey::title).toList(), 5, ", ");
        return unplanned.isEmpty()
                ? ResultFinding.holds()
                : ResultFinding.differs(
                        Phrase.of("readback.notMoved", names, name),
                        Phrase.of("readback.notMoved.remedy"));
    }
}
