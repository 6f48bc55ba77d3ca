package dev.pileus.model.connections.internal;

import dev.pileus.client.internal.route.SshProblem;
import dev.pileus.model.store.Trouble;
import java.util.Optional;

/// Tells a failure of the route from a failure of the cluster.
public final class Troubles {
    private Troubles() {}

    /// Returns what ssh has reported, about its tunnel or about the daemon behind it.
    public static Optional<SshProblem> ofSsh(Trouble trouble) {
        return trouble instanceof Trouble.Unreachable
                ? SshProblem.in(trouble.words())
                : Optional.empty();
    }

    /// Returns whether a lost database could be the cause. A broken tunnel is no sign of that.
    public static boolean mayNeedRepair(Trouble trouble) {
        return switch (trouble) {
            case Trouble.NoLeader _, Trouble.NoAnswer _ -> true;
            case Trouble.Unreachable _ ->
                    ofSsh(trouble).filter(problem -> problem.kind().isOfRoute()).isEmpty();
            default -> false;
        };
    }
}
