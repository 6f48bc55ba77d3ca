package dev.pileus.cloud.session;

import dev.pileus.client.HostAddress;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.discovery.Announcement;
import dev.pileus.cloud.session.JoinDialer.Admitted;
import dev.pileus.cloud.session.JoinDialer.Duplicate;
import dev.pileus.cloud.session.JoinDialer.Joiner;
import dev.pileus.cloud.session.JoinDialer.Refused;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Keeps an initiator connected to the server at one address, on a thread of its own. Thread-safe.
final class AddressWatch {
    private static final int LONGEST_PAUSE_SECONDS = 5;

    private final HostAddress address;
    private final JoinDialer dialer;
    private final Runnable changed;
    private final Thread thread = Thread.ofVirtual().name("cloud-lookup").unstarted(this::run);
    private final Semaphore wakeUps = new Semaphore(0);
    private final Set<String> announcements = new HashSet<>();
    private String latestAnnouncement = "";
    private volatile State state;
    private volatile boolean added;
    private volatile boolean everAdmitted;
    private volatile boolean searching = true;

    /// The state of the connection to the server at one address, from best to worst.
    enum Stage {
        CONNECTED,
        JOINED,
        REFUSED,
        /// The server is connected at another of its addresses.
        DUPLICATE,
        TRYING,
        UNREACHABLE
    }

    record State(Stage stage, Joiner joiner, Optional<CloudHost> host, Optional<Notice> problem) {
        static State of(Stage stage, Joiner joiner) {
            return new State(stage, joiner, Optional.empty(), Optional.empty());
        }

        static State of(Stage stage, Joiner joiner, Notice problem) {
            return new State(stage, joiner, Optional.empty(), Optional.of(problem));
        }
    }

    AddressWatch(HostAddress address, JoinDialer dialer, Runnable changed) {
        this.address = address;
        this.dialer = dialer;
        this.changed = changed;
        state =
                State.of(
                        Stage.TRYING,
                        new Joiner(address.toString(), address.host(), address.host(), ""));
    }

    State state() {
        return state;
    }

    /// Returns whether the administrator has typed this address.
    boolean isAdded() {
        return added;
    }

    /// Marks the address as typed by the administrator and connects at once. From then on it is
    /// also retried after a refusal, since a restarted `cloud join` may not be announced by mDNS.
    synchronized void add() {
        added = true;
        wake();
    }

    /// Connects to the address in response to an mDNS announcement, unless that announcement was
    /// seen before.
    synchronized void announce(Announcement announcement) {
        if (!announcements.add(announcement.id())) {
            return;
        }
        latestAnnouncement = announcement.id();
        if (thread.getState() == Thread.State.NEW) {
            var name = Greeting.printable(announcement.name());
            var version = Greeting.printable(announcement.version());
            state =
                    State.of(
                            Stage.TRYING,
                            new Joiner(announcement.id(), name, address.host(), version));
        }
        wake();
    }

    /// Returns whether the address is listed only because of this mDNS announcement: it was not
    /// typed, and has never been connected.
    synchronized boolean dependsOn(Announcement announcement) {
        return !added && !everAdmitted && latestAnnouncement.equals(announcement.id());
    }

    /// Stops reconnecting, but keeps the current connection open.
    void stopSearching() {
        searching = false;
        wakeUps.release();
    }

    void close() {
        searching = false;
        thread.interrupt();
        state.host().ifPresent(CloudHost::close);
    }

    private void wake() {
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        } else {
            wakeUps.release();
        }
    }

    private void run() {
        try {
            int pause = 0;
            while (searching) {
                boolean retry = isConnectedElsewhere() || attempt();
                pause = Math.min(pause + 1, LONGEST_PAUSE_SECONDS);
                if (retry) {
                    var _ = wakeUps.tryAcquire(pause, TimeUnit.SECONDS);
                } else {
                    wakeUps.acquire();
                }
                wakeUps.drainPermits();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isConnectedElsewhere() {
        return state.stage() == Stage.DUPLICATE && dialer.isConnected(state.joiner().id());
    }

    /// Connects to the server, and blocks until the attempt fails or the connection ends.
    ///
    /// @return whether to retry without a new announcement or a request by the administrator
    private boolean attempt() throws InterruptedException {
        try {
            return switch (dialer.dial(address)) {
                case Admitted admitted -> hold(admitted);
                case Duplicate(var joiner) -> {
                    publish(State.of(Stage.DUPLICATE, joiner));
                    yield true;
                }
                case Refused(var joiner, var problem, var isFinal) -> {
                    publish(State.of(Stage.REFUSED, joiner, problem));
                    yield added || !isFinal;
                }
            };
        } catch (IOException e) {
            var joiner = state.joiner();
            var problem =
                    everAdmitted
                            ? Notice.error("session.lookup.lost", joiner.name())
                            : Notice.error(
                                    "session.lookup.unreachable",
                                    address.toString(),
                                    ConnectionFailure.reason(e));
            publish(State.of(Stage.UNREACHABLE, joiner, problem));
            return true;
        }
    }

    private boolean hold(Admitted admitted) throws InterruptedException {
        var joiner = admitted.joiner();
        everAdmitted = true;
        try (var host = admitted.host()) {
            publish(new State(Stage.CONNECTED, joiner, Optional.of(host), Optional.empty()));
            if (host.awaitEnd()) {
                publish(
                        State.of(
                                Stage.JOINED,
                                joiner,
                                Notice.info("session.lookup.joined", joiner.name())));
                return false;
            }
            publish(
                    State.of(
                            Stage.UNREACHABLE,
                            joiner,
                            Notice.error("session.lookup.lost", joiner.name())));
            return true;
        } finally {
            dialer.release(joiner.id());
        }
    }

    private void publish(State next) {
        if (!next.equals(state) || dialer.isExhausted()) {
            state = next;
            changed.run();
        }
    }
}
