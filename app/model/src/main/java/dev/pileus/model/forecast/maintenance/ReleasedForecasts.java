package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Json;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.forecast.Caution;
import dev.pileus.model.forecast.Destination.Obstacle;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.maintenance.SafeToReboot.Ground;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;

/// Converts between typed forecasts and the released values, for released entry points only.
///
/// The released [Caution], [Obstacle] and [Ground] cannot gain a case. What they cannot express
/// becomes their general case with one [Doubt.Unread], whose reason holds the value in JSON.
public final class ReleasedForecasts {

    private static final String RISK = "Start at risk: ";
    private static final String SHARING = "Replicas meet: ";
    private static final String MOVE = "Moves first: ";
    private static final String SHUTDOWN = "Shuts down: ";
    private static final String DEPENDENCY = "Blocks the removal: ";
    private static final List<String> MARKS = List.of(RISK, SHARING, MOVE, SHUTDOWN);

    private ReleasedForecasts() {}

    public static <P extends Plan> P encode(MaintenanceForecast<P> forecast) {
        var cautions = new ArrayList<Caution>();
        forecast.risks().forEach(risk -> cautions.add(caution(RISK, risk)));
        cautions.addAll(forecast.plan().cautions());
        forecast.moves().forEach(move -> cautions.add(caution(MOVE, move)));
        forecast.shutdowns().forEach(limit -> cautions.add(caution(SHUTDOWN, limit)));
        forecast.sharing().forEach(risk -> cautions.add(caution(SHARING, risk)));
        return copy(forecast.plan(), cautions, forecast.plan().obstacles());
    }

    public static RemovalForecast encode(RemovalAssessment assessment) {
        var obstacles = new ArrayList<>(assessment.removal().obstacles());
        for (var dependency : assessment.dependencies()) {
            obstacles.add(new Obstacle.Unknown(doubts(DEPENDENCY, dependency)));
        }
        return copy(
                assessment.removal(),
                assessment.evacuation().map(ReleasedForecasts::encode),
                obstacles);
    }

    /// Returns the verdict with its risks after the first ground, which counts the instances.
    public static MemberVerdict encode(RebootAssessment assessment) {
        var verdict = assessment.verdict();
        var grounds = new ArrayList<>(verdict.instances().grounds());
        if (!assessment.risks().isEmpty()) {
            var doubts = assessment.risks().stream().flatMap(risk -> doubts(RISK, risk).stream());
            grounds.add(1, new Ground.Uncertain(doubts.toList()));
        }
        return new MemberVerdict(
                verdict.member(),
                verdict.quorum(),
                verdict.database(),
                new MemberVerdict.Aspect(verdict.instances().answer(), grounds),
                verdict.run(),
                verdict.rivals(),
                verdict.services(),
                verdict.unread());
    }

    /// Returns the forecast of a released plan. A value that cannot be read becomes an obstacle,
    /// since it may be a move that keeps a service up.
    public static <P extends Plan> MaintenanceForecast<P> decode(P plan) {
        var cautions = new ArrayList<Caution>();
        var obstacles = new ArrayList<>(plan.obstacles());
        var encoded = new ArrayList<Doubt>();
        for (var caution : plan.cautions()) {
            if (!(caution instanceof Caution.Uncertain(var doubts))
                    || MARKS.stream().allMatch(mark -> marked(doubts, mark).isEmpty())) {
                cautions.add(caution);
            } else if (remark(doubts).isPresent()) {
                encoded.addAll(doubts);
            } else {
                obstacles.add(new Obstacle.Unknown(doubts));
            }
        }
        return new MaintenanceForecast<>(
                copy(plan, cautions, obstacles),
                read(encoded, RISK, StartRisk.class),
                read(encoded, MOVE, ReplicaMove.class),
                read(encoded, SHUTDOWN, ShutdownLimit.class),
                read(encoded, SHARING, StartRisk.class));
    }

