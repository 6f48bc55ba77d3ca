package dev.pileus.desktop.members;

import dev.pileus.desktop.base.LatestTask;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.maintenance.LeftoverInstances;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.PlacedFindings;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks the instances that an evacuation or restore has left stopped. Once they have stayed
/// stopped for 30 s, shows a notice that offers to start them. Use on the FX thread only.
public final class LeftStopped {
    private static final Logger LOG = LoggerFactory.getLogger(LeftStopped.class);

    /// How long the list of stopped instances must stay unchanged before it is reported, since a
    /// booting member starts its instances one after the other.
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Shell shell;
    private final Consumer<List<InstanceKey>> starter;
    private final LatestTask<ClusterImage, Sight> sights;
    private Map<String, List<InstanceKey>> byMember = Map.of();
    private List<InstanceKey> known = List.of();
    private Instant since = Instant.EPOCH;
    private Optional<WindowNotice> notice = Optional.empty();
    private boolean told;

    /// The instances left stopped at one point in time, by member.
    private record Sight(Instant at, Map<String, List<InstanceKey>> byMember) {
        List<InstanceKey> stopped() {
            return byMember.values().stream().flatMap(List::stream).toList();
        }
    }

    /// Starts watching the cluster for instances that an evacuation or restore has left stopped.
    ///
    /// @param starter starts instances and reports the result to the user
    /// @param lifetime the lifetime of the connection
    public LeftStopped(
            Shell shell,
            ShownCluster cluster,
            Tasks tasks,
            Consumer<List<InstanceKey>> starter,
            Lifetime lifetime) {
        this.shell = shell;
        this.starter = starter;
        this.sights =
                new LatestTask<>(
                        tasks,
                        "look for what was left stopped",
                        lifetime,
                        LeftStopped::look,
                        this::take,
                        failure -> LOG.error("Leftovers could not be told", failure));
        lifetime.follow(cluster.image(), sights::take);
        lifetime.atEnd(this::withdraw);
    }

    private static Sight look(ClusterImage image) {
        var byMember = new LinkedHashMap<String, List<InstanceKey>>();
        var findings = PlacedFindings.in(image);
        for (var leftovers : LeftoverInstances.of(image)) {
            var startable =
                    leftovers.stopped().stream().filter(instance -> !isBlocked(instance, findings));
            byMember.put(leftovers.member(), startable.toList());
        }
        return new Sight(image.takenAt(), byMember);
    }

    /// Returns whether an instance is down for lack of a pool or network, which its row says.
    private static boolean isBlocked(InstanceKey instance, PlacedFindings findings) {
        return findings.outageOf(instance)
                .filter(placed -> placed.finding().code() == CheckCode.HALF_CREATED)
                .isPresent();
    }

    /// Returns the instances last seen left stopped on a member.
    List<InstanceKey> on(String member) {
        return byMember.getOrDefault(member, List.of());
    }

    private void take(Sight sight) {
        byMember = sight.byMember();
        var stopped = sight.stopped();
        if (!stopped.equals(known)) {
            known = stopped;
            since = sight.at();
            told = false;
            withdraw();
        }
        if (!told && !known.isEmpty() && !sight.at().isBefore(since.plus(TIMEOUT))) {
            told = true;
            tell(known);
        }
    }

    private void tell(List<InstanceKey> stopped) {
        var text = Phrase.of("plan.leftStopped", InstanceTexts.names(stopped));
        var choice =
                new WindowNotice.Choice(
                        Phrase.of("plan.startAgain.do", stopped.size()),
                        () -> starter.accept(stopped));
        var fresh = new WindowNotice(Tone.CAUTION, text, List.of(choice));
        notice = Optional.of(fresh);
        shell.notices().add(fresh);
    }

    private void withdraw() {
        notice.ifPresent(shell.notices()::remove);
        notice = Optional.empty();
    }
}
