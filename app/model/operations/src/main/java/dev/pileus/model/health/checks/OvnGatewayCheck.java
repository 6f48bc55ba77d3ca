package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.state.OvnStates;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.hosts.services.UplinkGateways;
import dev.pileus.model.text.Phrase;
import java.util.List;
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
            var finding =
                    run.found(
                            Severity.ERROR,
                            gateways.uplink(),
                            Phrase.of("services.health.noGateway", CheckRun.names(cutOff)),
                            Phrase.of("services.health.noChassis"),
                            remedy);
            place(run, finding, cutOff, 0);
        } else if (members > 0 && gateways.atMost() == 0) {
            var finding =
                    run.found(
                            Severity.ERROR,
                            gateways.uplink(),
                            Phrase.of("services.health.noGateway", gateways.networkNames()),
                            evidence,
                            remedy);
            place(run, finding, gateways.networks(), 0);
        } else if (members > 1 && gateways.atMost() == 1) {
            var finding =
                    run.found(
                            Severity.WARNING,
                            gateways.uplink(),
                            Phrase.of("services.health.oneGateway", gateways.networkNames()),
                            evidence,
                            remedy);
            place(run, finding, gateways.networks(), 1);
        } else if (states.isEmpty() || gateways.working().size() < Math.min(2, members)) {
            run.couldNotCheck(Phrase.of("services.gateway.unknown", gateways.networkNames()));
        }
    }

    /// Shows a finding on the networks with these titles, which have no gateway or a single one.
    private static void place(
            CheckRun run, FindingDraft finding, List<String> titles, int gateways) {
        OvnStates.networks(run.image()).stream()
                .filter(network -> titles.contains(OvnStates.title(network)))
                .forEach(network ->
                        finding.on(
                                new Entity.Network(network.project(), network.name()),
                                Phrase.of("health.gateways.brief", gateways)));
    }
}
