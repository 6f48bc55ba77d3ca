package dev.pileus.server.cluster;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.base.Retry;
import dev.pileus.database.Database.ChangeSubscription;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.members.Heartbeats;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.members.RolesService;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Peers;
import dev.pileus.server.peers.ClusterPeers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a member's background tasks: startup announcements, the leader's rounds, and the handover
/// of its database role at shutdown.
public final class MemberTasks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberTasks.class);
    private static final int ANNOUNCEMENTS = 3;

    private final StartupNotice arrival;
    private final Leadership leadership;
    private final RoleHandover departure;
    private final ChangeSubscription table;

    private MemberTasks(
            StartupNotice arrival,
            Leadership leadership,
            RoleHandover departure,
            ChangeSubscription table) {
        this.arrival = arrival;
        this.leadership = leadership;
        this.departure = departure;
        this.table = table;
    }

    /// Starts the tasks.
    ///
    /// @param news announcements to run once at startup, each retried until the database is
    ///   reachable
    /// @param chores the leader's tasks for each round, besides heartbeats and role assignment
    public static MemberTasks start(
            ClusterPeers peers,
            Peers client,
            List<Runnable> news,
            Heartbeats heartbeats,
            RolesService roles,
            List<Runnable> chores) {
        var leadership =
                new Leadership(
                        () -> peers.database().current().leads(),
                        peers.here()::id,
                        heartbeats,
                        roles,
                        chores);
        var table = peers.watchMembers(leadership::wake);
        peers.database().onLeadership(leadership::wake);
        leadership.start();
        var tasks = new ArrayList<>(news);
        tasks.add(() -> announceStart(peers, client));
        return new MemberTasks(
                StartupNotice.start(tasks),
                leadership,
                new RoleHandover(peers, client, roles),
                table);
    }

    /// Notifies the other members of this start. Otherwise a member that returns shortly before the
    /// offline threshold would count as offline until the next heartbeat.
    private static void announceStart(ClusterPeers peers, Peers client) {
        if (!peers.here().isClustered()) {
            return;
        }
        var own = peers.here().id();
        var others =
                peers.database().read(MembersReader::accepted).stream()
                        .filter(member -> member.id() != own)
                        .toList();
        var reached = new HashSet<Long>();
        for (int attempt = 0; attempt < ANNOUNCEMENTS; attempt++) {
            var rest = others.stream().filter(member -> !reached.contains(member.id())).toList();
            reached.addAll(client.askAll(rest, new Started(own)).keySet());
        }
        LOG.info("Announced its start to {} of {} other members", reached.size(), others.size());
    }

    /// Hands over this member's database role, then stops the tasks.
    @Override
    public void close() {
        arrival.close();
        departure.run();
        table.close();
        leadership.close();
    }

    /// Hands over leadership and the vote at a clean shutdown, so that the cluster need not wait to
    /// detect the member's absence.
    private static final class RoleHandover {

        private final ClusterPeers peers;
        private final Peers client;
        private final RolesService roles;

        RoleHandover(ClusterPeers peers, Peers client, RolesService roles) {
            this.peers = peers;
            this.client = client;
            this.roles = roles;
        }

        /// Hands this member's leadership and database vote to other members. Logs a failure
        /// instead of throwing, since the shutdown must continue.
        void run() {
            if (!peers.here().isClustered()) {
                return;
            }
            var own = peers.here().id();
            try {
                client.askAll(
                        peers.book().holders().stream().filter(other -> other.id() != own).toList(),
                        new Departing(own));
                var known = peers.roles();
                var next = known.isLeader(own) ? roles.handLeadOver(own) : known.leader();
                peers.book().holders().stream()
                        .filter(holder -> next.equals(OptionalLong.of(holder.id())))
                        .forEach(leader -> client.ask(leader, new Stopping(own)));
            } catch (RuntimeException e) {
                LOG.warn("Nobody takes over from this member: {}", e.getMessage());
            }
        }
    }

    /// Notifies the other members that a member has started and reached the database.
    @JsonTypeName("MemberTasks.Started")
    record Started(long member) implements Message.Command, Message.Unversioned {
        @Override
        public Duration timeout() {
            return GLANCE;
        }
    }

    /// Tells the members that could become the next leader that a member is about to stop, so that
    /// they give it no database role.
    @JsonTypeName("MemberTasks.Departing")
    record Departing(long member) implements Message.Command, Message.Unversioned {
        @Override
        public Duration timeout() {
            return GLANCE;
        }
    }

    /// Notifies the leader that a member is about to stop.
    @JsonTypeName("MemberTasks.Stopping")
    record Stopping(long member) implements Message.Command, Message.Unversioned {
        @Override
        public Duration timeout() {
            return Duration.ofSeconds(10);
        }
    }

    /// Runs the startup announcements in the background. They need a leader, whose election may
    /// depend on this member, so the daemon must already be serving.
    private static final class StartupNotice implements AutoCloseable {

        private static final Duration PAUSE = Duration.ofSeconds(1);

        private final List<Runnable> news;
        private final Thread thread;

        private StartupNotice(List<Runnable> news) {
            this.news = List.copyOf(news);
            this.thread = Thread.ofVirtual().name("arrival").unstarted(this::run);
        }

        static StartupNotice start(List<Runnable> news) {
            var arrival = new StartupNotice(news);
            arrival.thread.start();
            return arrival;
        }

        private void run() {
            for (var piece : news) {
                if (!tell(piece)) {
                    return;
                }
            }
        }

        private static boolean tell(Runnable piece) {
            while (true) {
                try {
                    piece.run();
                    return true;
                } catch (DatabaseException e) {
                    LOG.info("Waits for the cluster's database: {}", e.getMessage());
                } catch (RuntimeException e) {
                    // Rethrows the error unless the thread was interrupted, which means that the
                    // daemon is stopping.
                    if (!Thread.currentThread().isInterrupted()) {
                        throw e;
                    }
                }
                if (!Retry.pause(PAUSE)) {
                    return false;
                }
            }
        }

        @Override
        public void close() {
            thread.interrupt();
        }
    }
}
