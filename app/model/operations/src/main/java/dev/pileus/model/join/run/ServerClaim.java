package dev.pileus.model.join.run;

import dev.pileus.api.Profile.NewProfile;
import dev.pileus.api.Project;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.text.Phrase;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps other consoles from joining a server while one run works on it. The claim is an empty
/// profile on that server: only one creation of it succeeds, and the join drops it with the
/// server's database. Methods block.
public record ServerClaim(JoinRun run) {
    private static final Logger LOG = LoggerFactory.getLogger(ServerClaim.class);
    private static final String PROFILE = "pileus-joining";

    /// The key whose value is [JoinJournal#owner].
    private static final String OWNER = "user.pileus.joining.v1";

    /// Claims the server, or keeps the claim that an interrupted run of this console has left.
    ///
    /// @throws FailedException if another console has claimed it
    public void take() {
        var own = run.journal().owner();
        try (var opened = run.openServer()) {
            var server = opened.api();
            var description = "A Pileus console is joining this server to a cluster";
            try {
                server.profiles()
                        .create(
                                Project.DEFAULT,
                                new NewProfile(PROFILE, description, Map.of(OWNER, own), Map.of()));
            } catch (ClientException refused) {
                if (!owner(server).orElseThrow(() -> refused).equals(own)) {
                    throw new FailedException(
                            Phrase.of(
                                    "joining.run.claimed",
                                    run.intent().target().server().connection(),
                                    PROFILE));
                }
            }
        }
    }

    /// Gives up this console's claim after a failed run, unless its join is still running.
    public void release() {
        try (var opened = run.intent().target().server().open(run.sources())) {
            var server = opened.api();
            if (owner(server).equals(Optional.of(run.journal().owner()))
                    && !JoinRun.isJoining(server)) {
                server.profiles().delete(Project.DEFAULT, PROFILE);
            }
        } catch (ClientException | FailedException unreached) {
            LOG.warn("The server of {} may stay claimed: {}", run.name(), unreached.getMessage());
        }
    }

    private static Optional<String> owner(ServerApi server) {
        return Reads.ifFound(() -> server.profiles().get(Project.DEFAULT, PROFILE))
                .map(found -> found.value().config().getOrDefault(OWNER, ""));
    }
}
