package dev.pileus.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/// One simulated server of [BareHosts]. It runs this machine's programs from an overlay file system
/// that takes its writes, with systemd or, in [SeparateHosts], a script as process 1. `eth0` is on
/// the test LAN; `eth1` is on a second LAN, and is down.
public final class BareHost {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /// The exit code with which `init.sh` asks for a new boot.
    private static final int REBOOT = 133;

    /// The program that is process 1.
    enum Init {
        SYSTEMD,
        SCRIPT
    }

    private final BareLan lan;
    private final Init init;
    private final String name;
    private final int number;
    private final Path home;
    private volatile @Nullable Process namespaces;
    private volatile @Nullable BareDaemon daemon;

    BareHost(BareLan lan, Init init, String name, int number) {
        this.lan = lan;
        this.init = init;
        this.name = name;
        this.number = number;
        this.home = lan.root().resolve(name);
        Command.of("mkdir", "-p", "-m", "755", home + "/disks").output();
        BareDaemon.writeAdminTool(home.resolve("pileus-engine"));
    }

    public String name() {
        return name;
    }

    /// Returns the IPv4 address of `eth0`.
    public String address() {
        return BareLan.address(number);
    }

    /// Returns a command that runs as root on this host until the host is next powered off.
    public Command command(String... words) {
        var target = Stream.of(name, Long.toString(firstProcess().pid()));
        return lan.script("enter", Stream.concat(target, Stream.of(words)).toList());
    }

    /// Runs a command as root on this host, and returns its standard output; see
    /// [Command#output()].
    public String run(String... words) {
        return command(words).output();
    }

    /// Starts a command without waiting for its end.
    public RunningCommand spawn(String... words) {
        return new RunningCommand(BareLan.start(command(words).words()));
    }

    /// Writes a file of this host, and creates its directory.
    public void write(String file, String text) {
        command("sh", "-ec", "mkdir -p \"$(dirname \"$0\")\"; cat >\"$0\"", file)
                .reading(text)
                .output();
    }

    /// Attaches an empty disk, which other hosts cannot open, and returns its path on this host.
    public String addDisk(long bytes) {
        return addDisk(bytes, 0);
    }

    /// Attaches a disk with a GPT and two empty partitions, `p1` and `p2` after the returned path.
    public String addPartitionedDisk(long bytes) {
        return addDisk(bytes, 2);
    }

    private String addDisk(long bytes, int partitions) {
        var attached = lan.script("disk", List.of(name, "" + bytes, "" + partitions)).run();
        var loop = attached.output().strip();
        if (!loop.isEmpty()) {
            lan.register("loop", loop);
        }
        if (attached.exitCode() != 0) {
            throw new IllegalStateException("Cannot attach a disk: " + attached.errors());
        }
        if (isOn()) {
            var devices = "/proc/" + firstProcess().pid() + "/root/dev";
            Command.of("sh", "-c", "cp -an \"$0\"/disks/loop$1* \"$2\"", "" + home, loop, devices)
                    .output();
        }
        return "/dev/loop" + loop;
    }

    /// Enables and starts `pileus-engine.service`, and waits until the daemon answers.
    public void startEngine() {
        beginDaemon(BareDaemon.ENGINE);
        awaitDaemon();
    }

    /// Enables and starts Incus 7 as `incus.service`, and waits until the daemon answers.
    public void startIncus() {
        beginDaemon(BareDaemon.INCUS);
        awaitDaemon();
    }

    void beginDaemon(BareDaemon chosen) {
        if (chosen == BareDaemon.ENGINE) {
            PileusScript.requireCurrentEngine();
        }
        DaemonStarts.announce(name);
        daemon = chosen;
        if (init == Init.SYSTEMD) {
            chosen.start(this);
        } else {
            chosen.startWithoutSystemd(this);
        }
    }

    /// Waits until the daemon answers. After a boot, a cluster member may not answer until its
    /// cluster has a quorum.
    public void awaitDaemon() {
        var ready = incus("query", "/internal/ready").within(TIMEOUT);
        try {
            waiting("the daemon")
                    .until(() -> Files.exists(socket()) && ready.run().exitCode() == 0);
        } catch (ConditionTimeoutException e) {
            throw new IllegalStateException("The daemon of " + name + " is down:\n" + journal(), e);
        }
    }

    /// Returns the path at which the test reaches the Unix socket of the daemon.
    public Path socket() {
        return home.resolve(daemon().stateDir()).resolve("unix.socket");
    }

