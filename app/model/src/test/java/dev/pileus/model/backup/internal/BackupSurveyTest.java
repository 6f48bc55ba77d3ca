package dev.pileus.model.backup.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.internal.BackupOmission.Reason;
import dev.pileus.model.store.LxdStandIn;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Partial views and failed lists that the installed servers cannot produce.
class BackupSurveyTest {
    private static final String IDENTITY = "/1.0/auth/identities/current";

    private LxdStandIn lxd;

    @BeforeEach
    void answerAnAdministrator() throws Exception {
        lxd = new LxdStandIn(LxdStandIn.Release.LXD_6_9);
        settings(Map.of("core.https_address", ":8443"));
        grant("admin");
        lxd.answer("/1.0/instances", List.of());
        lxd.answer("/1.0/storage-pools", List.of(Map.of("name", "local", "driver", "ceph")));
        assertThat(reasons()).isEmpty();
    }

    @AfterEach
    void stop() throws Exception {
        lxd.close();
    }

    @Test
    void anIdentityThatOnlyEditsSettingsHasAPartialView() {
        grant("can_edit");

        assertThat(reasons()).containsExactly(Reason.PARTIAL_VIEW);
    }

    @Test
    void anAuthorizationScriptletMayHideAnything() {
        settings(Map.of("core.https_address", ":8443", "authorization.scriptlet", "def authorize"));

        assertThat(reasons()).containsExactly(Reason.PARTIAL_VIEW);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                IDENTITY,
                "/1.0/instances",
                "/1.0/storage-pools",
                "/1.0/storage-pools/local/volumes/custom"
            })
    void aFailedListIsNotAnEmptyOne(String path) {
        lxd.fail(path, 500, "database is locked");

        assertThat(reasons()).containsOnly(Reason.UNREAD);
    }

    private void settings(Map<String, String> config) {
        lxd.answer(
                "/1.0",
                Map.of(
                        "api_version",
                        "1.0",
                        "auth",
                        "trusted",
                        "auth_user_method",
                        "oidc",
                        "config",
                        config,
                        "api_extensions",
                        List.of("access_management", "access_management_tls"),
                        "environment",
                        Map.of("server", "lxd")));
    }

    private void grant(String entitlement) {
        lxd.answer(
                IDENTITY,
                Map.of(
                        "fine_grained",
                        true,
                        "effective_permissions",
                        List.of(
                                Map.of(
                                        "entity_type",
                                        "server",
                                        "url",
                                        "/1.0",
                                        "entitlement",
                                        entitlement))));
    }

    private List<Reason> reasons() {
        try (var client = lxd.client()) {
            return BackupSurvey.read(client, BackupScope.EVERYTHING).omissions().stream()
                    .map(BackupOmission::reason)
                    .toList();
        }
    }
}
