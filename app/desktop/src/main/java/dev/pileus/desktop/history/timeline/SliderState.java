package dev.pileus.desktop.history.timeline;

import dev.pileus.desktop.base.LatestTask;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.map.PastCards;
import dev.pileus.desktop.map.PastMap;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.history.HistoryFault;
import dev.pileus.model.history.timeline.MapDifference;
import dev.pileus.model.history.timeline.MomentComparer;
import dev.pileus.model.history.timeline.MomentComparer.Comparison;
import dev.pileus.model.history.timeline.Overview;
import dev.pileus.model.history.timeline.PastMoment;
import dev.pileus.model.history.timeline.Timeline;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import org.jspecify.annotations.Nullable;

/// The position of the time slider, and the history that was read for it. Reads run in the
/// background, and positions that the slider passes during a read are skipped. FX thread only.
final class SliderState {
    /// The longest time by which the slider's overview (change marks and gaps) may lag behind the
    /// history file.
    private static final Duration LAG = Duration.ofSeconds(5);

    /// How far the slider reaches back.
    enum Range {
        HOUR(Duration.ofHours(1), "timeline.range.hour"),
        DAY(Duration.ofDays(1), "timeline.range.day"),
        WEEK(Duration.ofDays(7), "timeline.range.week"),
        ALL(ChronoUnit.MILLENNIA.getDuration(), "timeline.range.all");

        private final Duration length;
        private final String key;

        Range(Duration length, String key) {
            this.length = length;
            this.key = key;
        }

        Phrase title() {
            return Phrase.of(key);
        }
    }

    /// A past moment with the cluster map and the text that the window shows for it.
    ///
    /// @param recorded whether the history contains the map of that moment
    /// @param words what has changed since, or why that is not known
    record Shown(
            Instant at,
            boolean recorded,
            Phrase words,
            Optional<MapDifference> since,
            PastMap map) {}

    private interface Read<T> {
        T get() throws HistoryFault;
    }

    final ObjectProperty<Range> range = new SimpleObjectProperty<>(Range.DAY);
    final BooleanProperty comparing = new SimpleBooleanProperty();
    private final ObjectProperty<Optional<Overview>> overview = empty();
    private final ObjectProperty<Optional<Phrase>> fault = empty();
    private final ObjectProperty<Optional<Instant>> position = empty();
    private final ObjectProperty<Optional<Shown>> shown = empty();
    private final Timeline timeline;
    private final ObservableValue<ClusterImage> present;
    private final InstantSource time;
    private final Tasks tasks;
    private final Lifetime lifetime;
    private final Consumer<Read<Optional<Overview>>> overviews;
    private @Nullable Visit visit;

    SliderState(
            Timeline timeline,
            ObservableValue<ClusterImage> present,
            InstantSource time,
            Tasks tasks,
            Lifetime lifetime) {
        this.timeline = timeline;
        this.present = present;
        this.time = time;
        this.tasks = tasks;
        this.lifetime = lifetime;
        overviews =
                reader(
                        lifetime,
                        found -> {
                            fault.set(Optional.empty());
                            overview.set(found);
                        },
                        failure -> fault.set(Optional.of(failure)));
        lifetime.follow(range, _ -> refresh());
        lifetime.follow(comparing, _ -> read());
        lifetime.follow(present, _ -> read());
        lifetime.atEnd(this::showLive);
    }

    /// Returns the change marks and recording gaps in the slider's time range; empty while nothing
    /// is recorded.
    ObservableValue<Optional<Overview>> overview() {
        return overview;
    }

    /// Returns why the history overview could not be read; empty if it was read.
    ObservableValue<Optional<Phrase>> fault() {
        return fault;
    }

    /// Returns the moment that the slider points at; empty for the present.
    ObservableValue<Optional<Instant>> position() {
        return position;
    }

    /// Returns the past moment whose history was read last; it may lag behind the slider's
    /// position.
    ObservableValue<Optional<Shown>> shown() {
        return shown;
    }

    void refresh() {
        var length = range.get().length;
        overviews.accept(() -> timeline.overview(length));
    }

    /// Reads the history overview again if it is stale: older than five seconds, or older than a
    /// thousandth of the time span that it covers.
    void refreshIfDue() {
        var fresh =
                overview.get()
                        .filter(last -> {
                            var age = Duration.between(last.to(), time.instant());
                            var length = Duration.between(last.from(), last.to());
                            return age.isPositive()
                                    && age.compareTo(LAG) < 0
                                    && age.compareTo(length.dividedBy(1000)) < 0;
                        });
        if (fresh.isEmpty()) {
            refresh();
        }
    }

