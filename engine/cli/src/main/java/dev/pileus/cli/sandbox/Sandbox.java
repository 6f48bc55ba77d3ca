package dev.pileus.cli.sandbox;

import dev.pileus.cli.CommandException;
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
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/// A cluster of our engine on this computer. What it holds stays on disk until it is deleted, so
/// `up` after `down`, or after half an `up`, goes on where it was.
final class Sandbox {
    private static final Duration STOP = Duration.ofSeconds(40);

    /// Two on each of three members.
    private static final int INSTANCES = 6;

    private final SandboxFolder folder;
    private final Function<Path, List<String>> daemon;
    private final Consumer<String> progress;

    /// @param daemon makes the command line of a daemon from its state directory
    /// @param progress is told what happens, a line at a time
    Sandbox(SandboxFolder folder, Function<Path, List<String>> daemon, Consumer<String> progress) {
        this.folder = folder;
        this.daemon = daemon;
        this.progress = progress;
    }

    /// Starts what does not run, adds members that are missing, and waits until all are in the
    /// cluster.
    ///
    /// @param members how many at least; a sandbox that is larger stays so
    /// @param port of the first member, for a new sandbox; the others follow
    /// @param instances how many demo instances shall run; absent: a few, where containers can run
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

    /// Starts one more server, which can join a cluster; one that stands alone since the last time
    /// is taken again.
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

    /// Stops all members in order; the data stay.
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

    /// At the same time, as a power cut would: one after the other would move roles in vain.
    private static void stop(List<SandboxMember> running) {
        SandboxInstances.inParallel(running, member -> new MemberProcess(member).stop(STOP));
    }

    /// A sandbox that is there keeps its ports: its members know each other by them.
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

    /// Ports of the loopback interface.
    static final class LoopbackPorts {
        private LoopbackPorts() {}

        static boolean isTaken(int port) {
            try (var socket = new ServerSocket()) {
                // a port whose last connections are still closing is free for a server
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                return false;
            } catch (IOException taken) {
                return true;
            }
        }
    }

    /// Containers of a member whose daemon is gone: they outlive it on purpose, but not their
    /// files.
    record Orphans(SandboxMember member) {
        private static final int TIMEOUT = 20;

        /// Kills them all. Where the tools of liblxc are missing, there are none.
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
                // then nothing can have been started
            }
        }

        private static void kill(Path containers, String name) throws IOException {
            var command = List.of("lxc-stop", "-k", "-P", containers.toString(), "-n", name);
            var process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();
            try {
                if (!process.waitFor(TIMEOUT, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
