package dev.pileus.model.health.checks;

import dev.pileus.api.TrustToken;
import dev.pileus.client.CertificateCalls;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.settings.SettingRisks;
import dev.pileus.model.settings.access.AccessRequest;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// Finds open trust tokens without an expiry, which Incus, older LXD and earlier releases of the
/// engine issue while `core.remote_token_expiry` is not set.
final class TokenForeverCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.has() || !run.hasAdministrator() || !run.has(Part.OPERATIONS)) {
            return;
        }
        // Marks unreachable members as unchecked, since a token exists only in the daemon that
        // issued it.
        run.image().members().stream()
                .filter(member -> member.reachability().hasFailed())
                .forEach(member -> run.couldNotAsk(member.name()));
        var byClient = new TreeMap<String, List<String>>();
        for (var operation : run.image().operations()) {
            CertificateCalls.openToken(operation)
                    .filter(token -> token.expiresAt().equals(TrustToken.NEVER))
                    .ifPresent(token ->
                            byClient.computeIfAbsent(token.clientName(), _ -> new ArrayList<>())
                                    .add(operation.id()));
        }
        var stillIssued = !new SettingRisks(run.image(), List.of()).tokens().isEmpty();
        var advice = Phrase.of(stillIssued ? "health.token.advice" : "health.token.advice.earlier");
        byClient.forEach((client, operations) ->
                run.found(
                        Severity.WARNING,
                        client,
                        operations.size(),
                        Phrase.of("health.token", client, operations.size()),
                        Phrase.of("health.token.evidence"),
                        Remedy.propose(
                                advice,
                                Phrase.of("health.token.revoke"),
                                new AccessRequest.RevokeTrustToken(
                                        operations.getFirst(), client))));
    }
}
