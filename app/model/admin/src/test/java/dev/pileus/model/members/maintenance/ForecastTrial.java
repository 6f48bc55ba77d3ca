package dev.pileus.model.members.maintenance;

import static dev.pileus.model.members.maintenance.Settling.eventually;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberRole;
import dev.pileus.api.Product;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.cluster.live.LiveCluster;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.Caution;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.RemovalForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.instances.move.InstanceMove;
import dev.pileus.model.members.MaintenancePlan;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.RealCluster;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.awaitility.core.TerminalFailureException;

/// Takes a step on a real cluster after asking the console for its forecast, and notes where the
/// server does something else. The truth comes from the server's own lists and from which daemons
/// run.
public final class ForecastTrial implements AutoCloseable {
    private final RealCluster cluster;
    private final ServerClient server;
    private final LiveCluster live;
    private final DatabaseWitness database;
    private final Settling settling;
    private final Set<String> down = new HashSet<>();
    private final List<String> mismatches = new ArrayList<>();

    private final ForwardLedger forwards = new ForwardLedger();

    /// The members that serve their metrics on the address of the bridge.
    private final Set<String> onBridge = new HashSet<>();

    private final AlarmTally tally;
    private boolean faulty;

    ForecastTrial(RealCluster cluster, AlarmTally tally) {
        this.tally = tally;
        this.cluster = cluster;
        server = Peers.overHttps(cluster, "m1");
        live = Witness.watch(server);
        database = new DatabaseWitness(server, down);
        settling = new Settling(server, live, down, forwards);
    }

    ClusterImage image() {
        return live.image();
    }

    ClusterImage settledImage() {
        return settling.settledImage();
    }

    /// Takes a step in which an alarm about a start is justified.
    boolean underFault(BooleanSupplier step) {
        faulty = true;
        try {
            return step.getAsBoolean();
        } finally {
            faulty = false;
        }
    }

    /// Returns the live image or, while faults come and go faster than it polls, a fresh one as the
    /// command line reads it.
    private ClusterImage planningImage() {
        if (image().instance(new InstanceKey("default", StartFaults.PROBE)).isEmpty()) {
            return image();
        }
        try {
            return FreshImage.read(
                    server,
                    EnumSet.allOf(UnreadPart.Part.class),
                    Duration.ofSeconds(15),
                    InstantSource.system());
        } catch (InterruptedException cancelled) {
            throw new IllegalStateException(cancelled);
        }
    }

    void publish(ForwardLedger.Entry forward, String target) {
        BridgedGuests.forward(cluster, forward.member(), forward.listen(), target);
        forwards.add(forward);
    }

    /// Sets a key that belongs to one member: the address of its metrics.
    void listen(String member, String host) {
        cluster.clientAt(member, "config", "set", "core.metrics_address=" + host + ":9444");
        onBridge.remove(member);
        if (host.equals(BridgedGuests.GATEWAY)) {
            onBridge.add(member);
        }
    }

    /// Runs a plan, and compares the forwards and the read-back. In a plan that completes, the
    /// trial provokes no harm that the plan does not name.
    private PlanEnding run(ClusterImage image, PlannedChange plan) {
        var ending = PlanEnding.of(server, plan);
        ending.verdict().ifPresent(verdict -> tally.note(verdict.name()));
        expect(
                !ending.verdict().equals(Optional.of(ResultReport.Verdict.DIFFERS)),
                "false differs: " + ending.text());
        mismatches.addAll(
                forwards.mismatches(
                        image, plan.cautions(), settling.instances(), ending.completed(), tally));
        return ending;
    }

    private static StockCommands commands(ClusterImage image) {
        return new StockCommands(image.server().product(), "");
    }

    private void compareEnding(MaintenanceForecast plan, PlanEnding result) {
        var risks = plan.failures();
        expect(
                tally.count(
                        faulty, risks.stream().map(StartRisk::remark).toList(), result.completed()),
                risks + ", but it ended as " + result.text());
        if (!result.completed() && faulty) {
            // After a failed start, Incus reports the container as running for a moment.
            settledImage();
        }
    }

