package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.InstanceExec;
import dev.pileus.base.Deadline;
import dev.pileus.client.Timeouts;
import dev.pileus.client.remotes.ClientEnvironment;
import dev.pileus.client.remotes.ClientEnvironment.OperatingSystem;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.command.InProcessCommand.Result;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.connections.Resolution;
import dev.pileus.model.connections.Target;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LoopbackSsh;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealProvider;
import dev.pileus.testkit.RunningCommand;
import dev.pileus.testkit.StockHome;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Single sign-on with Incus 7, its client and a real provider.
@RealIncus
@ExtendWith(RealProvider.Installed.class)
class LoginIT {
    private static final Duration LIFETIME = Duration.ofSeconds(10);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String SSH_CONFIG = "pileus.ssh.config";
    private static final String CODE = "[A-Z]{4}-[A-Z]{4}";

    /// The start of every JWT.
    private static final String TOKEN = "eyJ";

    @TempDir Path home;

    @Test
    @Timeout(900)
    void followsALoginFromItsStartToItsEnd(@OwnCluster IncusCluster cluster) throws Exception {
        var address = "https://" + cluster.member("m1").hostAndPort();
        assertResult(
                pileus().answering("y").run("login", "--connect", address),
                1,
                "offers no single sign-on");
        try (var provider = RealProvider.start(home, LIFETIME)) {
            provider.serverKeys()
                    .forEach((key, value) -> cluster.client("config", "set", key + "=" + value));
            cluster.launch("web", "m2");
            var stock = new StockHome(home, home);
            confirm(
                    provider,
                    stock.incus(
                            "remote",
                            "add",
                            "prod",
                            address,
                            "--auth-type=oidc",
                            "--accept-certificate"));
            var stockTokens = home.resolve("incus/oidctokens/prod.json");
            var before = Files.readString(stockTokens);

            assertResult(run("check"), 3, "pileus login --connect prod");
            assertThat(confirm(provider, process("login")))
                    .contains("Logged in to prod as " + RealProvider.USER)
                    .doesNotContain(TOKEN);
            try (var open = open()) {
                uploadsAcrossAnExpiry(open, provider);
                refreshesInTwoProcesses(provider);
                assertResult(run("logout"), 0, "has revoked");
                assertThatThrownBy(open.api().server()::get).hasMessageContaining("Not logged in");
                assertThat(stockTokens).hasContent(before);
                assertThat(stock.incus("list", "prod:").output()).contains("web");
                assertThat(provider.refreshes()).containsOnly("200");

                assertResult(logIn(provider, "prod"), 0, "Logged in");
                pausesAfterARevocation(open, provider);
            }
            logsInByAddress(cluster, provider);
            logsInThroughABastion(provider);
        }
    }

    /// Stalls an upload that replaces a file, which is then renamed over SFTP.
    private void uploadsAcrossAnExpiry(ClusterConnection open, RealProvider provider)
            throws IOException {
        var source = Files.writeString(home.resolve("upload"), "x".repeat(300_000));
        var api = open.api().within(Timeouts.DEFAULT.patient(PATIENCE));
        var files = api.instances().files("default", "web");
        files.upload(Files.writeString(home.resolve("old"), "old"), "/upload", _ -> {});
        var refreshes = new AtomicInteger(-1);
        files.upload(
                source,
                "/upload",
                _ -> {
                    if (refreshes.compareAndSet(-1, provider.refreshes().size())) {
                        awaitExpiry();
                    }
                });
        var count =
                new InstanceExec(
                        List.of("busybox", "wc", "-c", "/upload"),
                        Map.of(),
                        true,
                        true,
                        0,
                        0,
                        false,
                        0,
                        0,
                        "");
        try (var terminal = api.instances().terminal("default", "web", count)) {
            assertThat(terminal.output()).asString(StandardCharsets.UTF_8).contains("300000");
        }
        assertThat(provider.refreshes()).hasSizeGreaterThan(refreshes.get());
    }

    private void refreshesInTwoProcesses(RealProvider provider) {
        awaitExpiry();
        int before = provider.refreshes().size();
        try (var one = RunningCommand.start(process("maintain", "versions"));
                var other = RunningCommand.start(process("maintain", "versions"))) {
            assertThat(one.awaitExit()).as(one::output).isZero();
            assertThat(other.awaitExit()).as(other::output).isZero();
            assertThat(one.output() + other.output()).doesNotContain(TOKEN);
        }
        assertThat(provider.refreshes()).hasSizeGreaterThan(before).containsOnly("200");
    }

