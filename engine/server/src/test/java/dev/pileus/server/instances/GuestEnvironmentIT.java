package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.StockClients;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a container finds around it: mounts, CPUs, variables and the guest socket.
@StockClients
@RealContainers
class GuestEnvironmentIT {
    @TempDir static Path folder;
    private static LoneServer server;

    @BeforeAll
    static void startMember() throws IOException {
        server = LoneServer.start(folder);
    }

    @AfterAll
    static void stopMember() {
        server.close();
    }

    @AfterEach
    void deleteAll() {
        server.incus("list", "-f", "csv", "-c", "n")
                .lines()
                .forEach(name -> server.incus("delete", name, "--force"));
    }

    @Test
    void aPrivilegedContainerHasTheKernelsSettingsReadOnly() {
        server.incus(
                "launch",
                "busybox",
                "c1",
                "-q",
                "-c",
                "security.privileged=true",
                "-c",
                "security.guestapi=false");
        assertThat(shell("c1", "cat /proc/mounts"))
                .containsPattern(" /proc/sys proc ro,")
                .containsPattern(" /sys sysfs ro,")
                .doesNotContain("/dev/lxd", "/dev/incus");
    }

    @Test
    void commandsGetTheCurrentVariablesAndBeginAtHome() throws IOException {
        server.incus("launch", "busybox", "c1", "-q", "-c", "environment.PADDED=a ");
        assertThat(Files.readString(process("c1").resolve("environ"))).contains("PADDED=a \0");
        assertThat(shell("c1", "pwd")).isEqualTo("/root");
        Files.delete(server.rootfs("c1").resolve("root"));
        Files.createDirectory(server.rootfs("c1").resolve("snap"));
        assertThat(shell("c1", "pwd; echo $PATH")).startsWith("/\n").endsWith(":/bin:/snap/bin");

        server.incus("config", "set", "c1", "environment.HOME=/tmp", "environment.LANG=ja_JP");
        assertThat(shell("c1", "pwd; echo $LANG")).isEqualTo("/tmp\nja_JP");
        assertThat(
                        server.incus(
                                "exec",
                                "c1",
                                "--env",
                                "HOME=/gone",
                                "--",
                                "sh",
                                "-c",
                                "pwd; echo $HOME"))
                .isEqualTo("/\n/gone");
    }

    @Test
    void cpusAndTheGuestSocketOutliveTheDaemon() throws IOException {
        server.incus("launch", "busybox", "c1", "-q", "-c", "limits.cpu=1", "-c", "user.note=one");
        var first = cpus("c1");
        server.member.restart();
        assertThat(ask("c1", "/1.0/config/user.note")).endsWith("\r\n\r\none");

        server.incus(
                "config",
                "set",
                "c1",
                "limits.cpu.allowance=50%",
                "limits.memory=64MiB",
                "limits.memory.swap=16MiB");
        server.incus("launch", "busybox", "c2", "-q", "-c", "limits.cpu=" + first + "-" + first);
        assertThat(cpus("c2")).isEqualTo(first);
        assertThat(ask("c2", "/1.0/config/user.note")).startsWith("HTTP/1.1 404");
        if (Runtime.getRuntime().availableProcessors() > 1) {
            assertThat(cpus("c1")).matches("\\d+").isNotEqualTo(first);
        }

        server.incus("config", "set", "c1", "security.devlxd=false", "limits.memory=256MiB");
        assertThat(ask("c1", "/1.0/config/user.note")).startsWith("HTTP/1.1 403");

        assertThat(allocatedTime("c2")).isEqualTo(1_000_000_000);
        server.incus("config", "set", "c2", "limits.cpu.allowance=50ms/100ms");
        assertThat(allocatedTime("c2")).isEqualTo(500_000_000);
    }

    @Test
    void theServerNamesItsDriverAndFirewall() {
        assertThat(server.incus("info"))
                .contains(
                        "driver: lxc",
                        "firewall: nftables",
                        "driver_version: " + Command.of("lxc-start", "--version").output());
    }

    private static long allocatedTime(String instance) {
        var state = server.incus("query", "/1.0/instances/" + instance + "/state");
        return Json.mapper().readTree(state).at("/cpu/allocated_time").asLong();
    }

    private static String shell(String instance, String line) {
        return server.incus("exec", instance, "--", "sh", "-c", line);
    }

    private static Path process(String instance) {
        var state = server.incus("query", "/1.0/instances/" + instance + "/state");
        return Path.of("/proc", Json.mapper().readTree(state).path("pid").asString());
    }

    private static String cpus(String instance) throws IOException {
        return Files.readString(process(instance).resolve("status"))
                .replaceFirst("(?s).*Cpus_allowed_list:\\s*(\\S+).*", "$1");
    }

    /// Asks through the container's own mounts, since busybox has no client for unix sockets.
    private static String ask(String instance, String path) throws IOException {
        var socket = process(instance).resolve("root/dev/incus/sock");
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            var request = "GET " + path + " HTTP/1.1\r\n\r\n";
            channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.UTF_8)));
            return new String(
                    Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