    /// Moves the slider to a moment, and widens the time range if the moment lies outside it.
    void show(Instant moment) {
        var age = Duration.between(moment, overview.get().map(Overview::to).orElse(time.instant()));
        if (age.compareTo(range.get().length) > 0) {
            range.set(
                    Arrays.stream(Range.values())
                            .filter(one -> age.compareTo(one.length) < 0)
                            .findFirst()
                            .orElse(Range.ALL));
        }
        position.set(Optional.of(moment));
        read();
    }

    void showLive() {
        if (visit != null) {
            visit.stay.close();
            visit = null;
        }
        position.set(Optional.empty());
        shown.set(Optional.empty());
        comparing.set(false);
    }

    /// Moves the slider to the previous recorded change; leaves it in place if there is none.
    void previous() {
        var from = position.get().orElse(time.instant().plusSeconds(1));
        visit().steps
                .accept(() ->
                        timeline.previous(from)
                                .or(() -> Optional.of(from).filter(time.instant()::isAfter)));
    }

    /// Moves the slider to the next recorded change, or to the present after the last one.
    void next() {
        position.get().ifPresent(from -> visit().steps.accept(() -> timeline.next(from)));
    }

    private void read() {
        position.get().ifPresent(moment -> visit().read(moment));
    }

    private Visit visit() {
        if (visit == null) {
            visit = new Visit();
        }
        return visit;
    }

    /// Loads history for one visit to the past, which lasts from when the slider leaves the present
    /// until it returns. Results that arrive after the return are dropped.
    private final class Visit {
        private final Lifetime stay = lifetime.child();
        private final MomentComparer comparer = new MomentComparer(timeline);
        private final PastCards cards = new PastCards();
        private final Consumer<Read<Shown>> moments =
                reader(stay, found -> shown.set(Optional.of(found)), this::failed);
        private final Consumer<Read<Optional<Instant>>> steps =
                reader(
                        stay,
                        found ->
                                found.ifPresentOrElse(
                                        SliderState.this::show, SliderState.this::showLive),
                        this::failed);

        /// The moment that was last shown, and whether its differences were highlighted; used by
        /// one read at a time.
        private volatile Optional<Marked> last = Optional.empty();

        void read(Instant moment) {
            var image = present.getValue();
            boolean marked = comparing.get();
            moments.accept(() -> drawn(comparer.compare(moment, image), marked));
        }

        /// Builds the map and text for a past moment, or returns the previous result if nothing has
        /// changed, which saves a redraw.
        private Shown drawn(Comparison found, boolean marked) {
            var at = found.moment().at();
            var same = last.filter(old -> old.marked() == marked && old.is(found));
            if (same.isPresent()) {
                return same.get().shown();
            }
            var marks = found.since().filter(_ -> marked).orElse(MapDifference.NONE);
            var next =
                    found.moment() instanceof PastMoment.Recorded(_, var state)
                            ? new Shown(
                                    at,
                                    true,
                                    found.words(),
                                    found.since(),
                                    PastMap.of(at, state, marks, cards))
                            : blank(at, found.words());
            last = Optional.of(new Marked(next, marked));
            return next;
        }

        private void failed(Phrase reason) {
            shown.set(Optional.of(blank(position.get().orElse(time.instant()), reason)));
        }
    }

    private record Marked(Shown shown, boolean marked) {
        boolean is(Comparison found) {
            return shown.recorded()
                    && shown.at().equals(found.moment().at())
                    && shown.since().equals(found.since());
        }
    }

    private static Shown blank(Instant at, Phrase reason) {
        return new Shown(at, false, reason, Optional.empty(), PastMap.blank(at, reason));
    }

    private <T> Consumer<Read<T>> reader(
            Lifetime owner, Consumer<T> found, Consumer<Phrase> failed) {
        return new LatestTask<Read<T>, Runnable>(
                        tasks,
                        "read the timeline",
                        owner,
                        read -> {
                            try {
                                T result = read.get();
                                return () -> found.accept(result);
                            } catch (HistoryFault unreadable) {
                                return () -> failed.accept(unreadable.text());
                            }
                        },
                        Runnable::run,
                        failure -> failed.accept(ErrorTexts.of(failure)))
                ::take;
    }

    private static <T> ObjectProperty<Optional<T>> empty() {
        return new SimpleObjectProperty<>(Optional.empty());
    }
}
