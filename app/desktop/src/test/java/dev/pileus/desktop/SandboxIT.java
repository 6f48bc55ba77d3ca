package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pileus.api.Json;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.PileusScript;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.ServerTrust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// The README's first command, as a newcomer types it on a machine without a display.
@RealPileus
@ExtendWith(Desktop.class)
class SandboxIT {
    private static final Path DOOR = Path.of("..", "..", "pileus").toAbsolutePath().normalize();
    private static final String BRIDGE = "pltbox0";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir private Path home;

    private final int port = firstOfThree();

    @AfterEach
    void leaveNothing() {
        run("sandbox", "down", "--delete", "--dir", home.resolve("box").toString());
    }

    @Test
    void standsOnTheMapInOneStep() throws Exception {
        var picture = home.resolve("map.png");
        var dump = home.resolve("map.json");
        var shown =
                run(
                        "--sandbox",
                        "--dir",
                        home.resolve("box").toString(),
                        "--port",
                        Integer.toString(port),
                        "--instances",
                        "0",
                        "--lang",
                        "en",
                        "--shot",
                        picture.toString(),
                        "--dump",
                        dump.toString());
        assertThat(shown.exitCode()).as(shown.errors()).isZero();

        var map = Json.mapper().readTree(Files.readString(dump));
        assertThat(map.path("cards"))
                .extracting(card -> card.path("name").asString())
                .containsExactly("m1", "m2", "m3");
        assertThat(map.path("cards"))
                .extracting(card -> card.path("status").asString())
                .containsOnly("Online");
        assertThat(map.path("cards")).extracting(SandboxIT::firstBadge).contains("leader", "voter");
        assertThat(map.path("pills").path("quorum").asString()).contains("3 of 3");
        assertThat(cipherSuite()).isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
        assertThat(ImageIO.read(picture.toFile()).getWidth()).isGreaterThan(1000);
    }

    /// Members of a sandbox run without the compiler that makes AES fast.
    private String cipherSuite() throws Exception {
        try (var file = Files.newInputStream(home.resolve("box/m1/cluster.crt"))) {
            var certificate =
                    (X509Certificate)
                            CertificateFactory.getInstance("X.509").generateCertificate(file);
            var sockets = ServerTrust.pinned(Fingerprint.of(certificate)).socketFactory();
            try (var socket =
                    (SSLSocket) sockets.createSocket(InetAddress.getLoopbackAddress(), port)) {
                return socket.getSession().getCipherSuite();
            }
        }
    }

    @Test
    void theConsoleEndsWhenTheSandboxCannotStart() {
        var shown = run("--sandbox", "--members", "99", "--dir", home.resolve("box").toString());

        assertThat(shown.exitCode()).isNotZero();
        assertThat(shown.errors())
                .contains("--members takes a number", "the sandbox did not start");
        assertThat(shown.output()).isEmpty();
    }

    /// Nothing but the README's first command: a table, a picture, and how to see it live.
    @Test
    void isAliveAndShownWithoutADisplay() throws Exception {
        assumeTrue(
                "true".equals(System.getenv("CI")) || runsContainers(),
                "Containers need root and liblxc's tools: apt-get install lxc");
        // containers get in by their own root, who is nobody here
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx--x--x"));
        var box = home.resolve("box");
        var shown = run("--sandbox", "--dir", box.toString(), "--port", Integer.toString(port));

        assertThat(shown.exitCode()).as(shown.errors()).isZero();
        assertThat(shown.errors())
                .containsPattern("m1 .*rack-a +queue-1, web-1\n")
                .containsPattern("m2 .*rack-b +build-1, db-1\n")
                .containsPattern("m3 .*rack-c +cache-1, web-2\n")
                .containsPattern("ssh .*@")
                .containsPattern("--connect https://127.0.0.1:" + port + " --token \\w+");
        assertThat(shown.output()).contains(home.resolve("map.png").toString());
        assertThat(ImageIO.read(home.resolve("map.png").toFile()).getWidth()).isGreaterThan(1000);

        plugIntoABridge(box.resolve("m1"));

        // as a member leaves one that is killed during a snapshot
        Command.of("lxc-freeze", "-P", box.resolve("m1/lxc").toString(), "-n", "web-1").output();
        assertThat(run("sandbox", "down", "--delete", "--dir", box.toString()).exitCode()).isZero();
        assertThat(box).isEmptyDirectory();
        assertThat(Path.of("/sys/class/net", BRIDGE)).doesNotExist();
        assertThat(ProcessHandle.allProcesses())
                .as("containers that outlive their files")
                .noneMatch(process ->
                        process.info().commandLine().orElse("").contains(box.toString()));
    }

