package dev.pileus.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ConfigKeys;
import dev.pileus.api.Json;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettingCatalogTest {

    private final Capabilities server =
            Scene.of(Software.LXD_5_0, "m1")
                    .extension("candid_config", "rbac", "network_type_ovn")
                    .image()
                    .capabilities();

    private final SettingCatalog described =
            SettingCatalog.of(
                    Json.mapper()
                            .readValue(
                                    """
                                    {"configs":{"server":{"any":{"keys":[
                                      {"logging.NAME.retries":{"type":"integer","shortdesc":"Tries"}},
                                      {"network.ovs.connection":{"scope":"global","defaultdesc":"`here`"}}]}}}}
                                    """,
                                    ConfigKeys.class),
                    server);

    @Test
    void acceptsKeysOfTheUserAndOfTemplatesOnly() {
        assertThat(described.find("logging.audit.retries"))
                .map(SettingKey::type)
                .contains("integer");
        assertThat(described.find("user.owner")).isPresent();
        assertThat(
                        List.of(
                                "logging.NAME.retries",
                                "logging.a.b.retries",
                                "core.other",
                                "user.",
                                "user.a b"))
                .allMatch(name -> described.find(name).isEmpty());
    }

    @Test
    void correctsTheScopeAndListsUnknownKeysThatAreSet() {
        assertThat(described.find("network.ovs.connection").orElseThrow().local()).isTrue();
        assertThat(described.with(List.of("old.key")))
                .map(SettingKey::name)
                .containsExactly("logging.NAME.retries", "network.ovs.connection", "old.key");
    }

    @Test
    void describesItsOwnListInBothLanguages() {
        var builtIn = SettingCatalog.of(ConfigKeys.NONE, server);

        assertThat(builtIn.keys()).containsKey("rbac.api.url").doesNotContainKey("maas.machine");
        for (var language : Language.values()) {
            var messages = new Messages(language, Clock.systemUTC());
            assertThat(builtIn.keys().values())
                    .noneMatch(key -> messages.text(key.summary()).startsWith("settings."));
        }
    }
}
