package dev.pileus.client.route;

import dev.pileus.base.Deadline;
import dev.pileus.client.route.SshProblem.Kind;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Makes connections through one ssh host. They share the user's master connection if one is open,
/// and otherwise a login of this tunnel's, which the next connection renews after it has ended.
/// Windows' OpenSSH cannot share a login, so there each connection logs in. Thread-safe.
public final class SshTunnel {
    /// How long a busy host may take to start the relay to a socket.
    public static final Duration SESSION_TIME = Duration.ofSeconds(20);

    private static final List<String> UNSHARED = List.of("-oControlPath=none");

    /// The pause after a rejected login, since repeated ones get an address banned.
    private static final Duration AFTER_REJECTION = Duration.ofMinutes(1);

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    private final SshHost host;
    private final List<String> program;
    private final boolean sharing;

    /// Stays below the ten concurrent logins from which sshd drops some by default.
    private final Semaphore logins = new Semaphore(6, true);

    /// Keeps the reads on a daemon's socket to six of the ten sessions that sshd allows a login by
    /// default. The rest is for the events and for changes.
    private final Semaphore reads = new Semaphore(6, true);

    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable SshCommand command;
    private @Nullable SshMaster master;
    private int users;
    private volatile @Nullable Backoff backoff;
    private volatile String daemonSocket = "";

    private record Backoff(SshProblem problem, Deadline end) {}

    private record Login(SshCommand command, List<String> options, @Nullable SshMaster master) {}

    private interface Starter {
        SshChannel start() throws IOException;
    }

    /// Creates a tunnel, and starts nothing yet.
    ///
    /// @param program `ssh` and its first options
    /// @param sharing whether that program supports `ControlMaster`
    public SshTunnel(SshHost host, List<String> program, boolean sharing) {
        this.host = host;
        this.program = List.copyOf(program);
        this.sharing = sharing;
    }

    /// Creates a tunnel over the system's `ssh`.
    public static SshTunnel to(SshHost host) {
        return new SshTunnel(host, program(), File.separatorChar == '/');
    }

    /// Returns `ssh`, with the configuration file that the property `pileus.ssh.config` or the
    /// variable `PILEUS_SSH_CONFIG` names instead of the user's.
    public static List<String> program() {
        var file = System.getProperty("pileus.ssh.config", System.getenv("PILEUS_SSH_CONFIG"));
        return file == null || file.isBlank() ? List.of("ssh") : List.of("ssh", "-F", file);
    }

    public SshHost host() {
        return host;
    }

    /// Registers a user. The shared login ends when the last one calls [#release].
    public void retain() {
        lock.lock();
        try {
            users++;
        } finally {
            lock.unlock();
        }
    }

    public void release() {
        lock.lock();
        try {
            users--;
            if (users == 0 && master != null) {
                master.close();
                master = null;
            }
        } finally {
            lock.unlock();
        }
    }

    /// Runs a read on the daemon's socket, once few enough others are running; blocks.
    ///
    /// @param longestWait after it the read runs regardless, if need be with a login of its own
    public <T> T inTurn(int sessions, Duration longestWait, Supplier<T> read)
            throws InterruptedException {
        boolean hasTurn = reads.tryAcquire(sessions, longestWait.toMillis(), TimeUnit.MILLISECONDS);
        try {
            return read.get();
        } finally {
            reads.release(hasTurn ? sessions : 0);
        }
    }

    /// Returns an unconnected socket that leads to `HOST:PORT`, as the ssh host resolves it.
    public Socket toPort(String address) throws IOException {
        return ChannelSocket.unconnected(limit -> forward(address, limit));
    }

    /// Returns an unconnected socket that leads to the daemon on the ssh host.
    ///
    /// @param path empty to search once, so that a stopped daemon is not replaced by another one
    public Socket toDaemon(String path) throws IOException {
        return ChannelSocket.unconnected(limit -> {
            var channel = relay(path.isEmpty() ? daemonSocket : path);
            daemonSocket = channel.awaitOpen(limit);
            return channel;
        });
    }

