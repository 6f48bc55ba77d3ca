package dev.pileus.cli.sandbox;

import dev.pileus.base.Subprocess;
import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.sandbox.SandboxFolder.SandboxMember;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/// A Pileus cluster on the local host. Its state stays on disk until it is deleted, so `up` resumes
/// after `down` or after an interrupted `up`.
final class Sandbox {
    private static final Duration STOP = Duration.ofSeconds(40);

    /// The default number of demo instances: two on each of three members.
    private static final int INSTANCES = 6;

    private final SandboxFolder folder;
    private final Function<Path, List<String>> daemon;
    private final Consumer<String> progress;

    /// Creates the controller of the sandbox cluster in a directory.
    ///
    /// @param daemon makes the command line of a daemon from its state directory
    /// @param progress receives progress messages, one line at a time
    Sandbox(SandboxFolder folder, Function<Path, List<String>> daemon, Consumer<String> progress) {
        this.folder = folder;
        this.daemon = daemon;
        this.progress = progress;
    }

    /// Starts stopped members, adds missing ones, and waits until all are in the cluster.
    ///
    /// @param members the minimum number of members; a larger sandbox is not shrunk
    /// @param port the first member's port in a new sandbox; the others use consecutive ports
    /// @param instances the number of demo instances; if absent, six where containers can run
    List<SandboxMember> up(int members, int port, OptionalInt instances) {
        return folder.exclusively(() -> {
            var there = folder.members();
            var first = there.isEmpty() ? port : portOf(there.getFirst());
            var all = folder.members(Math.max(members, there.size()), first);
            checkPorts(all, there);
            folder.make(all.size(), first);
            start(all.stream().filter(one -> !new MemberProcess(one).isRunning()).toList());
            var formation = new SandboxFormation(all, progress);
            formation.form(alone ->
                    new SandboxInstances(alone, progress).prepare(instances.orElse(INSTANCES)));
            try (var cluster = ServerClient.open(ClientSettings.unix(all.getFirst().socket()))) {
                start(instances, new SandboxInstances(cluster, progress));
                formation.awaitRoles(cluster);
            }
            return all;
        });
    }

    /// Starts a standalone server that can join a cluster. Reuses the last server if it is running
    /// and still standalone.
    SandboxMember addServer() {
        return folder.exclusively(() -> {
            var there = folder.members();
            if (there.isEmpty()) {
                throw new CommandException("there is no sandbox in " + folder.path());
            }
            var last = there.getLast();
            if (!new MemberProcess(last).isRunning() || SandboxFormation.isClustered(last)) {
                var first = portOf(there.getFirst());
                last = folder.members(there.size() + 1, first).getLast();
                checkPorts(List.of(last), there);
                folder.make(there.size() + 1, first);
                start(List.of(last));
                SandboxFormation.awaitReady(last);
            }
            return last;
        });
    }

    private void start(OptionalInt wanted, SandboxInstances instances) {
        if (wanted.isPresent()) {
            instances.ensure(wanted.getAsInt());
            return;
        }
        try {
            instances.ensure(INSTANCES);
        } catch (CommandException unable) {
            progress.accept("Without containers: " + unable.getMessage());
        }
    }

    /// Shuts down all members gracefully.
    ///
    /// @param delete whether to remove the data as well
    void down(boolean delete) {
        folder.exclusively(() -> {
            var running =
                    folder.members().stream()
                            .filter(member -> new MemberProcess(member).isRunning())
                            .toList();
            if (!running.isEmpty()) {
                progress.accept("Stopping " + names(running) + " ...");
            }
            stop(running);
            if (delete) {
                folder.members().forEach(member -> new Orphans(member).kill());
                folder.delete();
            }
            return running;
        });
    }

    private void start(List<SandboxMember> stopped) {
        if (!stopped.isEmpty()) {
            progress.accept("Starting " + names(stopped) + " ...");
        }
        stopped.forEach(member -> new MemberProcess(member).start(daemon));
    }

    /// Stops the members in parallel; stopping them one by one would cause needless role handovers.
    private static void stop(List<SandboxMember> running) {
        SandboxInstances.inParallel(running, member -> new MemberProcess(member).stop(STOP));
    }

    /// Fails if the port of a stopped member is in use. An existing sandbox cannot change its
    /// ports, since they are part of the members' cluster addresses.
    private static void checkPorts(List<SandboxMember> all, List<SandboxMember> there) {
        for (var member : all) {
            if (!new MemberProcess(member).isRunning() && LoopbackPorts.isTaken(portOf(member))) {
                throw new CommandException(
                        "something else listens on %s, %s"
                                .formatted(
                                        member.address(),
                                        there.isEmpty()
                                                ? "choose another first port with --port"
                                                : "end it, or make another sandbox with --dir"));
            }
        }
    }

    private static int portOf(SandboxMember member) {
        return Integer.parseInt(member.address().substring(member.address().indexOf(':') + 1));
    }

    private static String names(List<SandboxMember> members) {
        return String.join(", ", members.stream().map(SandboxMember::name).toList());
    }

    /// Checks whether a TCP port of the loopback interface is in use.
    static final class LoopbackPorts {
        private LoopbackPorts() {}

        static boolean isTaken(int port) {
            try (var socket = new ServerSocket()) {
                // Sets SO_REUSEADDR, so that a port whose last connections are still closing counts
                // as free, as it is for a server.
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                return false;
            } catch (IOException taken) {
                return true;
            }
        }
    }

    /// The containers of a member whose daemon has exited. They outlive the daemon by design, but
    /// must be killed before their files are deleted.
    record Orphans(SandboxMember member) {
        private static final int TIMEOUT = 20;

        /// Kills the containers that a stopped member has left running. Does nothing if the LXC
        /// tools are not installed.
        void kill() {
            var containers = member.folder().resolve("lxc");
            if (!Files.isDirectory(containers)) {
                return;
            }
            try (var names = Files.list(containers)) {
                for (var name : names.filter(Files::isDirectory).toList()) {
                    kill(containers, String.valueOf(name.getFileName()));
                }
            } catch (IOException noTools) {
                // Ignores the failure: without the LXC tools, no container can have been started.
            }
        }

        private static void kill(Path containers, String name) throws IOException {
            var command = List.of("lxc-stop", "-k", "-P", containers.toString(), "-n", name);
            try {
                Subprocess.start(new ProcessBuilder(command)).await(Duration.ofSeconds(TIMEOUT));
            } catch (TimeoutException hung) {
                // Goes on with the other containers.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
