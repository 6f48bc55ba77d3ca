package dev.pileus.desktop.cluster.figures;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.history.ClusterHistory;
import dev.pileus.desktop.wizards.WizardDialog;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.history.HistorySubject;
import dev.pileus.model.history.usage.MemberUsageLog;
import dev.pileus.model.history.usage.PrometheusClient;
import dev.pileus.model.history.usage.PrometheusSetting;
import dev.pileus.model.history.usage.UsageHistory;
import dev.pileus.model.history.usage.UsageMark;
import dev.pileus.model.history.usage.UsageRange;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

/// What the usage charts of one connection share: the console's readings, the recorded events and
/// the Prometheus. FX thread only.
final class UsageSources {
    /// The most history entries of one subject that are searched for marks.
    private static final int MOST_ENTRIES = 1000;

    final InstantSource time;
    final ObjectProperty<Optional<PrometheusSetting>> prometheus =
            new SimpleObjectProperty<>(Optional.empty());
    final ObjectProperty<UsageRange> range = new SimpleObjectProperty<>(UsageRange.HOUR);

    private final ClusterContext context;
    private final ClusterHistory history;
    private final Path configuration;
    private final MemberUsageLog members = new MemberUsageLog();
    private boolean loaded;

    UsageSources(
            ClusterContext context,
            ClusterHistory history,
            Path configuration,
            InstantSource time) {
        this.context = context;
        this.history = history;
        this.configuration = configuration;
        this.time = time;
        context.lifetime()
                .follow(context.cluster().image(), image -> members.add(image, time.instant()));
    }

    /// Reads the saved Prometheus in the background, once.
    void load() {
        if (!loaded) {
            loaded = true;
            var image = context.image();
            context.start(
                    "read the Prometheus setting",
                    () -> PrometheusSetting.read(file(image)),
                    prometheus::set,
                    failure ->
                            context.shell()
                                    .tell(
                                            Tone.CAUTION,
                                            Phrase.of(
                                                    "figures.prometheus.unreadable",
                                                    String.valueOf(failure.getMessage()))));
        }
    }

    void setUp() {
        WizardDialog.open(
                context.shell(),
                context.lifetime(),
                close -> new PrometheusWorkflow(context, this, close));
    }

    /// Returns the file of the setting. Blocks, on any thread.
    Path file(ClusterImage image) {
        return PrometheusSetting.file(configuration, image);
    }

    /// Creates a client, on any thread.
    PrometheusClient client(String address) {
        return new PrometheusClient(
                address, context.connection().route(), PrometheusClient.TIMEOUT);
    }

    UsageHistory recent(Subject subject) {
        return UsageHistory.recent(
                subject instanceof Entity.Instance(var project, var name)
                        ? context.cluster().states().usage().samples(new InstanceKey(project, name))
                        : members.samples(subject.name()),
                time.instant());
    }

    /// Calls a listener now and with each reading, until `shown` ends.
    void followReadings(Subject subject, Lifetime shown, Consumer<ClusterImage> listener) {
        var states = context.cluster().states();
        if (subject instanceof Entity.Instance(var project, var name)) {
            states.favour(new InstanceKey(project, name), shown);
        }
        shown.follow(states.image(), listener);
    }

    /// Passes on a subject's marks, newest first, whenever the history changes.
    void followMarks(Subject subject, Lifetime shown, Consumer<List<UsageMark>> listener) {
        var about =
                subject instanceof Entity.Instance(var project, var name)
                        ? new HistorySubject(HistorySubject.Kind.INSTANCE, project, name)
                        : HistorySubject.member(subject.name());
        // The history reports its faults itself.
        var reader = history.reader(shown, listener, _ -> {});
        shown.follow(
                history.revision(),
                _ ->
                        reader.accept(store ->
                                store.about(about, MOST_ENTRIES).stream()
                                        .flatMap(entry -> UsageMark.of(entry).stream())
                                        .toList()));
    }
}
