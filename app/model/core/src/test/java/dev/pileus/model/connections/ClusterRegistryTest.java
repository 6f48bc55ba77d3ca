package dev.pileus.model.connections;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.base.Sha256;
import dev.pileus.client.Endpoint;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The rules by which a cluster is recognised, with and without a server.
class ClusterRegistryTest {
    private static final String OLD = "a".repeat(64);
    private static final String NEW = "b".repeat(64);

    @TempDir Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a new certificate               | m=1,2,3            | c=b m=1,2,3 n=lab
                    new addresses                   | m=1,2,3            | m=1,2,3 at=9 n=lab
                    a member's new certificate      | m=1,2,3            | m=1,2,4 n=lab
                    that, and a new certificate     | m=1,2,3            | c=b m=1,2,4
                    one of two members replaced     | m=1,2              | m=1,4 n=lab
                    a repair that leaves one member | m=1,2,3            | m=3
                    the only member's new one       | m=1 i=x            | m=2 i=x,y
                    the same on LXD                 | m=1 u=x            | c=b m=2 u=x
                    a member with a stale UUID      | m=1,2,3 u=x        | m=1,2,3 u=y
                    a restricted client             | m=1,2,3            | n=lab
                    an administrator after it       | n=lab              | m=1,2,3
                    restricted, new addresses       | at=1               | at=9
                    restricted, new certificate     | i=x                | c=b i=x
                    restricted, ACME                | ca=prod.test       | c=b ca=prod.test
                    standalone, by its socket       | h=one              | h=one n=socket
                    standalone, new certificate     | h=one i=x          | h=one c=b i=x
                    standalone, ACME                | h=one ca=prod.test | h=one c=b ca=prod.test
                    standalone that founds one      | h=one i=x          | c=b m=1 i=x
                    """)
    void recognizes(String change, String before, String after) {
        register(before);

        assertThat(register(after).id()).as(change).isEqualTo(OLD);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    rebuilt at the same addresses     | m=1,2,3          | c=b m=4,5,6
                    restored with its certificate     | m=1,2,3          | m=4,5,6
                    a single member, restored         | m=1 i=x          | m=2 i=y
                    rebuilt with a certificate by ACME| m=1,2 ca=p.test  | c=b m=4,5 ca=p.test
                    LXD rebuilt with its members' keys| m=1,2,3 u=x      | c=b m=1,2,3 u=y
                    a shared wildcard                 | m=1,2,3          | m=4,5,6 at=9 n=lab
                    a shared wildcard, restricted     | m=1,2,3          | at=9 n=lab
                    a shared wildcard, standalone     | h=one            | h=two n=lab
                    a removed member founds a cluster | m=1,2,3          | c=b m=3
                    one of two members founds one     | m=1,2            | c=b m=2,4
                    the same with the wildcard        | m=1,2,3          | m=3 n=lab
                    the only member joins another     | m=3              | c=b m=3,4,5 n=lab
                    a removed member, standalone      | m=1,2,3          | h=three
                    restricted, rebuilt               | i=x              | c=b i=y
                    standalone, reinstalled           | h=one i=x        | h=one c=b
                    standalone LXD, same certificate  | h=one u=x        | h=one u=y
                    a cloned host                     | h=one u=x i=x    | h=two c=b u=x i=x n=lab
                    """)
    void tellsApart(String change, String before, String after) {
        var first = register(before);
        var second = register(after);

        assertThat(second.names()).as(change).doesNotContainAnyElementsOf(first.names());
        assertThat(second.journals()).doesNotContainAnyElementsOf(first.journals());
        assertThat(second.history()).isNotEqualTo(first.history());
        assertThat(register(before)).isEqualTo(first);
        assertThat(register(after)).isEqualTo(second);
    }

    @Test
    void followsAllMembersBeingReplacedInTurn() {
        assertThat(Stream.of("m=1,2,3", "m=2,3,4", "c=b m=3,4,5", "c=c m=4,5,6"))
                .map(cluster -> register(cluster).id())
                .containsOnly(OLD);
    }

    @Test
    void findsAClusterThatIsDownByItsConnection() {
        register("m=1,2,3");
        var cluster = register("c=b m=1,2,3");

        assertThat(find(connection("prod", "1", NEW))).isEqualTo(cluster);
        assertThat(find(connection("renamed", "1", NEW))).isEqualTo(cluster);
        assertThat(find(connection("prod", "9", NEW))).as("new addresses").isEqualTo(cluster);
        assertThat(find(connection("prod", "1", "c".repeat(64)))).as("new pin").isEqualTo(cluster);
        assertThat(find(connection("lab", "9", OLD)).id()).as("wildcard").isNotEqualTo(OLD);
        assertThat(find(connection("lab", "1", "c".repeat(64))).id()).isNotEqualTo(OLD);
    }

    @Test
    void aConnectionLeadsToTheRebuiltClusterOnceItHasReachedIt() {
        register("m=1,2,3");
        var rebuilt = register("m=4,5,6");

        assertThat(find(connection("prod", "1", OLD))).isEqualTo(rebuilt);
    }

    @Test
    void aRestrictedClientHasAHistoryOfItsOwn() {
        var admin = register("m=1,2,3");
        var restricted = register("n=shop as=ann");

        assertThat(restricted.id()).isEqualTo(admin.id());
        assertThat(restricted.history()).isNotEqualTo(admin.history());
        assertThat(find(connection("shop", "1", NEW)).history()).isEqualTo(restricted.history());
        assertThat(find(connection("prod", "1", NEW)).history()).isEqualTo(admin.history());
    }

    @Test
    void takesOverWhatAnEarlierReleaseFiledUnderAnEarlierCertificate() throws IOException {
        var history = "1".repeat(16);
        write(historyName("certificate " + OLD + " "), history);
        write(historyName("members [1, 2, 3]"), history);
        var hosts = write("hosts/" + OLD + ".json", "{}");
        write("hosts/" + "c".repeat(64) + ".json", "{}");
        writeJournal();

        var cluster = register("c=b m=1,2,3");
        var rebuilt = register("m=4,5,6");

        assertThat(cluster.names()).containsExactly(NEW, OLD);
        assertThat(cluster.locate(this::hostsFile)).isEqualTo(hosts);
        assertThat(cluster.history()).isEqualTo(history);
        assertThat(cluster.journals()).contains("c0eb3dea1325");
        assertThat(rebuilt.locate(this::hostsFile)).doesNotExist();
        assertThat(rebuilt.history()).isNotEqualTo(history);
        assertThat(rebuilt.journals()).doesNotContain("c0eb3dea1325");
    }

    @Test
    void findsTheFilesOfAnEarlierReleaseWhileTheClusterIsDown() throws IOException {
        var socket = Directory.fresh(Endpoint.parse("unix:/s"), List.of(Endpoint.parse("unix:/s")));
        var alias =
                UUID.nameUUIDFromBytes(socket.endpoints().getFirst().toString().getBytes(UTF_8));
        write("rolling/" + alias + ".cluster", NEW);
        write(historyName("address " + socket.endpoints().getFirst() + "  Own[]"), "2".repeat(16));
        write(historyName("certificate " + OLD + " "), "1".repeat(16));
        writeJournal();

        var pinned = find(connection("prod", "1", OLD));

        assertThat(pinned.id()).isEqualTo(OLD);
        assertThat(pinned.history()).isEqualTo("1".repeat(16));
        assertThat(pinned.journals()).containsExactly("c0eb3dea1325");
        assertThat(find(socket).id()).isEqualTo(NEW);
        assertThat(find(socket).history()).isEqualTo("2".repeat(16));
        assertThat(folder.resolve("clusters.json")).doesNotExist();
    }

    @Test
    void aNewWildcardCertificateDoesNotBringTheFilesOfAnotherCluster() throws IOException {
        register("m=1,2,3");
        var hosts = write("hosts/" + NEW + ".json", "{}");

        assertThat(register("c=b m=1,2,3").locate(this::hostsFile)).doesNotExist();
        assertThat(register("c=b m=4,5,6 at=9 n=lab").locate(this::hostsFile)).isEqualTo(hosts);
    }

    @Test
    void groupsTheCertificatesThatOneClusterAloneHasPresented() {
        register("m=1,2,3");
        register("c=b m=1,2,3");
        var alone = new ClusterRegistry(folder).read();
        register("c=b m=4,5,6 n=lab");
        var shared = new ClusterRegistry(folder).read();

        assertThat(alone.groupOf(OLD)).isEqualTo(alone.groupOf(NEW));
        assertThat(shared.groupOf(OLD)).isNotEqualTo(shared.groupOf(NEW));
    }

    @Test
    void consolesThatRegisterAtOnceLoseNoCluster() throws Exception {
        var calls =
                IntStream.range(0, 16)
                        .<Callable<String>>mapToObj(n -> () -> register(numbered(n % 8)).id())
                        .toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var ids = threads.invokeAll(calls);
            for (int n = 0; n < 16; n++) {
                assertThat(register(numbered(n % 8)).id()).isEqualTo(ids.get(n).get());
            }
        }
        assertThat(new ClusterRegistry(folder).read().presenting(OLD)).hasSize(8);
    }

    @Test
    void aNewerFileIsKept() throws IOException {
        var file = write("clusters.json", "{\"version\":2}");

        assertThat(register("m=1,2,3").id()).isEqualTo(OLD);
        assertThat(file).hasContent("{\"version\":2}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "{\"version\":1}", "{\"version\":1,\"clusters\":[{}]}"})
    void aDamagedFileIsSetAside(String content) throws IOException {
        write("clusters.json", content);

        register("m=1,2,3");
        assertThat(register("c=b m=1,2,3").id()).isEqualTo(OLD);
        assertThat(folder.resolve("clusters.json.damaged-1")).hasContent(content);
    }

    @Test
    void aFingerprintFromTheServerNeverBecomesAPath() {
        var traits =
                new ClusterTraits(
                        List.of("../x"), List.of(), "", "", List.of(), List.of(), "", List.of());
        var known = KnownConnection.of(connection("prod", "1", OLD), Route.ENVIRONMENT, "");

        assertThat(new ClusterRegistry(folder).register(traits, known).id()).matches("[0-9a-f]+");
    }

    private static String numbered(int number) {
        return "m=x%1$d,y%1$d n=%1$d at=1%1$d".formatted(number);
    }

    /// Registers a cluster that is described as `KEY=VALUE` words: `c` certificate, `m` members,
    /// `h` host, `u` UUID, `at` address, `i` images, `ca` certified name, `n` the connection's
    /// name, and `as` a restricted client.
    private ClusterIdentity register(String cluster) {
        var certificate = value(cluster, "c", "a").repeat(64);
        var name = value(cluster, "n", "prod");
        var connection = connection(name, value(cluster, "at", "1"), certificate);
        var traits =
                new ClusterTraits(
                        List.of(certificate),
                        values(cluster, "m"),
                        value(cluster, "h", ""),
                        value(cluster, "u", ""),
                        List.of(connection.endpoints().getFirst().toString()),
                        values(cluster, "i").reversed(),
                        value(cluster, "ca", ""),
                        List.of(name));
        return new ClusterRegistry(folder)
                .register(
                        traits,
                        KnownConnection.of(
                                connection, Route.ENVIRONMENT, value(cluster, "as", "")));
    }

    private static String value(String words, String key, String otherwise) {
        return Stream.of(words.split(" ", -1))
                .filter(word -> word.startsWith(key + "="))
                .map(word -> word.substring(key.length() + 1))
                .findFirst()
                .orElse(otherwise);
    }

    private static List<String> values(String words, String key) {
        var value = value(words, key, "");
        return value.isEmpty() ? List.of() : List.of(value.split(",", -1));
    }

    private static SavedConnection connection(String name, String host, String pin) {
        return new SavedConnection(
                name,
                List.of(Endpoint.parse("https://192.0.2." + host + ":8443")),
                Optional.of(new Fingerprint(pin)),
                new IdentityChoice.Own(),
                "");
    }

    private ClusterIdentity find(SavedConnection connection) {
        return new ClusterRegistry(folder).read().of(connection, Route.ENVIRONMENT);
    }

    private Path hostsFile(String name) {
        return folder.resolve("hosts", name + ".json");
    }

    private void writeJournal() throws IOException {
        write(
                "backups/c0eb3dea1325/journal.json",
                """
                {"version": 1, "cluster": {"certificates": ["%s"], "members": ["1", "2", "3"],
                 "host": "", "certified_name": "", "connections": ["prod"], "source_names": []}}
                """
                        .formatted(OLD));
    }

    private static String historyName(String key) {
        return "history/names/" + Sha256.hex(key.getBytes(UTF_8)).substring(0, 16);
    }

    private Path write(String name, String content) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(".").normalize());
        return Files.writeString(file, content);
    }
}