    /// Returns a command that runs the Incus 7 client, or `lxc` for LXD, against the host's daemon.
    public Command incus(String... arguments) {

        return command(
                Stream.concat(daemon().client(), Stream.of(arguments)).toArray(String[]::new));
    }

    /// Imports the [GuestImage] with the alias `busybox`.
    public void importBusybox() {
        try {
            var folder = Files.createTempDirectory(home.resolve("pileus"), "image");
            var tarball = "/var/lib/" + home.relativize(GuestImage.write(folder));
            incus("image", "import", tarball, "--alias", "busybox").output();
            Command.of("rm", "-r", folder.toString()).output();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write the image", e);
        }
    }

    /// Returns whether the host runs. `systemctl poweroff` and `systemctl reboot` both end it.
    public boolean isOn() {
        var running = namespaces;
        return running != null && running.isAlive();
    }

    /// Simulates a power failure by killing all processes of the host at once. Files and disks
    /// stay, including writes that were not synced.
    public synchronized void powerOff() {
        var running = namespaces;
        if (running != null) {
            lan.script("power-off", List.of(name, lan.switchNamespace(), "" + number)).output();
            running.onExit().join();
            namespaces = null;
        }
    }

    /// Boots the host unless it runs, and waits until systemd has started the enabled units; see
    /// [#awaitDaemon()].
    public void powerOn() {
        synchronized (this) {
            if (isOn()) {
                return;
            }
            powerOff();
            beginBoot();
        }
        awaitBoot();
    }

    /// Shuts the host down cleanly through systemd, and boots it again.
    public void reboot() {
        // Ignores the exit code: the shutdown may kill `systemctl` before it returns.
        command("systemctl", "--no-block", "start", "poweroff.target").run();
        waiting("the shutdown").until(() -> !isOn());
        powerOn();
    }

    /// Returns whether the host has gone down for a reboot, which [#powerOn()] completes.
    boolean awaitsBoot() {
        var ended = namespaces;
        return ended != null && !ended.isAlive() && ended.exitValue() == REBOOT;
    }

    /// Takes a host that has powered itself off from the LAN. Sockets that are still closing would
    /// keep its address answering for minutes.
    synchronized void unplugIfHalted() {
        if (!isOn() && !awaitsBoot()) {
            powerOff();
        }
    }

    /// Drops all packets of `eth0`, whose link stays up, until [#reconnect()] or the next boot.
    public void cutOff() {
        lan.configureSwitch("link set port%d-0 nomaster\n".formatted(number));
    }

    public void reconnect() {
        plugInto("lan0");
    }

    void plugInto(String bridge) {
        lan.configureSwitch("link set port%d-0 master %s\n".formatted(number, bridge));
    }

    /// Returns the last 2,000 lines of the journal of all boots, also while the host is off.
    public String journal() {
        if (init == Init.SCRIPT) {
            return Command.of("tail", "-n2000", home + "/upper/var/log/testkit.log").run().output();
        }
        var folder = "--directory=" + home.resolve("upper/var/log/journal");
        return Command.of("journalctl", folder, "--no-pager", "--lines=2000").run().output();
    }

    void beginBoot() {
        var arguments = List.of(name, lan.switchNamespace(), "" + number, address(), init.name());
        namespaces = BareLan.start(lan.script("power-on", arguments).words());
    }

    void awaitBoot() {
        var lines = new ArrayList<String>();
        if (namespaces().inputReader(UTF_8).lines().peek(lines::add).noneMatch("booting"::equals)) {
            throw new IllegalStateException(name + " does not boot: " + String.join("\n", lines));
        }
        if (init == Init.SCRIPT) {
            var booted = Path.of("/proc/" + firstProcess().pid(), "root/run/testkit/booted");
            waiting("the boot").until(() -> Files.exists(booted));
            return;
        }
        var listening = Path.of("/proc/" + firstProcess().pid(), "root/run/systemd/private");
        waiting("systemd").until(() -> !isOn() || Files.exists(listening));
        var state = command("systemctl", "is-system-running");
        waiting("the boot")
                .until(() -> state.run().output().strip(), Set.of("running", "degraded")::contains);
    }

    private ConditionFactory waiting(String what) {
        return await(what + " of " + name)
                .atMost(TIMEOUT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200));
    }

    private Process namespaces() {
        var running = namespaces;
        if (running == null) {
            throw new IllegalStateException(name + " is off");
        }
        return running;
    }

    private ProcessHandle firstProcess() {
        return namespaces()
                .children()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name + " is off"));
    }

    private BareDaemon daemon() {
        var started = daemon;
        if (started == null) {
            throw new IllegalStateException("No daemon was started on " + name);
        }
        return started;
    }
}
