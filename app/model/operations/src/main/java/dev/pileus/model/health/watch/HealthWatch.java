package dev.pileus.model.health.watch;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Repeater;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.mutes.MuteBook;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.health.survey.IncrementalSurvey;
import dev.pileus.model.health.survey.Surveyor;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks a live cluster on threads of its own, after every change and at most once a second.
/// Thread-safe.
public final class HealthWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HealthWatch.class);
    private static final Duration GAP = Duration.ofSeconds(1);

    /// The interval at which the checks run even without a change in the cluster, since mutes and
    /// certificates expire with time.
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /// The number of instances above which running the checks is costly, so that most cluster
    /// changes wait for the next interval.
    private static final int MANY = 2000;

    /// The interval between two rounds of member queries. With [IncrementalSurvey#PER_ROUND], it
    /// limits a large cluster's survey to twenty members a second.
    private static final Duration ROUNDS = Duration.ofSeconds(5);

    private static final Duration CEPH_INTERVAL = Duration.ofSeconds(30);

    private final IncrementalSurvey rolling;
    private final Function<ClusterImage, CephSurvey> cephSource;
    private final MuteBook mutes;
    private final InstantSource time;
    private final Consumer<HealthState> listener;
    private final Repeater evaluation = new Repeater("health", INTERVAL, GAP, this::evaluate);
    private final Repeater surveying = new Repeater("health-survey", ROUNDS, GAP, this::survey);

    /// Polls Ceph's status on a thread of its own, since a request to a Ceph without quorum takes
    /// half a minute to fail.
    private final Repeater askingCeph =
            new Repeater("health-ceph", CEPH_INTERVAL, GAP, this::askCeph);

    private final AtomicBoolean outdated = new AtomicBoolean();
    private volatile ClusterImage image;
    private volatile HealthSurvey survey = HealthSurvey.NONE;
    private volatile CephSurvey ceph = new CephSurvey.Unasked();
    private volatile boolean surveyed;

    private HealthWatch(
            Surveyor surveyor,
            Function<ClusterImage, CephSurvey> cephSource,
            ClusterImage first,
            MuteBook mutes,
            InstantSource time,
            Consumer<HealthState> listener) {
        this.rolling = new IncrementalSurvey(surveyor);
        this.cephSource = cephSource;
        this.image = first;
        this.mutes = mutes;
        this.time = time;
        this.listener = listener;
    }

    /// Starts the continuous health checks, and returns at once.
    ///
    /// @param ceph reads Ceph's status; may block
    /// @param listener called on one thread
    public static HealthWatch start(
            ServerApi api,
            Function<ClusterImage, CephSurvey> ceph,
            ClusterImage first,
            MuteBook mutes,
            InstantSource time,
            Consumer<HealthState> listener) {
        var watch =
                new HealthWatch(
                        new Surveyor(api, HealthChecks.MEMBER_TIMEOUT, time),
                        ceph,
                        first,
                        mutes,
                        time,
                        listener);
        watch.surveying.start();
        watch.askingCeph.start();
        watch.evaluation.start();
        return watch;
    }

    /// Accepts the newest cluster state, and schedules the checks and queries that its changes
    /// require. Returns at once.
    public void show(ClusterImage newest) {
        var before = image;
        image = newest;
        if (isDue(before, newest)) {
            evaluation.ask();
        }
        if (!cephMembers(newest).equals(cephMembers(before))) {
            askingCeph.ask();
        }
        if (!newest.pending().equals(before.pending())) {
            surveying.ask();
        }
    }

    /// Returns whether the health checks run at once for a new cluster image: always in a small
    /// cluster, and in a large one if the connection, the pending or unread data, or a member's
    /// state has changed.
    static boolean isDue(ClusterImage before, ClusterImage now) {
        return now.instances().size() <= MANY
                || !now.link().equals(before.link())
                || !now.pending().equals(before.pending())
                || !now.unread().equals(before.unread())
                || !standing(now).equals(standing(before));
    }

    private static List<List<Object>> standing(ClusterImage image) {
        return image.members().stream()
                .map(one ->
                        List.<Object>of(
                                one.condition(),
                                one.member().roles(),
                                one.reachability(),
                                one.otherLeader()))
                .toList();
    }

    private static List<List<Object>> cephMembers(ClusterImage image) {
        return image.members().stream()
                .filter(MemberImage::hasManagedCeph)
                .map(one -> List.<Object>of(one.name(), one.condition(), one.answers()))
                .toList();
    }

    /// Schedules new queries of all members and of Ceph's status.
    public void surveyAgain() {
        askingCeph.ask();
        outdated.set(true);
        surveying.ask();
    }

    /// Schedules another run of the health checks, e.g. after a finding was muted or unmuted.
    public void evaluateAgain() {
        evaluation.ask();
    }

    @Override
    public void close() {
        surveying.close();
        askingCeph.close();
        evaluation.close();
    }

    private void askCeph() {
        var newest = cephSource.apply(image);
        if (!newest.equals(ceph)) {
            ceph = newest;
            evaluation.ask();
        }
    }

    private void survey() {
        var now = image;
        if (!(now.link() instanceof Link.Connected) || !now.isRead() || isPending(now)) {
            return;
        }
        if (outdated.getAndSet(false)) {
            rolling.outdate();
        }
        try {
            boolean more = rolling.round(now, time.instant());
            var newest = rolling.survey();
            boolean news = !surveyed || !newest.equals(survey);
            survey = newest;
            if (!more) {
                surveyed = true;
            }
            if (news) {
                evaluation.ask();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isPending(ClusterImage image) {
        return image.pending().stream().anyMatch(HealthChecks.PARTS::contains);
    }

    private void evaluate() {
        var now = image;
        boolean settled =
                now.link() instanceof Link.Interrupted
                        || (!isPending(now) && (surveyed || !now.isRead()));
        HealthState state;
        try {
            var report = mutes.apply(HealthChecks.evaluate(now, survey.with(ceph), time.instant()));
            state = new HealthState.Checked(report, settled, mutes.notice());
        } catch (RuntimeException failure) {
            LOG.error("The health checks failed", failure);
            state = new HealthState.Broken(ErrorTexts.of(failure));
        }
        listener.accept(state);
    }
}
