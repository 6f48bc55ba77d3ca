package dev.pileus.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.text.SecretFilter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretFilterTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Failed to run: tool --api-token hunter2: exit status 1",
                "Invalid value \"hunter2\" for key \"environment.DB\"",
                "cannot set 'truenas.api_key' to hunter2",
                "mount -o user=me,password=hunter2 failed",
                "Authorization: Bearer hunter2",
                "{\"secret\": \"hunter2\"}",
                "dial wss://host/1.0/operations/1/websocket?secret=hunter2",
                "proxy me:hunter2@proxy:3128 refused",
                "socks5://me:hun/ter2@proxy",
                "env DB=hunter2 failed",
                "forkexec web -- cmd login hunter2",
                "-----BEGIN PRIVATE KEY-----\nhunter2",
                "bad eyJjbGllbnRfbmFtZSI6Imhunter2IiwiZmluZ2VycHJpbnQiOiJ9"
            })
    void removesSecretsFromTexts(String text) {
        assertThat(SecretFilter.text(text)).doesNotContain("ter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Failed to start device \"data\": Missing source path \"/srv/data\"",
                "No heartbeat for 2m31s (2026-11-20 15:57:16 +0000)",
                "dial tcp 10.0.0.2:8443: connect: connection refused",
                "The instance is already running"
            })
    void keepsOrdinaryErrors(String text) {
        assertThat(SecretFilter.text(text)).isEqualTo(text);
    }

    @Test
    void hidesSecretsOfDevicesAndKeepsExpiries() {
        assertThat(SubjectValues.change("devices.share.raw.mount.options", "", "x").hidden())
                .isTrue();
        assertThat(SubjectValues.change("systemd.credential.db", "", "x").hidden()).isTrue();
        assertThat(SubjectValues.change("core.proxy_http", "http://a:1@p", "http://a:2@p").hidden())
                .isTrue();
        assertThat(SubjectValues.change("core.remote_token_expiry", "", "1d").after())
                .isEqualTo("1d");
    }
}
