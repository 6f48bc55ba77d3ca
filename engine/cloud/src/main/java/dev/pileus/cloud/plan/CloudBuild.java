package dev.pileus.cloud.plan;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.ClusterFacts;
import dev.pileus.cloud.DaemonSetup;
import dev.pileus.cloud.Notice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds a cluster by running the steps of a plan. After a failure, a plan made from a new survey
/// of the servers resumes where this one stopped.
public final class CloudBuild {
    private static final Logger LOG = LoggerFactory.getLogger(CloudBuild.class);

    private final CloudPlan plan;

    public CloudBuild(CloudPlan plan) {
        this.plan = plan;
    }

    /// A client that gets full access to the cluster.
    ///
    /// @param certificate in PEM format
    public record Client(String name, String certificate) {}

    /// The state of a step that has begun.
    public enum State {
        RUNNING,
        DONE,
        FAILED
    }

    /// Receives the state changes of the build steps, on any thread.
    public interface Progress {
        void changed(BuildStep step, State state);

        /// Returns whether the administrator wants no further step to begin.
        default boolean isStopped() {
            return false;
        }
    }

    /// The result of a cluster build.
    ///
    /// @param cluster present if the build is complete
    /// @param failed the first step that has failed
    /// @param notices the cause and what to do, or warnings about a complete build
    /// @param trustToken for one client, if one was asked for; else empty
    public record Outcome(
            Optional<ClusterFacts> cluster,
            Optional<BuildStep> failed,
            List<Notice> notices,
            String trustToken) {
        public Outcome {
            notices = List.copyOf(notices);
        }

        public boolean isDone() {
            return cluster.isPresent();
        }

        @Override
        public String toString() {
            return "Outcome[" + failed + ", " + notices.stream().map(Notice::text).toList() + "]";
        }

        private static Outcome failed(Optional<BuildStep> step, List<Notice> notices) {
            return new Outcome(Optional.empty(), step, notices, "");
        }
    }

    private record Failure(BuildStep step, CloudException cause) {}

    /// Builds the cluster; blocks for minutes. A plan with obstacles, or with a disk that is not
    /// confirmed, changes nothing.
    ///
    /// @param confirmed the disks that the administrator has agreed to erase
    public Outcome run(
            Set<CloudPlan.Erasure> confirmed, Optional<Client> toTrust, Progress progress) {
        return run(
                confirmed,
                progress,
                daemon -> {
                    toTrust.ifPresent(client -> daemon.trust(client.name(), client.certificate()));
                    return "";
                });
    }

    /// Builds the cluster, blocking for minutes, and then issues a trust token for the named
    /// client. A plan with obstacles or an unconfirmed disk changes nothing.
    public Outcome runAndInvite(
            Set<CloudPlan.Erasure> confirmed, String client, Progress progress) {
        return run(confirmed, progress, daemon -> daemon.trustToken(client));
    }

    private Outcome run(
            Set<CloudPlan.Erasure> confirmed,
            Progress progress,
            Function<DaemonSetup, String> admit) {
        var refusals = new ArrayList<>(plan.obstacles());
        plan.erasures().stream()
                .filter(erasure -> !confirmed.contains(erasure))
                .forEach(erasure ->
                        refusals.add(
                                Notice.error("plan.unconfirmed", erasure.disk().path())
                                        .about(erasure.member())));
        if (!refusals.isEmpty()) {
            return Outcome.failed(Optional.empty(), refusals);
        }
        var actions = new BuildActions(plan.spec(), plan.survey());
        try {
            for (var stage : stages()) {
                if (progress.isStopped()) {
                    return Outcome.failed(
                            Optional.empty(),
                            List.of(Notice.error("plan.stopped"), Notice.info("plan.again")));
                }
                var failures =
                        EachServer.map(stage, steps -> run(steps, actions, progress)).stream()
                                .flatMap(Optional::stream)
                                .toList();
                if (!failures.isEmpty()) {
                    return explain(failures);
                }
            }
            var token = admit.apply(actions.cluster());
            return new Outcome(
                    actions.cluster().cluster(), Optional.empty(), actions.finish(), token);
        } catch (CloudException e) {
            return Outcome.failed(Optional.empty(), List.of(e.notice(), Notice.info("plan.again")));
        }
    }

    /// Groups the steps into stages that run in sequence. A stage holds one list of steps per
    /// server, and these lists run in parallel.
    private List<List<List<BuildStep>>> stages() {
        var stages = new ArrayList<Map<String, List<BuildStep>>>();
        BuildStep.Action last = null;
        for (var step : plan.steps()) {
            if (step.action() != last || !step.action().isParallel()) {
                stages.add(new LinkedHashMap<>());
            }
            stages.getLast().computeIfAbsent(step.member(), _ -> new ArrayList<>()).add(step);
            last = step.action();
        }
        return stages.stream().map(stage -> List.copyOf(stage.values())).toList();
    }

    private static Optional<Failure> run(
            List<BuildStep> steps, BuildActions actions, Progress progress) {
        for (var step : steps) {
            progress.changed(step, State.RUNNING);
            try {
                actions.run(step);
            } catch (CloudException e) {
                LOG.debug("{} failed on '{}'", step.action(), step.member(), e);
                progress.changed(step, State.FAILED);
                return Optional.of(new Failure(step, e));
            }
            progress.changed(step, State.DONE);
        }
        return Optional.empty();
    }

    private Outcome explain(List<Failure> failures) {
        var notices = new ArrayList<Notice>();
        failures.forEach(one -> notices.add(one.cause().notice().about(one.step().member())));
        var first = failures.getFirst();
        if (first.cause().isConnectionLost()) {
            notices.add(Notice.info("plan.lost"));
        }
        var before = plan.steps().subList(0, plan.steps().indexOf(first.step()) + 1);
        if (before.stream().allMatch(step -> step.disk().isEmpty())
                && plan.survey().unfinished().isEmpty()) {
            notices.add(Notice.info("plan.nothingErased"));
        }
        notices.add(Notice.info("plan.again"));
        return Outcome.failed(Optional.of(first.step()), notices);
    }
}