    public static RemovalAssessment decode(RemovalForecast removal) {
        var dependencies = new ArrayList<RemovalObstacle>();
        var obstacles = new ArrayList<Obstacle>();
        for (var obstacle : removal.obstacles()) {
            var doubts = obstacle instanceof Obstacle.Unknown(var all) ? all : List.<Doubt>of();
            var found = read(doubts, DEPENDENCY, RemovalObstacle.class);
            dependencies.addAll(found);
            if (found.isEmpty()) {
                obstacles.add(obstacle);
            }
        }
        var evacuation = removal.evacuation().map(ReleasedForecasts::decode);
        var plan = evacuation.map(MaintenanceForecast::plan);
        if (obstacles.isEmpty()) {
            plan.map(Plan::obstacles).ifPresent(obstacles::addAll);
        }
        return new RemovalAssessment(copy(removal, plan, obstacles), evacuation, dependencies);
    }

    /// Returns the remark for a single doubt that stands for a value; otherwise empty.
    public static Optional<Remark> remark(List<Doubt> doubts) {
        var remarks =
                new ArrayList<>(ShutdownLimit.remarks(read(doubts, SHUTDOWN, ShutdownLimit.class)));
        read(doubts, RISK, StartRisk.class).forEach(risk -> remarks.add(risk.remark()));
        read(doubts, SHARING, StartRisk.class).forEach(risk -> remarks.add(risk.remark()));
        read(doubts, MOVE, ReplicaMove.class).forEach(move -> remarks.add(move.remark()));
        return remarks.stream().findFirst().filter(_ -> doubts.size() == 1);
    }

    private static Caution caution(String mark, Object value) {
        return new Caution.Uncertain(doubts(mark, value));
    }

    private static List<Doubt> doubts(String mark, Object value) {
        var part =
                value instanceof RemovalObstacle
                        ? UnreadPart.Part.SERVER
                        : UnreadPart.Part.INSTANCES;
        var reason = mark + Json.mapper().writeValueAsString(value);
        return List.of(new Doubt.Unread(new UnreadPart(part, new Trouble.NoAnswer(reason))));
    }

    private static List<String> marked(List<Doubt> doubts, String mark) {
        return doubts.stream()
                .map(doubt -> doubt instanceof Doubt.Unread(var part) ? part.reason() : "")
                .filter(reason -> reason.startsWith(mark))
                .map(reason -> reason.substring(mark.length()))
                .toList();
    }

    /// Returns the values that have a mark; none if one of them is malformed.
    private static <T> List<T> read(List<Doubt> doubts, String mark, Class<T> type) {
        var reader =
                Json.mapper()
                        .readerFor(type)
                        .with(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);
        try {
            return marked(doubts, mark).stream()
                    .flatMap(json -> Stream.ofNullable(reader.<T>readValue(json)))
                    .toList();
        } catch (JacksonException malformed) {
            return List.of();
        }
    }

    @SuppressWarnings("unchecked") // each case returns the class that it has matched
    private static <P extends Plan> P copy(
            P plan, List<Caution> cautions, List<Obstacle> obstacles) {
        Plan copy =
                switch (plan) {
                    case EvacuationPlan old ->
                            new EvacuationPlan(
                                    old.member(),
                                    old.mode(),
                                    old.instances(),
                                    old.counts(),
                                    old.quorum(),
                                    cautions,
                                    old.steps(),
                                    obstacles);
                    case RestorePlan old ->
                            new RestorePlan(
                                    old.member(),
                                    old.mode(),
                                    old.returning(),
                                    old.starting(),
                                    old.counts(),
                                    cautions,
                                    old.steps(),
                                    obstacles);
                };
        return (P) copy;
    }

    private static RemovalForecast copy(
            RemovalForecast old, Optional<EvacuationPlan> evacuation, List<Obstacle> obstacles) {
        return new RemovalForecast(
                old.member(),
                old.answers(),
                evacuation,
                old.staying(),
                old.lost(),
                old.isContact(),
                old.successor(),
                old.before(),
                old.after(),
                obstacles,
                old.rescuable());
    }
}
