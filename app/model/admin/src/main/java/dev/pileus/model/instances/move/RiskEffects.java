package dev.pileus.model.instances.move;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Effect.Kind;
import dev.pileus.model.change.briefing.EffectTexts;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Turns the risks of moves into effects. A risk without an effect keeps its caution as a line.
///
/// @param outage the kind of what stays down while the instances are away
/// @param stopped the instances that the plan does not start again
/// @param takenBack tells the instances that return to their member if they do not start
public record RiskEffects(Kind outage, Set<InstanceKey> stopped, Predicate<InstanceKey> takenBack) {
    private static final int MOST_NAMED = 6;

    public RiskEffects(Kind outage, Set<InstanceKey> stopped) {
        this(outage, stopped, _ -> false);
    }

    public List<Effect> of(StartRisk risk) {
        var likelihood = risk.cause().likelihood();
        boolean certain =
                likelihood == StartRisk.Likelihood.CERTAIN
                        || risk.hazard() == Hazard.REPLICAS_OUTAGE;
        Stream<Effect> effects =
                switch (risk.cause().stage()) {
                    case START ->
                            likelihood == StartRisk.Likelihood.UNREAD
                                            || (risk.hazard() != Hazard.SETTING
                                                    && risk.instances().stream()
                                                            .allMatch(takenBack))
                                    ? Stream.empty()
                                    : ofInstances(risk, Kind.DOWN, "effect.stopped");
                    case SERVICE -> ofService(risk);
                    case REPLICAS -> ofReplicas(risk);
                    case COPY, NEXT_START -> Stream.empty();
                };
        var grounds = List.of(risk.remark());
        return effects.map(effect ->
                        effect.certainIf(certain).because(reason(risk)).withGrounds(grounds))
                .toList();
    }

    /// Returns a risk's caution for a place that shows no effects, headed by what stops working.
    public static Remark remark(StartRisk risk) {
        var caution = risk.remark();
        if (risk.cause().stage() != StartRisk.Stage.SERVICE) {
            return caution;
        }
        var effects = new RiskEffects(Kind.DOWN, Set.of()).of(risk);
        var moved = risk.instances().stream().map(InstanceKey::title).toList();
        var headline =
                Phrase.of(
                        "plan.effect.afterMove",
                        EffectTexts.lines(effects).getFirst().remark().headline(),
                        Phrase.firstOf(moved, MOST_NAMED, ", "),
                        Phrase.firstOf(risk.targets(), MOST_NAMED, ", "));
        return new Remark(caution.tone(), headline, caution.detail());
    }

    private Stream<Effect> ofService(StartRisk risk) {
        var name = risk.cause().subject();
        return switch (risk.hazard()) {
            case FORWARD_STAYS ->
                    ports(name, risk.cause().arguments().get(1))
                            .map(port ->
                                    Effect.of(
                                            outage,
                                            Affected.Type.PORT.named(port),
                                            "effect.silent"));
            case PROXY_LEAVES ->
                    single(
                            outage,
                            Affected.Type.PORT,
                            name.replaceFirst("^tcp:", ""),
                            "effect.silent");
            case ROUTE_LEAVES -> single(outage, Affected.Type.NETWORK, name, "effect.silent");
            case NEIGHBOURS ->
                    single(outage, Affected.Type.NETWORK, name, "plan.effect.neighbours");
            case FORWARDS_UNREAD ->
                    single(outage, Affected.Type.NETWORK, name, "plan.effect.forwards");
            case OTHER_VOLUME -> ofInstances(risk, Kind.DATA_CHANGED, "plan.effect.otherData");
            case IDMAP_TAKEN -> ofInstances(risk, Kind.LESS_MARGIN, "plan.effect.isolation");
            default -> ofInstances(risk, outage, "effect.disrupted");
        };
    }

    private Stream<Effect> ofReplicas(StartRisk risk) {
        var service = risk.cause().subject();
        var kind = stopped.containsAll(risk.instances()) ? outage : Kind.RESTARTS;
        return switch (risk.hazard()) {
            case REPLICAS_OUTAGE, REPLICAS_UNPROVEN, REPLICAS_UNASKED ->
                    single(kind, Affected.Type.SERVICE, service, "plan.effect.service");
            case SHARES_MEMBER, SHARES_DOMAIN ->
                    single(Kind.LESS_MARGIN, Affected.Type.SERVICE, service, "plan.effect.meet");
            default -> Stream.empty();
        };
    }

    /// Returns a short reason, or else the explanation of the risk's caution.
    private static Phrase reason(StartRisk risk) {
        // Equal reasons share a line, so that of a port names only its member.
        var argument = risk.cause().arguments().getLast();
        return switch (risk.hazard()) {
            case FORWARD_STAYS,
                    PROXY_LEAVES,
                    ROUTE_LEAVES,
                    NEIGHBOURS,
                    FORWARDS_UNREAD,
                    OTHER_VOLUME,
                    MISSING_VOLUME,
                    MEMORY,
                    REPLICAS_OUTAGE,
                    REPLICAS_UNPROVEN,
                    REPLICAS_UNASKED ->
                    Phrase.of("plan.effect.why." + risk.hazard(), argument);
            default -> risk.remark().detail();
        };
    }

    /// Returns names such as `192.0.2.10:80`, from ports such as `80,443/tcp` or `*`.
    private static Stream<String> ports(String address, String ports) {
        var host = address.contains(":") ? "[" + address + "]" : address;
        var protocol = ports.endsWith("/udp") ? "/udp" : "";
        return Stream.of(ports.replaceFirst("/.*", "").split(",", -1))
                .map(port -> host + ":" + port.strip() + protocol);
    }

    private static Stream<Effect> single(
            Kind kind, Affected.Type type, String name, String statement) {
        return Stream.of(Effect.of(kind, type.named(name), statement));
    }

    private static Stream<Effect> ofInstances(StartRisk risk, Kind kind, String statement) {
        return risk.instances().stream().map(key -> Effect.of(kind, Affected.of(key), statement));
    }
}
