package dev.pileus.desktop.join.cloud;

import dev.pileus.cloud.plan.FoundServer;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.join.cloud.NearbyServers;
import dev.pileus.model.join.cloud.NoticeTexts;
import dev.pileus.model.join.cloud.ServerSearch;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The wizard's side of the search for servers: runs the search in the background, and checks the
/// servers whenever one connects or disconnects. FX thread only.
final class SearchSession {
    private static final Logger LOG = LoggerFactory.getLogger(SearchSession.class);

    /// The status of the search for servers; empty until the search has started.
    final ObjectProperty<Optional<ServerSearch.Status>> status =
            new SimpleObjectProperty<>(Optional.empty());

    final ObjectProperty<NearbyServers> servers = new SimpleObjectProperty<>(NearbyServers.none());
    final BooleanProperty checking = new SimpleBooleanProperty();

    /// Why the search for servers did not start, or why their last check failed.
    final ObjectProperty<Optional<Remark>> failure = new SimpleObjectProperty<>(Optional.empty());

    private final ServerSearch search;
    private final Tasks tasks;
    private final Lifetime lifetime;
    private List<FoundServer> checked = List.of();
    private boolean starting;
    private boolean paused;

    /// Creates a session without starting the search.
    ///
    /// @param lifetime ends the search, and the connections to its servers
    SearchSession(ServerSearch search, Tasks tasks, Lifetime lifetime) {
        this.search = search;
        this.tasks = tasks;
        this.lifetime = lifetime;
        lifetime.atEnd(() ->
                tasks.start(
                        "end the search",
                        new Lifetime(),
                        search::close,
                        failed -> LOG.warn("The search for servers did not end", failed)));
    }

    /// Starts the search with a new passphrase.
    void start() {
        if (starting) {
            return;
        }
        starting = true;
        failure.set(Optional.empty());
        status.set(Optional.empty());
        tasks.start(
                "search for servers",
                lifetime,
                () -> search.start(() -> FxThread.later(this::refresh)),
                _ -> {
                    starting = false;
                    refresh();
                },
                failed -> {
                    starting = false;
                    fail(Phrase.of("cloud.find.unstarted"), failed);
                });
    }

    /// Suspends or resumes the server checks, which occupy ports on the servers that a cluster
    /// build needs.
    void pause(boolean wanted) {
        paused = wanted;
        refresh();
    }

    /// Discards the results of the server checks, so that they run again when checking is resumed.
    void expire() {
        checked = List.of();
        servers.set(servers.get().withoutSurvey());
    }

    /// Adds a server by its address.
    ///
    /// @return why the address was rejected; empty if it was added
    Optional<Phrase> add(String address) {
        var refusal = search.add(address);
        refresh();
        return refusal;
    }

    void refresh() {
        if (starting || lifetime.hasEnded()) {
            return;
        }
        search.status()
                .ifPresent(now -> {
                    status.set(Optional.of(now));
                    if (!paused) {
                        servers.set(servers.get().withCandidates(now.candidates()));
                        if (!now.connected().equals(checked)) {
                            check();
                        }
                    }
                });
    }

    /// Checks all connected servers, unless a check is running.
    void check() {
        if (checking.get() || status.get().isEmpty()) {
            return;
        }
        var connected = status.get().orElseThrow().connected();
        checked = connected;
        checking.set(true);
        failure.set(Optional.empty());
        tasks.start(
                "check servers",
                lifetime,
                () -> search.survey(connected),
                survey -> checkEnded(servers.get().withSurvey(survey)),
                failed -> {
                    fail(Phrase.of("cloud.find.unchecked"), failed);
                    checkEnded(servers.get().withoutSurvey());
                });
    }

    private void checkEnded(NearbyServers now) {
        servers.set(now);
        checking.set(false);
        refresh();
    }

    private void fail(Phrase headline, Throwable failed) {
        LOG.warn("The search for servers failed", failed);
        failure.set(Optional.of(new Remark(Tone.DANGER, headline, NoticeTexts.of(failed))));
    }
}
