package dev.pileus.model.join.token;

import dev.pileus.client.ClientException;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.members.tokens.JoinPlacement;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Optional;

/// Runs the plans that add a member through the [PlanRunner], and returns what they produce. All
/// methods block. Thread-safe.
public final class JoinRunner {
    /// The confirmation for a production cluster, given without asking the user when the failure
    /// domain and groups stored for a joining server are applied or deleted. The user confirmed
    /// them when the join token was issued, possibly in another console.
    private static final Consent WITH_TOKEN = Consent.NONE.onProduction();

    private final PlanRunner runner;

    public JoinRunner(PlanRunner runner) {
        this.runner = runner;
    }

    /// Issues a join token and stores the new member's failure domain and groups.
    ///
    /// @throws FailedException if the plan is refused or fails
    public JoinInvitation invite(
            JoinInvitation.Request wanted, ClusterImage image, Consent consent) {
        var issued = new ArrayList<JoinInvitation>();
        run(JoinPlan.invite(wanted, image, issued::add), consent);
        return issued.getFirst();
    }

    /// Joins a server, waiting up to 10 minutes.
    ///
    /// @return the refusal or failure; empty if none was seen
    public Optional<RemoteJoin.Problem> join(
            JoinRequest wanted, ClusterImage image, Connector connector, Consent consent) {
        var problems = new ArrayList<RemoteJoin.Problem>();
        var failure = attempt(JoinPlan.join(wanted, image, connector, problems::add), consent);
        return problems.stream()
                .findFirst()
                .or(() ->
                        failure.map(why ->
                                new RemoteJoin.Problem(why, RemoteJoin.Problem.Kind.FAILED)));
    }

    /// Gives a new member its failure domain and groups.
    ///
    /// @throws ClientException if a request fails
    /// @throws FailedException if the plan is refused
    public void assign(JoinPlacement placement) {
        var failures = new ArrayList<ClientException>();
        var failure = attempt(JoinPlan.assign(placement, failures::add), WITH_TOKEN);
        if (failure.isPresent()) {
            throw failures.isEmpty() ? new FailedException(failure.get()) : failures.getFirst();
        }
    }

    /// Deletes the failure domain and groups stored for a joining server, once they do not apply.
    ///
    /// @throws FailedException if the plan is refused or fails
    public void forget(String name) {
        run(JoinPlan.forget(name), WITH_TOKEN);
    }

    /// Runs a plan, such as a `TokenRevocation`, without reporting its progress.
    ///
    /// @return why it was refused or has failed; empty if it is done
    public Optional<Phrase> attempt(PlannedChange plan, Consent consent) {
        var outcome = runner.run(plan, consent, Progress.NONE);
        if (outcome.isDone()) {
            return Optional.empty();
        }
        var first = outcome.remarks().getFirst();
        boolean refused = outcome.states().isEmpty();
        return Optional.of(refused ? first.sentences() : first.detail());
    }

    private void run(PlannedChange plan, Consent consent) {
        var failure = attempt(plan, consent);
        if (failure.isPresent()) {
            throw new FailedException(failure.get());
        }
    }
}
