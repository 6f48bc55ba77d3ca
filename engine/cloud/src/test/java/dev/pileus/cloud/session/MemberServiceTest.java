package dev.pileus.cloud.session;

import static dev.pileus.cloud.session.LoopbackSetups.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ClusterMember;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.ServiceAddress;
import dev.pileus.cloud.os.ServiceIdentity;
import dev.pileus.cloud.wire.ScriptedHost;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.IdentityFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(180)
class MemberServiceTest {
    private static final ClientIdentity CLIENT = LoopbackSetups.newIdentity();

    private final LoopbackSetups lan = new LoopbackSetups();
    @TempDir private Path folder;

    private record Member(
            ClusterMember entry,
            Path daemonSocket,
            TrustStoreDaemon daemon,
            ScriptedHost host,
            MemberService service) {
        Path socket() {
            return daemonSocket.resolveSibling("cloud.socket");
        }
    }

    @AfterEach
    void stop() {
        lan.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "server"})
    void offersOnlyCephToACertificateWithFullAccess(String type) throws IOException {
        var member = start("a");
        member.daemon().trust(CLIENT, type, false);
        var host = open(member);

        host.cephAdmin().setNoout("a", true);

        assertThatThrownBy(() -> host.daemon().trustToken("x"))
                .hasMessageContaining("manages only Ceph");
        assertThatThrownBy(host.host()::inspect).hasMessageContaining("manages only Ceph");
        assertThat(member.host().callNames()).containsExactly("CephAdmin.setNoout");
    }

    @ParameterizedTest
    @CsvSource({"client, true", "metrics, false", "unknown, false"})
    void refusesOtherEntries(String type, boolean restricted) throws IOException {
        var member = start("a");
        member.daemon().trust(CLIENT, type, restricted);

        assertThatThrownBy(() -> open(member))
                .isInstanceOf(CloudException.class)
                .hasMessageStartingWith(
                        "a refuses the certificate " + CLIENT.fingerprint().shortForm());
    }

    @Test
    void asksTheDaemonForEachConnectionAndCallAndFailsClosed() throws IOException {
        var member = start("a");
        member.daemon().trust(CLIENT, "client", false);
        var earlier = open(member);

        member.daemon().revokeAll();
        assertThatThrownBy(() -> earlier.cephAdmin().purge("b"))
                .hasMessageContaining("refuses the certificate");
        assertThat(member.host().callNames()).isEmpty();
        assertThatThrownBy(() -> open(member)).hasMessageContaining("refuses the certificate");

        member.daemon().trust(CLIENT, "client", false);
        member.daemon().close();
        Files.delete(member.daemonSocket());
        assertThatThrownBy(() -> open(member))
                .hasMessageContaining("the daemon there does not answer");
    }

    @Test
    void acceptsOnlyThePinnedCertificate() throws IOException {
        var member = start("a");
        member.daemon().trust(CLIENT, "client", false);
        var other =
                entry(
                        "a",
                        new ServiceAddress("127.0.0.1", member.service().port(), "0".repeat(64))
                                .encode());

        assertThatThrownBy(() -> new TlsCephServices(CLIENT).open(other))
                .hasMessageContaining("is not the one that cloud serve on a has registered");
    }

    @Test
    void namesAnUnreadableAddress() {
        assertThatThrownBy(() -> new TlsCephServices(CLIENT).open(entry("a", "2 later format")))
                .isInstanceOf(CloudException.class)
                .hasMessageContaining(ServiceAddress.KEY);
    }

    @Test
    void endsAfterItHasAnsweredTheRemoval() throws Exception {
        var member = start("a");
        member.daemon().trust(CLIENT, "client", false);

        open(member).ceph().remove("a");

        member.service().await();
        assertThat(member.socket()).doesNotExist();
        assertThatThrownBy(() -> new LocalCephServices(member.daemonSocket()).open(member.entry()))
                .isInstanceOfSatisfying(
                        CloudException.class,
                        failure -> assertThat(failure.isConnectionLost()).isTrue());
    }

    @Test
    void itsSocketReplacesAStaleOneAndFollowsTheModeOfTheDaemons() throws IOException {
        Files.createFile(Files.createDirectory(folder.resolve("a")).resolve("cloud.socket"));
        var member = start("a");
        assertThat(Files.getPosixFilePermissions(member.socket()))
                .isEqualTo(Files.getPosixFilePermissions(member.daemonSocket()));

        var mode = PosixFilePermissions.fromString("rw-rw----");
        Files.setPosixFilePermissions(member.daemonSocket(), mode);

        patiently().until(() -> Files.getPosixFilePermissions(member.socket()), mode::equals);
        lan.keep(new LocalCephServices(member.daemonSocket()).open(member.entry()))
                .cephAdmin()
                .purge("b");
        assertThat(member.host().callNames()).containsExactly("CephAdmin.purge");
    }

    @Test
    void passesALocalUsersCallsToTheMemberThatTheyAreFor() throws Exception {
        var here = start("a");
        var there = start("b");
        var local = new LocalCephServices(here.daemonSocket());
        assertThatThrownBy(() -> local.open(there.entry()))
                .hasMessageContaining("without the certificate of its daemon");
        IdentityFiles.named(folder.resolve("a"), "server").save(CLIENT);
        there.daemon().trust(CLIENT, "server", false);

        lan.keep(local.open(there.entry())).ceph().remove("b");

        there.service().await();
        lan.keep(local.open(here.entry())).cephAdmin().purge("b");
        assertThat(there.host().callNames()).containsExactly("CephSetup.remove");
        assertThat(here.host().callNames()).containsExactly("CephAdmin.purge");
    }

    @Test
    void keepsADamagedIdentity() throws IOException {
        ServiceIdentity.loadOrCreate(folder);
        Files.writeString(folder.resolve("service.key"), "damaged");

        assertThatThrownBy(() -> ServiceIdentity.loadOrCreate(folder))
                .isInstanceOf(CloudException.class)
                .hasMessageContaining("service.key");
        assertThat(folder.resolve("service.key")).hasContent("damaged");
    }

    private CloudHost open(Member member) {
        return lan.keep(new TlsCephServices(CLIENT).open(member.entry()));
    }

    private Member start(String name) throws IOException {
        var socket = Files.createDirectories(folder.resolve(name)).resolve("unix.socket");
        var daemon = lan.keep(new TrustStoreDaemon(socket));
        var identity = socket.resolveSibling("identity");
        var fingerprint = ServiceIdentity.loadOrCreate(identity).fingerprint().hex();
        var host = new ScriptedHost();
        var settings =
                MemberService.Settings.of(name, identity, socket).listeningOn("127.0.0.1", 0);
        var api = lan.keep(ServerClient.open(ClientSettings.unix(socket)));
        var service = lan.keep(MemberService.start(settings, api, host));
        var address = new ServiceAddress("127.0.0.1", service.port(), fingerprint);
        return new Member(entry(name, address.encode()), socket, daemon, host, service);
    }

    private static ClusterMember entry(String name, String address) {
        return new ClusterMember(
                name,
                "",
                false,
                "Online",
                "",
                "",
                List.of(),
                "",
                "",
                Map.of(ServiceAddress.KEY, address),
                List.of());
    }
}
