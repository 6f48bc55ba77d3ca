package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.InstanceExec;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientRoute;
import dev.pileus.client.Endpoint;
import dev.pileus.client.FirstContact;
import dev.pileus.client.HostAddress;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.client.route.SshHost;
import dev.pileus.client.route.SshProblem.Kind;
import dev.pileus.client.route.SshTunnel;
import dev.pileus.cloud.wire.TlsConnection;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.cluster.live.PortProbe;
import dev.pileus.model.cluster.live.PortProbe.Result;
import dev.pileus.model.repair.AnsweringMembers;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.FreePorts;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.SshBastion;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Three members that only a real sshd reaches. The daemon of m3 is stopped.
@RealIncus
class SshRoutesIT {
    private static final SshHost HOST = SshHost.parse(SshBastion.HOST);
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Timeouts PATIENT = new Timeouts(LIMIT, LIMIT, LIMIT);

    @TempDir static Path directory;
    private static IncusCluster cluster;
    private static SshBastion bastion;
    private static Connector connector;
    private static SavedConnection saved;
    private static String knownKey;

    @BeforeAll
    static void joinWithAToken() throws IOException {
        cluster = IncusCluster.start(ClusterOptions.size(3).inNamespaces());
        bastion = new SshBastion(cluster);
        cluster.launch("web", "m2");
        var book = ConnectionBook.in(directory);
        var maker = new ClientCertificates(InstantSource.system(), new SecureRandom());
        connector =
                new Connector(
                        book,
                        () -> new FoundRemotes(List.of(), List.of()),
                        new OwnIdentity(directory, maker, "test"),
                        InstantSource.system(),
                        ProxySettings.NONE);
        var token = cluster.issueTrustToken("routes");
        try (var first =
                opened(
                        connector
                                .via(new Route.Bastion(HOST))
                                .openWithToken(Connector.connection(token).orElseThrow(), token))) {
            saved = book.remember(first, "prod");
        }
        cluster.stopDaemon("m3");
        knownKey = Files.readString(bastion.knownHosts());
    }

    @AfterEach
    void leavesNoProcess() throws IOException {
        try {
            await().atMost(LIMIT).until(bastion::clients, List::isEmpty);
        } finally {
            Files.writeString(bastion.knownHosts(), knownKey);
            bastion.configureClient();
            bastion.restart();
        }
    }

    @AfterAll
    static void stop() {
        try (var _ = cluster) {
            bastion.close();
        }
    }

    @Test
    void oneLoginCarriesEverythingAndIsRenewed() throws Exception {
        assertThat(connector.via(Route.DIRECT).open(saved)).isInstanceOf(Opening.Failed.class);
        long before = bastion.logins();
        try (var connection = opened(connector.open(saved));
                var live = connection.live(Intervals.standard(), InstantSource.system())) {
            await().atMost(LIMIT)
                    .until(
                            live::image,
                            image -> image.members().size() == 3 && image.instances().size() == 1);
            useInstance(connection.api());
            assertThat(bastion.logins()).isEqualTo(before + 1);

            assertThat(bastion.killTunnels()).isPositive();
            await().atMost(LIMIT)
                    .ignoreException(ClientException.class)
                    .until(() -> connection.api().server().get().isTrusted());
            useInstance(connection.api());
        }
    }