    /// Returns false if the console does not allow it.
    boolean move(InstanceKey instance, String target) {
        var image = planningImage();
        var plan = InstanceMove.of(image, List.of(instance), target, commands(image));
        if (!plan.obstacles().isEmpty()) {
            return false;
        }
        var failure = run(image, plan).text();
        var found = settledImage().instance(instance).filter(Instance::isUp);
        var alarms =
                plan.cautions().stream()
                        .filter(one ->
                                one.headline() instanceof Phrase.Keyed(var key, _)
                                        && key.startsWith("plan.start."))
                        .toList();
        expect(
                tally.count(faulty, alarms, isOn(found, List.of(target))),
                alarms + ", but it runs on " + found.map(Instance::location) + " " + failure);
        return true;
    }

    List<String> takeMismatches() {
        var found = List.copyOf(mismatches);
        mismatches.clear();
        return found;
    }

    /// Returns false if the console does not allow it.
    boolean evacuate(String member) {
        var image = planningImage();
        var plan = EvacuationForecast.of(image, member, EvacuationMode.AUTOMATIC);
        if (!plan.canRun()) {
            return false;
        }
        var result = run(image, MaintenancePlan.of(plan, commands(image)));
        boolean fails =
                plan.cautions().stream()
                        .anyMatch(one ->
                                one instanceof Caution.NoTarget(_, var rule, _)
                                        && rule.name().equals("FAILS"));
        if (fails) {
            expect(!result.completed(), "the evacuation succeeded without a target");
        } else {
            compareEnding(plan, result);
        }
        var now = settling.instances();
        // After a move that may fail has failed, the other instances must be as they were.
        boolean unreached =
                !result.completed()
                        && plan.instances().stream()
                                .anyMatch(one ->
                                        one.meanwhile() == UserImpact.NOT_PREDICTABLE
                                                && isOn(
                                                        Optional.ofNullable(now.get(one.key())),
                                                        List.of(member))
                                                && plan.move(one.key()).isPresent());
        for (var one : plan.instances()) {
            var found = Optional.ofNullable(now.get(one.key()));
            if (unreached && plan.move(one.key()).isEmpty()) {
                expect(
                        isOn(found, List.of(member)) && found.get().isUp() == one.running(),
                        one + " was touched");
            } else {
                compare(member, one, found);
            }
        }
        if (image.server().has("clustering_evacuation_force")) {
            // This server reassigns the database roles in an evacuation.
            var promised = plan.quorum().afterwards();
            expect(
                    eventually(() -> database.quorum().survives() >= promised.survives()),
                    promised + ", but " + database.quorum());
        }
        if (result.completed()
                && image.server().product() == Product.INCUS
                && onBridge.remove(member)) {
            // Without its bridge the daemon could not start again.
            expect(
                    eventually(() ->
                            MemberVerdict.of(image(), member).answer() == MemberVerdict.Answer.NO),
                    "the reboot is allowed with a listen address on the bridge");
            tally.note("listen address on the bridge");
            cluster.clientAt(member, "config", "unset", "core.metrics_address");
        }
        return true;
    }

    private void compare(String member, InstanceForecast forecast, Optional<Instance> found) {
        if (faulty && forecast.meanwhile() == UserImpact.NOT_PREDICTABLE) {
            return;
        }
        boolean placed =
                switch (forecast.destination()) {
                    case Destination.Deleted() -> found.isEmpty();
                    case Destination.MovesTo(var target) -> isOn(found, List.of(target));
                    case Destination.OneOf(var targets) -> isOn(found, targets);
                    default -> isOn(found, List.of(member));
                };
        boolean runs =
                switch (forecast.meanwhile()) {
                    case STAYS_UP, RESTARTS, STARTS_THERE, LEFT_RUNNING -> true;
                    default -> false;
                };
        expect(
                placed && runs == found.filter(Instance::isUp).isPresent(),
                forecast + ", but " + found.map(one -> one.status() + " on " + one.location()));
    }

    private static boolean isOn(Optional<Instance> instance, List<String> members) {
        return instance.filter(one -> members.contains(one.location())).isPresent();
    }

