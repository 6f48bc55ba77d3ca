package dev.pileus.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogFilterTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\tat java.base/java.security.KeyFactory.generatePrivate(KeyFactory.java:389)",
                "\tat dev.pileus.api.JoinToken.lambda$decodeAVeryLongNameOfAMethodInAClass$0(JoinToken.java:12)",
                "Caused by: dev.pileus.api.InvalidTokenException: It has expired",
                "javax.net.ssl.SSLPeerUnverifiedException: java.security.InvalidAlgorithmParameterException: empty",
                "Error: write /var/lib/incus/cluster.key: no space left on device",
                "Error: Failed to start dqlite server: raft_start(): io: load closed segment 0000000000000001-0000000000000020: entries batch 1 starting at byte 8: data checksum mismatch",
                "Error: open /var/snap/lxd/common/lxd/database/local.db: file is not a database",
                "Error: Failed to initialize global database: This node's version is behind, please upgrade",
                "Error: schema version '75' is more recent than expected '73'",
                "time=\"2026-11-20T15:57:16Z\" level=warning msg=\"Wait for other cluster members to align their versions\"",
                "level=error msg=\"Failed connecting to global database\" attempt=6 err=\"no available dqlite leader server found\"",
                "Put \"https://192.0.2.1:8443/internal/database\": tls: failed to verify certificate: x509: certificate has expired or is not yet valid",
                "Error: listen tcp m1.private.example.com:8443: bind: address already in use",
                "GET https://m1:8443/1.0/operations/0b6f1c0e-7a52-4f0b-9a3c-5d1e2f3a4b5c failed",
                "ssh fails: root@m1: Permission denied (publickey,password).",
                "Started Pileus 0.6.0-SNAPSHOT+1a2b3c4d-5e6f7a8b, Linux 6.6.87.2-microsoft-standard-WSL2",
                "Error: failed to load TLS certificate: tls: private key does not match public key",
                "Invalid client certificate CN=root@m2,O=Linux Containers from 192.0.2.2",
                "接続できません。"
            })
    void keepsFramesAndTheLinesOfCauses(String line) {
        assertThat(LogFilter.text(line)).isEqualTo(line);
    }

    @Test
    void keepsTheSystemsErrorAndTheNextLineAfterASecret() {
        assertThat(LogFilter.text("rbd --key hunter2: no space left on device\nIt has stopped"))
                .isEqualTo("rbd --key … no space left on device\nIt has stopped");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Invalid client certificate m2 (#) from 192.0.2.2",
                "msg=\"Invalid client certificate\" fingerprint=#"
            })
    void shortensAFingerprint(String form) {
        assertThat(LogFilter.text(form.replace("#", "0a".repeat(32))))
                .isEqualTo(form.replace("#", "0a".repeat(6)));
    }

    @Test
    void keepsTheReasonOfAFailedStepThatNamesASecret() {
        assertThat(LogFilter.text("Failed to determine group credentials: No such process"))
                .isEqualTo("Failed to determine group credentials: … No such process");
    }

    @Test
    void escapesControlCharacters() {
        assertThat(LogFilter.text("a\033[2Jb")).isEqualTo("a\\u001b[2Jb");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "A/", "key.", "a:", " ", "\\", " '", "-----END"})
    void shortensAnEndlessLine(String piece) {
        assertThat(LogFilter.text(piece.repeat(20_000))).hasSizeLessThan(2100);
    }
}
