package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.state.OvnStates;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.hosts.services.UplinkGateways;
import dev.pileus.model.text.Phrase;
import java.util.Map;
import java.util.Set;

/// Reports OVN networks that have no gateway to their uplink, or a single one.
final class OvnGatewayCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.has(UnreadPart.Part.NETWORKS)) {
            return;
        }
        var uplinks = UplinkGateways.of(run.image(), Map.of());
        if (uplinks.isEmpty()) {
            run.doesNotApply(Phrase.of("services.health.unused"));
        }
        uplinks.forEach(gateways -> check(run, gateways));
    }

    private static void check(CheckRun run, UplinkGateways gateways) {
        var states = OvnStates.in(run.image()).filter(one -> one.failure().isEmpty());
        var inactive = states.map(OvnStates::withoutChassis).orElse(Set.of());
        var cutOff = gateways.networks().stream().filter(inactive::contains).toList();
        int members = run.image().members().size();
        var remedy = Remedy.open(Phrase.of("services.gateway.advice"), Remedy.Page.MEMBERS);
        var evidence =
                Phrase.of(
                        "services.health.gateways",
                        gateways.atMost(),
                        CheckRun.names(gateways.all()));
        if (!cutOff.isEmpty()) {
            run.found(
                    Severity.ERROR,
                    gateways.uplink(),
                    Phrase.of("services.health.noGateway", CheckRun.names(cutOff)),
                    Phrase.of("services.health.noChassis"),
                    remedy);
        } else if (members > 0 && gateways.atMost() == 0) {
            run.found(
                    Severity.ERROR,
                    gateways.uplink(),
                    Phrase.of("services.health.noGateway", gateways.networkNames()),
                    evidence,
                    remedy);
        } else if (members > 1 && gateways.atMost() == 1) {
            run.found(
                    Severity.WARNING,
                    gateways.uplink(),
                    Phrase.of("services.health.oneGateway", gateways.networkNames()),
                    evidence,
                    remedy);
        } else if (states.isEmpty() || gateways.working().size() < Math.min(2, members)) {
            run.couldNotCheck(Phrase.of("services.gateway.unknown", gateways.networkNames()));
        }
    }
}