    /// Returns false if the console does not allow it, or says that it will fail.
    boolean restore(String member) {
        var image = planningImage();
        var plan = RestoreForecast.of(image, member, RestoreMode.EVERYTHING);
        if (!plan.canRun()
                || plan.cautions().stream().anyMatch(Caution.HolderOffline.class::isInstance)) {
            return false;
        }
        var result = run(image, MaintenancePlan.of(plan, commands(image)));
        if (!result.completed()
                && plan.cautions().stream().anyMatch(ForecastTrial::namesUnlistedInstances)) {
            tally.note("restore failed at an offline member, as cautioned");
            return true;
        }
        compareEnding(plan, result);
        var now = settling.instances();
        for (var one : plan.returning()) {
            var found = Optional.ofNullable(now.get(one.key()));
            boolean up = found.filter(Instance::isUp).isPresent();
            expect(
                    switch (one.meanwhile()) {
                        case NOT_PREDICTABLE -> faulty;
                        case STOPPED_BY_FAILURE -> !up;
                        case LEFT_RUNNING -> up && isOn(found, List.of(one.from()));
                        default ->
                                isOn(found, List.of(member))
                                        && up == (one.meanwhile() != UserImpact.WAS_STOPPED);
                    },
                    one + ", but " + found.map(it -> it.status() + " on " + it.location()));
        }
        plan.starting()
                .forEach(key ->
                        expect(
                                Optional.ofNullable(now.get(key))
                                        .filter(Instance::isUp)
                                        .isPresent(),
                                key + " did not start"));
        return true;
    }

    private static boolean namesUnlistedInstances(Caution caution) {
        return caution instanceof Caution.Uncertain(var doubts)
                && doubts.getFirst() instanceof Doubt.InstanceStates;
    }

    /// Shuts a member down if the console says that the database survives.
    boolean switchOff(String member) {
        if (!survives(member)) {
            return false;
        }
        cluster.stopDaemon(member);
        down.add(member);
        expectWorkingDatabase();
        return true;
    }

    /// Kills a member, and starts it again if the database has stopped.
    void kill(String member) {
        boolean survives = survives(member);
        cluster.killDaemon(member);
        down.add(member);
        if (survives) {
            expectWorkingDatabase();
            return;
        }
        expect(!database.writes(), "the database works, against the forecast");
        expect(
                eventually(() -> !Quorum.of(image()).holds()),
                "the console does not notice the lost quorum");
        start(member);
    }

    private boolean survives(String member) {
        boolean survives = FailureImpact.of(image(), Set.of(member)).after().holds();
        var answer = MemberVerdict.of(image(), member).answer();
        expect(survives || answer == MemberVerdict.Answer.NO, "the reboot is called " + answer);
        return survives;
    }

    void start(String member) {
        try {
            cluster.startDaemon(member);
        } catch (TerminalFailureException ended) {
            // LXD 6 may exit if it starts while the quorum returns; systemd would start it again.
            cluster.startDaemon(member);
        }
        down.remove(member);
        expectWorkingDatabase();
    }

    /// Returns false if the console does not allow it without an evacuation.
    boolean remove(String member) {
        var forecast = RemovalForecast.of(image(), member, Optional.of(Map.of()), "");
        if (!forecast.obstacles().isEmpty()
                || !forecast.staying().isEmpty()
                || forecast.evacuation().isPresent()) {
            return false;
        }
        try {
            server.members().remove(member, !forecast.answers());
        } catch (ClientException failure) {
            if (!eventually(() -> image().member(member).isEmpty())) {
                mismatches.add("the removal failed: " + failure.getMessage());
                return true;
            }
        }
        cluster.dismiss(member);
        down.remove(member);
        boolean met =
                eventually(() ->
                        server.members().list().stream()
                                        .noneMatch(one -> one.serverName().equals(member))
                                && database.quorum().equals(forecast.votes().after()));
        expect(met, forecast.votes().after() + ", but " + database.quorum());
        var now = settling.instances();
        expect(forecast.lost().stream().noneMatch(now::containsKey), "lost instances still exist");
        compareQuorum();
        return true;
    }

    /// Waits until no member with the role `database-client` holds the database any more.
    void awaitRoles() {
        expect(
                eventually(() -> !database.hasVoterWith(MemberRole.DATABASE_CLIENT)),
                "a database client still votes");
        expectWorkingDatabase();
    }

    private void expectWorkingDatabase() {
        expect(eventually(database::writes), "the database has stopped");
        compareQuorum();
    }

    /// Waits until the cluster has had the time to reassign its roles, and compares the console's
    /// quorum with the real one.
    private void compareQuorum() {
        settledImage();
        expect(
                eventually(() -> Quorum.of(image()).equals(database.quorum())),
                "the console shows " + Quorum.of(image()));
    }

    private void expect(boolean met, String otherwise) {
        if (!met) {
            mismatches.add(otherwise);
        }
    }

    @Override
    public void close() {
        live.close();
        server.close();
    }
}
