package dev.pileus.model.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.client.ServerClient;
import dev.pileus.model.change.readback.Poller;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.cluster.live.LiveCluster;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.testkit.RealCluster;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Plans and runs requests on a real cluster, as a console does. Closes its client.
public final class LiveRequests implements AutoCloseable, PlannedChange.Progress {

    public static final Duration TIMEOUT = Duration.ofSeconds(90);

    public final ServerClient client;
    private final LiveCluster live;

    public LiveRequests(ServerClient client) throws InterruptedException {
        this.client = client;
        live =
                LiveCluster.open(
                        new ClientSource(client), Intervals.standard(), InstantSource.system());
        assertThat(live.awaitFirst(TIMEOUT)).isTrue();
    }

    public ClusterImage image() {
        return live.image();
    }

    public ClusterImage awaitImage(Predicate<ClusterImage> wanted) {
        return await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(250))
                .until(
                        () -> {
                            live.refresh();
                            return live.image();
                        },
                        wanted);
    }

    /// Plans with the stock clients' own name for the server behind their socket.

    public PlannedChange plan(PlanRequest request) {
        return Planner.plan(request, PlanFacts.of(image(), "local"));
    }

    public Outcome attempt(PlannedChange plan) {
        return attempt(plan, this);
    }

    public Outcome attempt(PlannedChange plan, Poller.Timer timer) {
        var runner = new PlanRunner(client, () -> ConnectionMark.NONE).withTimer(timer);
        return runner.run(plan, Consent.to(plan), this);
    }

    public Outcome attempt(PlannedChange plan, PlannedChange.Progress progress) {
        return new PlanRunner(client, () -> ConnectionMark.NONE)
                .run(plan, Consent.to(plan), progress);
    }

    /// Runs the steps that an earlier attempt has not completed, and expects success.
    public Outcome retry(PlannedChange plan, Outcome earlier) {
        var outcome = attempt(plan, new Retry(earlier));
        assertThat(outcome.isDone()).as(said(outcome.remarks())).isTrue();
        return outcome;
    }

    public Outcome run(PlannedChange plan) {
        var outcome = attempt(plan);
        assertThat(outcome.isDone()).as(said(outcome.remarks())).isTrue();
        return outcome;
    }

    public Outcome run(PlanRequest request) {
        return run(plan(request));
    }

    public void undo(Outcome outcome) {
        run(outcome.followUp().orElseThrow().change().apply(image()));
    }

    /// Gives the commands of a plan to the stock client. No argument may hold a space.
    public void type(RealCluster cluster, PlanRequest request) {
        for (var line : plan(request).sheet(PlanCase.ENGLISH).commands().lines().toList()) {
            cluster.client(line.substring(line.indexOf(' ') + 1).replace("'", "").split(" "));
        }
    }

    public static String said(List<Remark> remarks) {
        return remarks.stream()
                .map(one -> PlanCase.ENGLISH.text(one.sentences()))
                .collect(Collectors.joining(" "));
    }

    @Override
    public void tell(Phrase what, double share) {
        // not shown
    }

    @Override
    public void tell(Object row, PlanSheet.State state) {
        // not shown
    }

    @Override
    public void close() {
        live.close();
        client.close();
    }

    private record Retry(Outcome earlier) implements PlannedChange.Progress {
        @Override
        public boolean isDone(Object row) {
            return PlanSheet.State.DONE.equals(earlier.states().get(row));
        }

        @Override
        public void tell(Phrase what, double share) {
            // not shown
        }

        @Override
        public void tell(Object row, PlanSheet.State state) {
            // not shown
        }
    }
}
