package dev.pileus.desktop.compare;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.compare.Comparison;
import dev.pileus.model.compare.ComparisonRow;
import dev.pileus.model.compare.HostReadings;
import dev.pileus.model.compare.MemberAnswers;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

/// Compares the members when the tab is shown or the user asks: first their daemons, and then their
/// hosts, which take longer. It also gives plans and Health the ID ranges. FX thread only.
final class CompareSession {
    /// How long a result is shown again without asking the members.
    private static final Duration RECENT = Duration.ofMinutes(1);

    /// The newest result, which stays in an open tab while the next is read.
    final ObjectProperty<Optional<Result>> result = new SimpleObjectProperty<>(Optional.empty());

    /// What is being read, or why it has failed; empty otherwise.
    final ObjectProperty<Optional<Phrase>> progress = new SimpleObjectProperty<>(Optional.empty());

    private final ClusterContext context;
    private final Supplier<SavedHosts> hosts;
    private final InstantSource time;
    private final Consumer<Record> observations;
    private final Runnable checkHealth;
    private List<ComparisonRow> mattering = List.of();
    private Lifetime reading;
    private boolean visible;
    private Instant outdatedAt = Instant.MIN;
    private Optional<HostSettings> comparedWith = Optional.empty();
    private Set<String> comparedMembers = Set.of();
    private List<Object> idRangesFor = List.of();

    record Result(Comparison comparison, boolean hasHostAccess, Instant at) {}

    private record FirstStage(MemberAnswers answers, Result result) {}

    /// Creates a session that asks nothing yet.
    ///
    /// @param hosts never called on the FX thread
    /// @param checkHealth runs when other differences matter than before
    CompareSession(
            ClusterContext context,
            Supplier<SavedHosts> hosts,
            InstantSource time,
            Consumer<Record> observations,
            Runnable checkHealth) {
        this.checkHealth = checkHealth;
        this.context = context;
        this.hosts = hosts;
        this.time = time;
        this.observations = observations;
        reading = context.lifetime().child();
    }

    void setVisible(boolean shown) {
        visible = shown;
        if (shown && time.instant().isAfter(outdatedAt)) {
            outdatedAt = Instant.MIN;
            result.set(Optional.empty()); // it may ask for a reboot that has been done since
            follow(context.image());
        }
    }

    /// Starts a comparison that has waited for the image, or whose members or host access have
    /// changed. Drops a result for other members.
    void follow(ClusterImage image) {
        if (!Collections.disjoint(image.pending(), MemberAnswers.PARTS)) {
            return;
        }
        var members = Set.copyOf(image.memberNames());
        if (!members.equals(comparedMembers)) {
            comparedMembers = members;
            reading.close();
            result.set(Optional.empty());
            outdatedAt = Instant.MIN;
        }
        if (visible && (outdatedAt.equals(Instant.MIN) || !settings(image).equals(comparedWith))) {
            compare();
        }
        settings(image)
                .filter(HostSettings::reachesHosts)
                .ifPresent(access -> readIdRanges(image, access));
    }

    private static Optional<HostSettings> settings(ClusterImage image) {
        return image.observations().get(HostSettings.class);
    }

    /// Starts a new comparison, and abandons one that is under way.
    void compare() {
        var image = context.image();
        reading.close();
        reading = context.lifetime().child();
        outdatedAt = time.instant().plus(RECENT);
        comparedWith = settings(image);
        progress.set(Optional.of(Phrase.of("compare.reading")));
        context.tasks()
                .start(
                        "compare members",
                        reading,
                        () -> askMembers(image),
                        first -> readHosts(first, image),
                        this::fail);
    }

    private FirstStage askMembers(ClusterImage image) throws InterruptedException {
        var answers = MemberAnswers.ask(context.server(), image);
        boolean hasAccess = hosts.get().known().filter(HostSettings::reachesHosts).isPresent();
        return new FirstStage(
                answers, new Result(answers.compare(HostReadings.NONE), hasAccess, time.instant()));
    }

    private void readHosts(FirstStage first, ClusterImage image) {
        if (!first.result().hasHostAccess()) {
            finish(first.result());
            return;
        }
        // An earlier result with hosts stays, so that their rows do not vanish for a moment. That
        // all are equal is said only once the hosts are read too.
        if (result.get().filter(Result::hasHostAccess).isEmpty()
                && !first.result().comparison().notable().isEmpty()) {
            result.set(Optional.of(first.result()));
        }
        progress.set(Optional.of(Phrase.of("compare.readingHosts")));
        context.tasks()
                .start(
                        "compare hosts",
                        reading,
                        () ->
                                first.answers()
                                        .compare(HostReadings.read(hosts.get().hosts(), image)),
                        comparison -> finish(new Result(comparison, true, first.result().at())),
                        this::fail);
    }

    private void finish(Result complete) {
        result.set(Optional.of(complete));
        progress.set(Optional.empty());
        publish(complete.comparison().hosts());
        var rows = complete.comparison().rows(ComparisonRow.Weight.MATTERS);
        if (!rows.equals(mattering)) {
            mattering = rows;
            checkHealth.run();
        }
    }

    private void publish(HostReadings readings) {
        observations.accept(readings);
        observations.accept(readings.idRoom());
    }

    private void fail(Throwable failure) {
        outdatedAt = time.instant();
        progress.set(Optional.of(ErrorTexts.of(failure)));
    }

    /// Reads the ID ranges once for each host access and number of members, if they are needed.
    private void readIdRanges(ClusterImage image, HostSettings access) {
        List<Object> occasion = List.of(access, image.members().size());
        if (!occasion.equals(idRangesFor) && HostReadings.needsIdRanges(image)) {
            idRangesFor = occasion;
            context.start(
                    "read ID ranges",
                    () -> HostReadings.readIdRanges(hosts.get().hosts(), image),
                    this::publish,
                    context::report);
        }
    }
}
