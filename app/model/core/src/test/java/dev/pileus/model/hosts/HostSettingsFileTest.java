package dev.pileus.model.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.model.hosts.services.HostStatements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostSettingsFileTest {
    private final HostSettings settings =
            new HostSettings(
                    HostAccess.ssh("me@{address}").with("m1", HostAccess.Host.BY_HAND),
                    "/state",
                    Set.of("ceph"),
                    "gate");

    @TempDir Path folder;

    private HostSettingsFile file(String certificate, String connection, String... addresses) {
        return new HostSettingsFile(
                folder.resolve(certificate + ".json"), connection, List.of(addresses));
    }

    @Test
    void aNewNameAndCertificateDoNotDropTheGateSilently() {
        file("a", "192.0.2.1", "https://192.0.2.1:8443").write(settings);
        assertThat(HostStatements.read(file("b", "prod", "https://192.0.2.1:8443")).unread())
                .isPresent();
        assertThat(HostStatements.read(file("c", "lab", "https://192.0.2.9:8443")).unread())
                .isEmpty();
    }

    @Test
    void keepsTheSettings() {
        file("a", "prod").write(settings);
        assertThat(file("a", "other name").read()).contains(settings);
    }

    @Test
    void aNewCertificateDoesNotDropTheGateSilently() {
        file("a", "prod").write(settings);
        assertThat(HostStatements.read(file("b", "prod")).unread()).isPresent();
        assertThat(HostStatements.read(file("b", "prod")).elsewhere()).isEmpty();
        assertThat(file("b", "prod").earlierGateCommand()).isEqualTo("gate");
        assertThat(file("b", "lab").earlierGateCommand()).isEmpty();
        assertThat(HostStatements.read(file("b", "lab"))).isEqualTo(HostStatements.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "'',/state,SSH destination",
        "-v,/state,SSH destination",
        "host,state,absolute path"
    })
    void refusesSettingsThatReachNoHost(String destination, String directory, String why) {
        var unusable = new HostSettings(HostAccess.ssh(destination), directory, Set.of(), "");

        assertThatThrownBy(() -> file("a", "prod").write(unusable)).hasMessageContaining(why);
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "{", "[]", "null", "{\"version\":2}", "{\"version\":1,\"settings\":{}}"})
    void aFileThatCannotBeUsedIsReportedAndKept(String content) throws IOException {
        var path = Files.writeString(folder.resolve("a.json"), content);
        assertThat(HostStatements.read(file("a", "prod")).unread()).isPresent();
        assertThatThrownBy(() -> file("a", "prod").write(settings)).hasMessageContaining("damaged");
        assertThat(path).hasContent(content);
    }
}