    /// @param sharing false as on Windows
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void tellsAStoppedDaemonFromAFailingTunnel(boolean sharing) throws IOException {
        var route = route(sharing);
        assertThat(probe(route, "m1")).isEqualTo(Result.ANSWERS_THROUGH_PROXY);
        assertThat(probe(route, "m3")).isEqualTo(Result.REFUSES);

        bastion.restart("PermitOpen " + cluster.member("m1").hostAndPort());
        assertFails(route, "m2", Kind.FORWARDING_FORBIDDEN);
        assertThat(AnsweringMembers.probeOver(route, members()).probed()).containsExactly("m1");

        bastion.stop();
        assertFails(route, "m3", Kind.TUNNEL_BROKEN);
        assertThat(probe(route, "m3")).isEqualTo(Result.PROXY_FAILS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refusesAChangedKeyForGoodWhereSshWouldGoOn(boolean sharing) throws IOException {
        bastion.configureClient("StrictHostKeyChecking no");
        bastion.changeHostKey();
        var route = route(sharing);
        long before = bastion.logins();
        assertFails(route, "m1", Kind.HOST_KEY_CHANGED);
        assertThat(text(connector.open(saved))).contains("has changed", "SHA256:");

        Files.delete(bastion.knownHosts());
        assertFails(route, "m1", Kind.HOST_KEY_CHANGED);
        assertThat(bastion.logins()).isEqualTo(before);
        assertThat(probe(route(sharing), "m1")).isEqualTo(Result.ANSWERS_THROUGH_PROXY);
        knownKey = Files.readString(bastion.knownHosts());
    }

    @Test
    void aHangingTunnelIsNoReasonForARepair() {
        try (var connection = opened(connector.open(saved))) {
            bastion.unplug();
            assertThat(trouble(connection)).matches(trouble -> !Troubles.mayNeedRepair(trouble));
        } finally {
            bastion.reconnect();
        }
    }

    @Test
    void aHangingDaemonIsAReasonForARepair() throws IOException {
        try (var connection = opened(connector.open(saved));
                var _ = cluster.pause("m1")) {
            assertThat(trouble(connection)).isInstanceOf(Trouble.NoAnswer.class);
        }
    }

    @Test
    void saysWhatToDoAboutADeniedLoginAndAnUnknownKey() throws IOException {
        bastion.restart("DenyUsers root");
        assertThat(text(connector.open(saved))).contains("ssh-add");
        Files.delete(bastion.knownHosts());
        assertThat(text(connector.open(saved))).contains("not known yet", "ssh " + HOST);
    }

    @Test
    void needsNoShellAndFollowsAJumpHost() throws IOException {
        bastion.restart("MaxSessions 0");
        bastion.configureClient(
                "Host inner.test", "HostName " + knownKey.split(" ", 2)[0], "ProxyJump " + HOST);
        opened(connector.via(Route.parse("ssh://root@inner.test")).open(saved)).close();
    }

    @Test
    void takesAnAliasThatWasWrittenForATunnelByHand() throws IOException {
        bastion.configureClient(
                "ForkAfterAuthentication yes",
                "SessionType none",
                "StdinNull yes",
                "LogLevel QUIET",
                "RequestTTY force");
        opened(connector.open(saved)).close();
        opened(openSocket(cluster.socket("m1").toString())).close();
    }

    @Test
    void carriesTheConnectionsOfCephsServices() throws IOException {
        var maker = new ClientCertificates(InstantSource.system(), new SecureRandom());
        var address = HostAddress.parse(cluster.member("m1").hostAndPort());
        var tls = TlsConnection.connect(address, maker.create("test"), route(true));
        tls.channel().close();
        assertThat(saved.pin()).contains(tls.peer());
    }

    @Test
    void usesTheUsersMasterAndLeavesNoneOfItsOwn() throws IOException {
        var control = cluster.root().resolve("control");
        bastion.configureClient(
                "ControlMaster auto", "ControlPersist yes", "ControlPath " + control);
        opened(connector.open(saved)).close();
        assertThat(control).doesNotExist();

        bastion.ssh(SshBastion.HOST, "true").output();
        long before = bastion.logins();
        try (var connection = opened(connector.open(saved))) {
            assertThat(bastion.logins()).isEqualTo(before);
            assertThat(probe(connection.api().route(), "m3")).isEqualTo(Result.REFUSES);
        }
        bastion.ssh("-Oexit", SshBastion.HOST).output();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void tellsAStoppedDaemonBehindDynamicForwarding(boolean restricted) throws IOException {
        bastion.restart("PermitOpen " + (restricted ? cluster.member("m1").hostAndPort() : "any"));
        var address = "127.0.0.1:" + FreePorts.free();
        var ssh = new ProcessBuilder(bastion.ssh("-ND", address, SshBastion.HOST).words()).start();
        var route =
                ClientRoute.following(
                        ProxySettings.from(Map.of("HTTPS_PROXY", "socks5://" + address)));
        try {
            await().atMost(LIMIT).until(() -> probe(route, "m1") == Result.ANSWERS_THROUGH_PROXY);
            var probes = AnsweringMembers.probeOver(route, members());
            assertThat(probes.probed())
                    .isEqualTo(restricted ? Set.of("m1") : Set.of("m1", "m2", "m3"));
            assertThat(probes.certificates()).doesNotContainKey("m3");
            opened(connector.via(Route.parse("socks5://" + address)).open(saved)).close();
        } finally {
            ssh.destroyForcibly().onExit().join();
        }
        assertThat(AnsweringMembers.probeOver(route, members()).probed()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/var/lib/incus",
                "/var/snap/lxd/common/lxd",
                "/var/lib/lxd",
                "/var/lib/pileus/engine"
            })
    void findsTheSocket(String folder) {
        assertThat(text(openSocket(""))).contains("there is no socket", folder);
        bastion.ssh(
                        SshBastion.HOST,
                        "mkdir -p %1$s && ln -s %2$s %1$s".formatted(folder, cluster.socket("m1")))
                .output();
        try (var connection = opened(openSocket(""))) {
            assertThat(ConnectionNames.obvious(connection)).startsWith("cluster-");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"perl", "python3"})
    void worksOverASocketDespiteATalkativeShell(String relay) throws IOException {
        var programs = Files.createDirectory(cluster.root().resolve(relay));
        for (var program : List.of("sh", relay)) {
            Files.createSymbolicLink(programs.resolve(program), Path.of("/usr/bin", program));
        }
        bastion.restart(
                "ForceCommand echo Welcome; PATH=" + programs + " sh -c \"$SSH_ORIGINAL_COMMAND\"");
        try (var connection = opened(openSocket(cluster.socket("m1").toString()))) {
            useInstance(connection.api());
            assertThat(probe(connection.api().route(), "m3")).isEqualTo(Result.REFUSES);
        }
    }

    @Test
    void manyReadsOnASocketStayWithinOneLogin() throws IOException {
        long before = bastion.logins();
        try (var connection = opened(openSocket(cluster.socket("m1").toString()))) {
            var answers =
                    IntStream.range(0, 60)
                            .boxed()
                            .gather(
                                    Gatherers.mapConcurrent(
                                            60, _ -> connection.api().server().get("m2")))
                            .toList();

            assertThat(answers).hasSize(60);
            assertThat(bastion.logins()).isEqualTo(before + 1);
        }
    }

    @Test
    void aSlowLoginShellIsNoSilentServer() throws IOException {
        bastion.restart("ForceCommand sleep 3; sh -c \"$SSH_ORIGINAL_COMMAND\"");
        var brief = Duration.ofSeconds(2);
        try (var connection = opened(openSocket(cluster.socket("m1").toString()))) {
            connection.api().reconnect();

            assertThat(
                            connection
                                    .api()
                                    .within(new Timeouts(brief, brief, brief))
                                    .server()
                                    .get()
                                    .isTrusted())
                    .isTrue();
        }
    }

    @Test
    void namesTheGroupThatASocketNeeds() throws IOException {
        bastion.restart(
                "ForceCommand setpriv --reuid 65534 --regid 65534 --clear-groups sh -c \"$SSH_ORIGINAL_COMMAND\"");
        assertThat(text(openSocket(cluster.socket("m1").toString())))
                .contains("permission", "incus-admin");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void endsWithAKilledConsole(boolean sharing) throws IOException {
        var console =
                new ProcessBuilder(
                                ProcessHandle.current().info().command().orElseThrow(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                "-Dpileus.ssh.config=" + bastion.config(),
                                TunnelHolder.class.getName(),
                                Boolean.toString(sharing),
                                cluster.member("m1").hostAndPort(),
                                cluster.socket("m1").toString())
                        .start();
        try {
            assertThat(console.inputReader().readLine()).isEqualTo("open");
            assertThat(bastion.clients()).isNotEmpty();
        } finally {
            console.toHandle().destroyForcibly();
        }
        await().atMost(LIMIT).until(bastion::clients, List::isEmpty);
    }

    /// Types into a terminal, and replaces a file, which needs SFTP.
    private static void useInstance(ServerApi api) throws IOException {
        var shell = new InstanceExec(List.of("sh"), Map.of(), true, true, 80, 25, false, 0, 0, "");
        try (var terminal = api.instances().terminal("default", "web", shell)) {
            terminal.write(
                    "echo old >/data; echo is$((6*7)); exit\n".getBytes(StandardCharsets.UTF_8));
            assertThat(new String(terminal.output().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("is42");
        }
        var bytes = new byte[2 << 20];
        new Random(1).nextBytes(bytes);
        var folder = Files.createTempDirectory(directory, "files");
        var files = api.instances().files("default", "web");
        files.upload(Files.write(folder.resolve("up"), bytes), "/data", _ -> {});
        files.download("/data", folder.resolve("down"), _ -> {});
        assertThat(folder.resolve("down")).hasBinaryContent(bytes);
    }

    private static Trouble trouble(ClusterConnection connection) {
        var brief = Duration.ofSeconds(2);
        var source = new ClientSource(connection.api().within(new Timeouts(brief, brief, brief)));
        return catchThrowableOfType(Trouble.TroubleException.class, source::members).trouble();
    }

    private static Opening openSocket(String path) {
        return connector.open(
                ((Resolution.Found) connector.find(Target.parse("ssh://" + HOST + path)))
                        .connection());
    }

    private static ClientRoute route(boolean sharing) {
        return ClientRoute.through(new SshTunnel(HOST, SshTunnel.program(), sharing));
    }

    private static Result probe(ClientRoute route, String member) {
        return PortProbe.of(route, cluster.member(member).hostAndPort(), PATIENT, List::of)
                .result();
    }

    private static void assertFails(ClientRoute route, String member, Kind kind) {
        var endpoint = Endpoint.parse(cluster.member(member).hostAndPort());
        assertThatThrownBy(() -> FirstContact.presentedOver(route, endpoint, PATIENT))
                .extracting("failure.problem.kind")
                .isEqualTo(kind);
    }

    private static List<DatabaseMember> members() {
        return cluster.members().stream()
                .map(one ->
                        new DatabaseMember(
                                one.name(), one.hostAndPort(), "voter", Optional.empty()))
                .toList();
    }

    private static ClusterConnection opened(Opening opening) {
        assertThat(opening).isInstanceOf(Opening.Opened.class);
        return ((Opening.Opened) opening).cluster();
    }

    private static String text(Opening opening) {
        return new OpeningTexts(new Messages(Language.ENGLISH, Clock.systemUTC())).of(opening);
    }
}