    private static void plugIntoABridge(Path member) {
        var commands = new ArrayList<String>();
        Stream.of("m1", "m2", "m3")
                .forEach(target ->
                        commands.add("network create %s --target %s".formatted(BRIDGE, target)));
        commands.add("network create " + BRIDGE + " ipv4.address=10.211.78.1/24 ipv6.address=none");
        Stream.of("web-1", "db-1", "cache-1")
                .forEach(instance ->
                        commands.add("network attach %s %s".formatted(BRIDGE, instance)));
        var environment =
                Map.of(
                        "PATH",
                        System.getenv("PATH"),
                        "INCUS_DIR",
                        member.toString(),
                        "INCUS_CONF",
                        member.resolve("client").toString());
        for (var command : commands) {
            Command.of(List.of(("incus " + command).split(" ", -1))).in(environment).output();
        }
        assertThat(Path.of("/sys/class/net", BRIDGE, "brif")).isNotEmptyDirectory();
    }

    private static boolean runsContainers() {
        return "root".equals(System.getProperty("user.name"))
                && Stream.of(System.getenv("PATH").split(":", -1))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "lxc-start")));
    }

    @Test
    void goesOnWhereItWasAfterAStop() {
        var box = home.resolve("box").toString();
        var up = startOne(box);
        assertThat(up.exitCode()).as(up.errors()).isZero();
        assertThat(up.output())
                .contains("m1", "https://127.0.0.1:" + port, "Online, leader")
                .contains("INCUS_DIR=" + box + "/m1 incus cluster list");

        assertThat(run("sandbox", "down", "--dir", box).output()).contains("is stopped");
        assertThat(run("sandbox", "status", "--dir", box).output()).contains("stopped");

        var again = run("sandbox", "up", "--members", "1", "--instances", "0", "--dir", box);
        assertThat(again.output()).contains("https://127.0.0.1:" + port, "Online, leader");
    }

    /// The wizard starts the server that joins.
    @Test
    void growsFromTheConsole() throws Exception {
        var box = home.resolve("box");
        var up = startOne(box.toString());
        assertThat(up.exitCode()).as(up.errors()).isZero();
        var door = Files.writeString(home.resolve("pileus"), script());
        Files.setPosixFilePermissions(door, PosixFilePermissions.fromString("rwx------"));
        System.setProperty("pileus.door", door.toString());
        try (var window = new LiveConsole(home.resolve("settings"))) {
            window.connect(
                    box.resolve("m1").resolve("unix.socket"), image -> !image.groups().isEmpty());
            window.click("#add-member");
            window.type("#join-name", "extra");
            window.type("#join-domain", "rack-b");
            window.click("#join-in-sandbox");
            window.click("#wizard-next");
            window.awaitSaid("Start it and join");
            window.photograph("join-sandbox");
            window.click("#wizard-next");
            window.awaitSaid("extra has joined the cluster.");
            // The console assigns the failure domain after the join, so it must stay open.
            window.awaitImage(
                    "extra in its failure domain",
                    TIMEOUT,
                    image -> image.failureDomains().contains("rack-b"));
        } finally {
            System.clearProperty("pileus.door");
        }
        assertThat(run("sandbox", "status", "--dir", box.toString()).output())
                .containsPattern("m2 +https://127.0.0.1:%d +Online +rack-b".formatted(port + 1));
    }

    private static String script() {
        return """
        #!/bin/sh
        export PILEUS_BUILD=%s JAVA_HOME='%s'
        exec '%s' "$@"
        """
                .formatted(PileusScript.BUILD, System.getProperty("java.home"), DOOR);
    }

    @Test
    void saysThatThePortIsTaken() throws IOException {
        var loopback = InetAddress.getLoopbackAddress();
        try (var taken = new ServerSocket(port, 1, loopback)) {
            var refused =
                    run(
                            "sandbox",
                            "up",
                            "--dir",
                            home.resolve("box").toString(),
                            "--port",
                            "" + taken.getLocalPort());
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.errors())
                    .isEqualTo(
                            "pileus: something else listens on 127.0.0.1:%d, choose another first port with --port%n"
                                    .formatted(port));
        }
    }

    private static String firstBadge(JsonNode card) {
        return card.path("badges").path(0).asString();
    }

    private Command.Result startOne(String box) {
        var command = "sandbox up --members 1 --instances 0 --port " + port + " --dir " + box;
        return run(command.split(" "));
    }

    private Command.Result run(String... arguments) {
        var words = new ArrayList<String>(List.of("sh", "-c", "cd ~ && exec \"$0\" \"$@\""));
        words.add(DOOR.toString());
        words.addAll(List.of(arguments));
        var environment =
                Map.of(
                        "PATH",
                        System.getenv("PATH"),
                        "HOME",
                        home.toString(),
                        "LANG",
                        "C.UTF-8",
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "PILEUS_BUILD",
                        PileusScript.BUILD);
        return Command.of(words).in(environment).within(TIMEOUT).run();
    }

    /// Below the range from which outgoing connections take theirs.
    private static int firstOfThree() {
        for (var port = 20_000; port < 32_000; port += 3) {
            if (isFree(port) && isFree(port + 1) && isFree(port + 2)) {
                return port;
            }
        }
        throw new IllegalStateException("No three free ports");
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