    /// Returns an unconnected socket that leads to a socket in the directory of the daemon's.
    public Socket besideDaemon(String name) throws IOException {
        var daemon = daemonSocket;
        if (daemon.isEmpty()) {
            throw new SshException(Kind.NO_SOCKET, host, name);
        }
        return ChannelSocket.unconnected(
                _ -> relay(daemon.substring(0, daemon.lastIndexOf('/') + 1) + name));
    }

    private SshChannel relay(String path) throws IOException, InterruptedException {
        var login = login();
        return open(
                () -> SshChannel.toSocket(login.command(), login.options(), path),
                SshCommand.LOGIN_TIME);
    }

    private SshChannel forward(String address, Duration limit)
            throws IOException, InterruptedException {
        var login = login();
        var own = login.master();
        long logged = own == null ? 0 : own.logSize();
        try {
            return open(() -> SshChannel.toPort(login.command(), login.options(), address), limit);
        } catch (SshException failed) {
            if (!SshLog.isRefusalByMaster(failed.problem().words())) {
                throw failed;
            }
            if (own != null) {
                throw new SshException(SshLog.ofForwarding(host, own.logFrom(logged)));
            }
            // The log of the user's master cannot be read, so a separate login asks for the reason.
            checkBackoff();
            return open(() -> SshChannel.toPort(login.command(), UNSHARED, address), limit);
        }
    }

    private SshChannel open(Starter starter, Duration limit)
            throws IOException, InterruptedException {
        SshChannel channel = null;
        try {
            logins.acquire();
            try {
                checkHostKey();
                channel = starter.start();
                channel.awaitLogin();
            } finally {
                logins.release();
            }
            channel.awaitOpen(limit);
            return channel;
        } catch (IOException | InterruptedException failed) {
            if (channel != null) {
                channel.close();
            }
            if (failed instanceof SshException ssh) {
                backOff(ssh.problem(), Duration.ZERO);
            }
            throw failed;
        }
    }

    private Login login() throws IOException, InterruptedException {
        Login login;
        lock.lockInterruptibly();
        try {
            login = chooseLogin();
        } finally {
            lock.unlock();
        }
        var own = login.master();
        if (own != null) {
            try {
                own.awaitLogin();
            } catch (SshException failed) {
                backOff(failed.problem(), AFTER_FAILURE);
                throw failed;
            }
        }
        return login;
    }

    private Login chooseLogin() throws IOException, InterruptedException {
        if (master != null && master.hasEnded()) {
            backOff(master.problem(), Duration.ZERO);
            master.close();
            master = null;
        }
        checkHostKey();
        if (command == null) {
            command = new SshCommand(program, host);
        }
        if (master == null) {
            if (sharing && command.hasUsersMaster()) {
                return new Login(command, List.of(), null);
            }
            checkBackoff();
            if (!sharing || users == 0) {
                return new Login(command, UNSHARED, null);
            }
            master = new SshMaster(command);
        }
        return new Login(command, List.of(master.option()), master);
    }

    /// Suspends logins: for good after a changed host key.
    private synchronized void backOff(SshProblem problem, Duration usual) {
        var end =
                switch (problem.kind()) {
                    case HOST_KEY_CHANGED -> Deadline.never();
                    case LOGIN_DENIED -> Deadline.in(AFTER_REJECTION);
                    default -> Deadline.in(usual);
                };
        var present = backoff;
        if (present == null || end.left().compareTo(present.end().left()) > 0) {
            backoff = new Backoff(problem, end);
        }
    }

    private void checkHostKey() throws SshException {
        if (backoff instanceof Backoff(var problem, _) && problem.kind() == Kind.HOST_KEY_CHANGED) {
            throw new SshException(problem);
        }
    }

    private void checkBackoff() throws SshException {
        if (backoff instanceof Backoff(var problem, var end) && !end.passed()) {
            throw new SshException(problem);
        }
    }
}
