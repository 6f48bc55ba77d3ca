package dev.pileus.testkit;

import java.util.Optional;

/// A cluster of our own engine, each member a process, formed by the stock client of Incus.
public final class PileusCluster extends RealCluster {
    /// The `udhcpc` script that applies a DHCP lease, which a distribution's image would include.
    private static final String SETTING_UP =
            """
            #!/bin/sh
            [ "$1" = bound ] || exit 0
            busybox ip address add $ip/$mask dev $interface
            busybox ip route add default via $router
            echo nameserver $dns > /etc/resolv.conf
            """;

    private PileusCluster(ClusterOptions options) {
        super(Peer.PILEUS, options);
    }

    /// Starts a cluster with these options.
    ///
    /// @throws IllegalStateException when the engine cannot run here, saying why
    public static PileusCluster start(ClusterOptions options) {
        var cluster = new PileusCluster(options);
        cluster.form();
        return cluster;
    }

    /// Starts a cluster of the last release with an older schema; see [RealPreviousRelease].
    public static PileusCluster startPreviousRelease(ClusterOptions options) {
        return start(options, PreviousRelease.OLDER_SCHEMA);
    }

    /// Starts a cluster of the latest release; see [RealPreviousRelease].
    public static PileusCluster startLatestRelease(ClusterOptions options) {
        return start(options, PreviousRelease.LATEST);
    }

    /// Starts a cluster of the last release that wrote no `backup.yaml` beside an instance; see
    /// [RealPreviousRelease].
    public static PileusCluster startReleaseWithoutRecords(ClusterOptions options) {
        return start(options, PreviousRelease.WITHOUT_RECORDS);
    }

    private static PileusCluster start(ClusterOptions options, PreviousRelease release) {
        var _ = release.launcher(); // a failed build then leaves no cluster folder
        var cluster = new PileusCluster(options);
        options.members()
                .forEach(member -> cluster.daemon(member).useRelease(Optional.of(release)));
        cluster.form();
        return cluster;
    }

    /// Stops a member's daemon and starts this build in its place, without waiting for it.
    public void upgrade(String member) {
        restart(member, Optional.empty());
    }

    /// Stops a member's daemon and starts that of [#startPreviousRelease] in its place, without
    /// waiting for it.
    public void downgrade(String member) {
        restart(member, Optional.of(PreviousRelease.OLDER_SCHEMA));
    }

    private void restart(String member, Optional<PreviousRelease> release) {
        stopDaemon(member);
        daemon(member).useRelease(release);
        launchDaemon(member);
    }

    /// Returns the host's address in the members' subnet, the only address outside of the cluster
    /// that they can reach. Servers that a test starts listen there. Like all methods for the
    /// members' network, it needs [ClusterOptions#inNamespaces].
    public String hostAddress() {
        return privateSubnet().hostAddress();
    }

    /// Returns the members' subnet, such as `10.231.1.0/24`.
    public String subnet() {
        return privateSubnet().cidr();
    }

    /// Runs `incus` against the first member that is up.
    ///
    /// @return what it printed
    /// @throws CommandFailedException when it fails, with its standard error
    public String incus(String... arguments) {
        return client(arguments);
    }

    @Override
    public String issueTrustToken(String clientName) {
        return lastLine(client("config", "trust", "add", clientName));
    }

    /// Makes an instance request a DHCP lease on eth0, as the images of distributions do.
    public void takeAddress(String name) {
        takeAddress(name, name);
    }

    /// Makes an instance request a DHCP lease on eth0 with the host name `called`.
    public void takeAddress(String name, String called) {
        var member = client("list", name, "-f", "csv", "-c", "L");
        var script =
                member(member)
                        .stateDir()
                        .resolve("storage-pools/default/containers/" + name)
                        .resolve("rootfs/etc/network.sh");
        Command.of("tee", script.toString()).reading(SETTING_UP).output();
        Command.of("chmod", "755", script.toString()).output();
        client(
                "exec",
                name,
                "--",
                "busybox",
                "udhcpc",
                "-n",
                "-q",
                "-i",
                "eth0",
                "-s",
                "/etc/network.sh",
                "-x",
                "hostname:" + called);
    }
}
