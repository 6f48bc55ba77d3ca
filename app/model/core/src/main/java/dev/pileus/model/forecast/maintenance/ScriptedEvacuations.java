package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberReport;
import dev.pileus.model.forecast.placement.LeavingMembers;
import dev.pileus.model.forecast.placement.PlacementForecast;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Caches the newest evacuation forecasts made with a placement scriptlet. Plans are recomputed on
/// every cluster update and every drag, but few updates change the scriptlet's inputs. Thread-safe.
final class ScriptedEvacuations {
    private static final int MOST = 16;

    /// The member count above which a cached forecast is reused for up to `REPORT_AGE` even if the
    /// members' resource reports have changed. In so large a cluster, some report changes all the
    /// time.
    private static final int LARGE = 50;

    private static final Duration REPORT_AGE = Duration.ofSeconds(10);

    private static final Deque<SoftReference<Entry>> NEWEST = new ArrayDeque<>();

    private record Entry(
            List<Object> inputs,
            List<MemberReport> reports,
            Instant at,
            List<InstanceForecast> forecasts) {}

    private ScriptedEvacuations() {}

    /// Returns the cached evacuation forecasts for the forecaster's inputs, or computes and caches
    /// them.
    static List<InstanceForecast> of(
            EvacuationForecaster forecaster, Supplier<List<InstanceForecast>> compute) {
        var image = forecaster.image();
        var inputs = inputs(forecaster);
        var reports =
                forecaster.scriptlet().mayAskMembers() ? reports(image) : List.<MemberReport>of();
        for (var entry : entries()) {
            if (entry.inputs().equals(inputs) && suits(entry, reports, image.takenAt())) {
                return entry.forecasts();
            }
        }
        var forecasts = compute.get();
        // Does not cache the result of an interrupted run, which looks like a scriptlet timeout.
        if (!Thread.currentThread().isInterrupted()) {
            remember(new Entry(inputs, reports, image.takenAt(), forecasts));
        }
        return forecasts;
    }

    private static boolean suits(Entry entry, List<MemberReport> reports, Instant now) {
        return entry.reports().equals(reports)
                || (reports.size() > LARGE
                        && now.isAfter(entry.at())
                        && now.isBefore(entry.at().plus(REPORT_AGE))
                        && !entry.reports().contains(MemberReport.NONE));
    }

    /// Returns the cache key: all inputs of a forecast except the members' resource reports, those
    /// that are quick to compare first.
    private static List<Object> inputs(EvacuationForecaster forecaster) {
        var image = forecaster.image();
        return List.of(
                forecaster.member(),
                forecaster.mode(),
                forecaster.scriptlet(),
                forecaster.scriptedAtOnce(),
                LeavingMembers.in(image),
                image.pending(),
                image.unread(),
                image.isRestricted(),
                image.server(),
                image.operations().stream()
                        .filter(PlacementForecast::creates)
                        .map(Operation::location)
                        .toList(),
                image.members().stream().map(MemberImage::member).toList(),
                image.definitions(),
                image.instancesOn(forecaster.member()),
                forecaster.scriptlet().mayListInstances() ? image.instances() : counts(image));
    }

    /// Returns the number of instances by member and project.
    private static Map<String, Map<String, Long>> counts(ClusterImage image) {
        return image.instances().stream()
                .collect(
                        Collectors.groupingBy(
                                Instance::location,
                                Collectors.groupingBy(Instance::project, Collectors.counting())));
    }

    private static List<MemberReport> reports(ClusterImage image) {
        return image.members().stream()
                .filter(member -> member.condition() == MemberStatus.ONLINE)
                .map(one ->
                        one.load().map(MemberImage.MemberLoad::report).orElse(MemberReport.NONE))
                .toList();
    }

    private static synchronized List<Entry> entries() {
        return NEWEST.stream().map(SoftReference::get).filter(Objects::nonNull).toList();
    }

    private static synchronized void remember(Entry entry) {
        NEWEST.addFirst(new SoftReference<>(entry));
        if (NEWEST.size() > MOST) {
            NEWEST.removeLast();
        }
    }
}
