package dev.pileus.model.connections;

import dev.pileus.client.route.SshProblem;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.text.Phrase;
import java.util.Locale;
import java.util.Optional;

/// Tells a failure of the route from a failure of the cluster.
public final class Troubles {
    private Troubles() {}

    /// Returns what ssh has reported, about its tunnel or about the daemon behind it.
    public static Optional<SshProblem> ofSsh(Trouble trouble) {
        return trouble instanceof Trouble.SshFailed(var problem, _)
                ? Optional.of(problem)
                : Optional.empty();
    }

    /// Returns what ssh has reported if its tunnel has failed, or may hang.
    public static Optional<SshProblem> ofTunnel(Trouble trouble) {
        return ofSsh(trouble).filter(problem -> !problem.kind().isOfTarget());
    }

    /// Explains why ssh has made no connection to a server.
    public static Phrase text(SshProblem problem, String server) {
        return Phrase.of(
                "opening.ssh." + problem.kind().name().toLowerCase(Locale.ROOT),
                server,
                problem.host().toString(),
                problem.words(),
                "ssh " + String.join(" ", problem.host().arguments()));
    }

    /// Returns whether a lost database could be the cause. A broken tunnel is no sign of that.
    public static boolean mayNeedRepair(Trouble trouble) {
        return switch (trouble) {
            case Trouble.NoLeader _, Trouble.NoAnswer _, Trouble.Unreachable _ -> true;
            // A daemon answers 503 until it has opened the database, and 500 if that fails later.
            case Trouble.Refused(var status, _) -> status == 500 || status == 503;
            case Trouble.SshFailed(var problem, _) -> problem.kind().isOfTarget();
            default -> false;
        };
    }
}
