package dev.pileus.model.health;

import dev.pileus.api.TrustToken;
import dev.pileus.client.CertificateCalls;
import dev.pileus.model.store.UnreadPart.Part;
import dev.pileus.model.text.Phrase;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Finds open trust tokens without an expiry, which servers issue while `core.remote_token_expiry`
/// is not set.
final class TokenForeverCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.has() || !run.hasAdministrator() || !run.has(Part.OPERATIONS)) {
            return;
        }
        // a token lives in the daemon that issued it
        run.image().members().stream()
                .filter(member -> member.reachability().hasFailed())
                .forEach(member -> run.couldNotAsk(member.name()));
        run.image().operations().stream()
                .flatMap(operation -> CertificateCalls.openToken(operation).stream())
                .filter(token -> token.expiresAt().equals(TrustToken.NEVER))
                .collect(
                        Collectors.groupingBy(
                                TrustToken::clientName, TreeMap::new, Collectors.counting()))
                .forEach((client, count) ->
                        run.found(
                                Severity.WARNING,
                                client,
                                count,
                                Phrase.of("health.token", client, count),
                                Phrase.of("health.token.evidence"),
                                Remedy.open(
                                        Phrase.of("health.token.advice"), Remedy.Page.SETTINGS)));
    }
}
