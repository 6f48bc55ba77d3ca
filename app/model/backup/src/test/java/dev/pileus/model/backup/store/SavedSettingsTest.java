package dev.pileus.model.backup.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavedSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "core.proxy_https, http://me:hunter2@proxy.test:3128, false",
        "openfga.api.token, hunter2, false",
        "acme.eab.hmac, hunter2, false",
        "acme.provider.environment, TOKEN=hunter2, false",
        "network.ovn.client_key, hunter2, false",
        "core.proxy_https, http://proxy.test:3128, true",
        "oidc.issuer, https://id.test, true",
        "loki.auth.password, hunter2, true",
        "user.api_token, hunter2, true"
    })
    void storesASecretOnlyIfARestoreAppliesIt(String key, String value, boolean stored) {
        assertThat(SavedSettings.stored(key, value)).isEqualTo(stored ? value : "(not saved)");
    }
}
