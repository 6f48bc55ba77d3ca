package dev.pileus.testkit;

import dev.pileus.api.Json;

/// Containers that serve their own name over HTTP on port 80, for tests of published ports.
public record WebGuests(RealCluster cluster, ServiceHosts hosts) {
    /// Starts OVN with `m1` as the gateway, whose host reaches `ovn0` at `192.0.2.128/28`.
    public void startOvn() {
        cluster.client("cluster", "role", "add", "m1", "ovn-chassis");
        hosts.startOvn();
        hosts.run(
                "m1",
                "ip address add 192.0.2.1/24 dev br-uplink && ip link set br-uplink up && ip route add 192.0.2.128/28 via 192.0.2.10");
        cluster.client("network", "set", "uplink", "ipv4.routes=192.0.2.128/28");
    }

    /// Gives a running container an address in a /24, and starts its web server, whose process ID
    /// is then in `/www/pid`.
    public void serve(String name, String address) {
        var pid =
                Json.mapper()
                        .readTree(cluster.client("query", "/1.0/instances/" + name + "/state"))
                        .path("pid")
                        .asString();
        // The userspace datapath of Open vSwitch does not complete offloaded checksums.
        Command.of("nsenter", "--target", pid, "--net", "ethtool", "--offload", "eth0", "tx", "off")
                .output();
        cluster.client(
                "exec",
                name,
                "--",
                "sh",
                "-ec",
                """
                busybox ip address add $1/24 dev eth0
                busybox ip link set eth0 up
                busybox ip route add default via ${1%.*}.1
                busybox mkdir -p /www
                echo $0 >/www/index.html
                busybox setsid busybox httpd -f -h /www </dev/null >/dev/null 2>&1 &
                echo $! >/www/pid
                """,
                name,
                address);
    }

    /// Returns the page that a member's host gets from `ADDRESS:PORT`; empty if it gets none.
    public String fetch(String member, String authority) {
        return hosts.run(
                        member,
                        "curl --silent --noproxy '*' --max-time 2 http://"
                                + authority
                                + "/ || true")
                .strip();
    }
}
