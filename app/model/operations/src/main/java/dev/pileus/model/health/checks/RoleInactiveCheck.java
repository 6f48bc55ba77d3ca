package dev.pileus.model.health.checks;

import dev.pileus.api.MemberRole;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Phrase;

/// Finds a role that too few members have for the server to use it.
final class RoleInactiveCheck implements HealthCheck {
    private static final int FEWEST_EVENT_HUBS = 2;
    private static final int FEWEST_IN_CONTROL_PLANE = 3;

    @Override
    public void run(CheckRun run) {
        if (run.hasSeveralMembers()) {
            check(run, MemberRole.EVENT_HUB, FEWEST_EVENT_HUBS);
            check(run, MemberRole.CONTROL_PLANE, FEWEST_IN_CONTROL_PLANE);
        }
    }

    private static void check(CheckRun run, String role, int fewest) {
        var holders =
                run.image().members().stream()
                        .filter(member -> member.member().roles().contains(role))
                        .map(MemberImage::name)
                        .toList();
        if (!holders.isEmpty() && holders.size() < fewest) {
            var finding =
                    run.found(
                            Severity.WARNING,
                            role,
                            Phrase.of("health.role", role),
                            Phrase.of(
                                    "health.role.evidence",
                                    fewest,
                                    CheckRun.names(holders),
                                    holders.size()),
                            Remedy.open(
                                    Phrase.of("health.role.advice", fewest - holders.size()),
                                    Remedy.Page.MEMBERS));
            holders.forEach(finding::onMember);
        }
    }
}
