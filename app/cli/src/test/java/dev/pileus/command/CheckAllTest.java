package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.client.remotes.Remote;
import dev.pileus.client.remotes.StockClient;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.health.CheckCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `pileus check --all` on clusters whose sockets do not exist.
class CheckAllTest {
    @TempDir private Path home;

    @ParameterizedTest
    @CsvSource({
        "text,No cluster is known",
        "json,\"status\":3",
        "junit,<error",
        "prometheus,status{cluster=\"\"} 3"
    })
    void noClusterIsNoSuccess(String format, String expected) {
        assertThat(check(InProcessCommand.in(home), "--format=" + format)).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "--connect=a,cannot be combined",
        "--via=direct,cannot be combined",
        "--token=x,cannot be combined",
        "--timeout=-1,negative",
        "--passphrase-file=missing,cannot be read"
    })
    void refusesOptionsThatCannotTakeEffect(String option, String expected) throws IOException {
        save("a");

        assertThat(check(InProcessCommand.in(home), option))
                .contains("Nothing was checked", expected);
    }

    @Test
    void listsEachClusterOnceAndWhatCannotBeRead() throws IOException {
        Files.writeString(
                home.resolve("connections.json"), "{\"connections\":[{\"name\":\"odd\"}]}");
        save("a");
        var remotes =
                new FoundRemotes(
                        List.of(remote("saved", "a"), remote("a", "b"), remote("twice", "b")),
                        List.of(
                                new FoundRemotes.ConfigProblem.Malformed(
                                        home.resolve("config.yml"), "no YAML")));

        var json =
                Json.mapper()
                        .readTree(check(InProcessCommand.in(home).with(remotes), "--format=json"));

        assertThat(json.findValuesAsString("name"))
                .containsExactly("a", "odd", "incus:a", "config.yml");
    }

    @Test
    void remembersSinceWhenAClusterIsUnknown() throws IOException {
        save("a");
        check(
                InProcessCommand.in(home).with(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC)),
                "--lang=ja");

        assertThat(check(InProcessCommand.in(home), "--lang=en"))
                .startsWith("1 cluster: 0 with errors, 1 unknown,")
                .contains("a: Unknown since 1970-01-01 00:00: There is no server");
    }

    @Test
    void groupsTheSamplesOfAMetric() throws IOException {
        save("a");
        save("b");

        var lines = check(InProcessCommand.in(home), "--format=prometheus").lines().toList();

        assertThat(lines)
                .doesNotHaveDuplicates()
                .containsSequence(
                        "# TYPE pileus_check_up gauge",
                        "pileus_check_up{cluster=\"a\"} 0",
                        "pileus_check_up{cluster=\"b\"} 0");
    }

    @Test
    void writesOneSuiteForEachOfFiftyClusters() throws Exception {
        var remotes =
                IntStream.range(0, 50)
                        .mapToObj(number -> remote("<\"&" + number, "s" + number))
                        .toList();

        var text =
                check(
                        InProcessCommand.in(home).with(new FoundRemotes(remotes, List.of())),
                        "--format=junit");

        var root =
                DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
                        .getDocumentElement();
        assertThat(root.getElementsByTagName("testsuite").getLength()).isEqualTo(50);
        assertThat(root.getAttribute("errors")).asInt().isEqualTo(50 * CheckCode.values().length);
    }

    private static String check(InProcessCommand command, String option) {
        var result = command.run("check", "--all", option);
        assertThat(result.status()).as("%s", result).isEqualTo(3);
        return result.out();
    }

    private void save(String name) throws IOException {
        ConnectionBook.in(home).save(Connector.asConfigured(remote(name, name)));
    }

    private Remote remote(String name, String socket) {
        return new Remote(
                name,
                StockClient.INCUS,
                List.of(new Endpoint.Unix(home.resolve(socket))),
                "",
                Remote.Authentication.CERTIFICATE,
                Optional.empty(),
                Optional.empty(),
                false,
                home);
    }
}