    private void pausesAfterARevocation(ClusterConnection open, RealProvider provider)
            throws Exception {
        try (var live = open.live(Intervals.standard(), Clock.systemUTC());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            await().atMost(PATIENCE)
                    .until(() -> live.image().link() instanceof Link.Connected link && link.live());
            assertResult(
                    run(
                            "plan",
                            "evacuate",
                            "m2",
                            "-o",
                            home.resolve("pileus/plan.yaml").toString()),
                    0,
                    "web");
            assertResult(
                    run(
                            "maintain",
                            "run",
                            "m3",
                            "--by-hand",
                            "--in-place",
                            "--command=true",
                            "--backup-command=",
                            "--settle=30",
                            "--yes"),
                    3,
                    "confirm");
            var settling = threads.submit(() -> run("maintain", "resume", "--answer=confirm"));
            await().atMost(PATIENCE)
                    .until(() ->
                            open.api()
                                    .profiles()
                                    .get("default", RunProgress.PROFILE)
                                    .value()
                                    .config()
                                    .containsValue("SETTLE"));
            provider.revokeAll();
            assertResult(settling.get(), 3, "Log in again");

            await().atMost(PATIENCE)
                    .until(() ->
                            live.image().link() instanceof Link.Interrupted link
                                    && Logins.hasEnded(link.trouble()));
            assertThat(live.image().members())
                    .hasSize(3)
                    .noneMatch(member -> member.reachability().hasFailed());
            assertThat(Doubt.aboutQuorum(live.image())).isNotEmpty();
            assertResult(run("check"), 3, "pileus login --connect prod");

            assertResult(logIn(provider, "prod"), 0, "Logged in");
            await().atMost(PATIENCE).until(() -> live.image().link() instanceof Link.Connected);
            assertResult(
                    run("maintain", "resume", "--answer=resume"),
                    0,
                    "The command has run on 1 member.");
        }
        try (var files = Files.walk(home.resolve("pileus"))) {
            assertThat(
                            files.filter(Files::isRegularFile)
                                    .filter(file ->
                                            !file.startsWith(home.resolve("pileus/logins"))))
                    .allSatisfy(file ->
                            assertThat(file)
                                    .content(StandardCharsets.ISO_8859_1)
                                    .doesNotContain(TOKEN + "hbGci"));
        }
    }

    private void logsInByAddress(IncusCluster cluster, RealProvider provider) {
        var address = "https://" + cluster.member("m2").hostAndPort();
        assertResult(
                pileus().run("logout"), 0, "Logged out of prod. The identity provider has revoked");
        assertResult(logIn(provider, address), 1, cluster.fingerprint());
        assertResult(
                logIn(provider, address, "--fingerprint=" + "0".repeat(64)),
                1,
                "another certificate");
        assertResult(
                logIn(provider, address, "--fingerprint=" + cluster.fingerprint()), 0, "is saved");
        assertResult(
                pileus().run("maintain", "versions", "--connect", address), 0, "All members serve");
    }

    private void logsInThroughABastion(RealProvider provider) throws IOException {
        var directory = Files.createDirectory(home.resolve("ssh"));
        System.setProperty(SSH_CONFIG, directory.resolve("ssh_config").toString());
        try {
            try (var _ = new LoopbackSsh(directory)) {
                assertResult(logIn(provider, "prod", "--via=ssh://root@127.0.0.1"), 0, "is saved");
                assertResult(run("maintain", "versions"), 0, "All members serve");
            }
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertResult(run("check"), 3, "ssh tunnel"));
            assertResult(logIn(provider, "prod"), 1, "ssh tunnel");
            assertResult(run("logout"), 0, "has revoked");
        } finally {
            System.clearProperty(SSH_CONFIG);
        }
    }

    private static void awaitExpiry() {
        var expiry = Deadline.in(LIFETIME.plusSeconds(2));
        await().atMost(PATIENCE).until(expiry::passed);
    }

    private Result logIn(RealProvider provider, String... target) {
        return pileus().run(
                        page -> provider.approve(page.getQuery().replace("user_code=", "")),
                        Stream.concat(Stream.of("login", "--connect"), Stream.of(target))
                                .toArray(String[]::new));
    }

    private static String confirm(RealProvider provider, Command command) {
        var environment = new HashMap<>(command.environment());
        environment.put("BROWSER", "none");
        try (var login = RunningCommand.start(command.in(environment))) {
            provider.approve(login.awaitOutput(CODE).group());
            assertThat(login.awaitExit()).as(login::output).isZero();
            return login.output();
        }
    }

    private ClusterConnection open() throws IOException {
        var directory = pileus().directory();
        var own =
                new OwnIdentity(
                        directory,
                        new ClientCertificates(Clock.systemUTC(), new SecureRandom()),
                        "me");
        var connector =
                new Connector(
                        ConnectionBook.in(directory), pileus()::remotes, own, Clock.systemUTC());
        var found = (Resolution.Found) connector.find(Target.parse("prod"));
        return ((Opening.Opened) connector.open(found.connection())).cluster();
    }

    private Command process(String... words) {
        var java =
                Stream.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Duser.home=" + home,
                        "-cp",
                        System.getProperty("java.class.path"),
                        CommandMain.class.getName());
        return Command.of(Stream.concat(java, onProd(words)).toList()).in(variables());
    }

    private Map<String, String> variables() {
        return Map.of(
                "XDG_CONFIG_HOME",
                home.toString(),
                "INCUS_CONF",
                home.resolve("incus").toString(),
                "PILEUS_LOG",
                "debug");
    }

    private InProcessCommand pileus() {
        return InProcessCommand.in(home.resolve("pileus"))
                .with(
                        FoundRemotes.in(
                                new ClientEnvironment(
                                        variables(), home, home, OperatingSystem.LINUX)));
    }

    private Result run(String... words) {
        return pileus().run(onProd(words).toArray(String[]::new));
    }

    private static Stream<String> onProd(String... words) {
        return Stream.concat(Stream.of(words), Stream.of("--connect=prod"));
    }

    private static void assertResult(Result result, int status, String text) {
        assertThat(result.out() + result.err()).contains(text);
        assertThat(result.status()).as(result.toString()).isEqualTo(status);
    }
}
