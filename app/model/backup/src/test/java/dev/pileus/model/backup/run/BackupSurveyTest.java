package dev.pileus.model.backup.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.cluster.LxdStandIn;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
        lxd.answer("/1.0/certificates", List.of());
        lxd.answer("/1.0/storage-pools", List.of(Map.of("name", "local", "driver", "ceph")));
        assertThat(reasons()).isEmpty();
    }

    @AfterEach
    void stop() throws Exception {
        lxd.close();
    }

    @Test
    void anInstanceThatIsListedWithoutItsKeysMayHaveTheTag() {
        lxd.answer("/1.0/instances", List.of(Map.of("name", "lost", "project", "default")));

        try (var client = lxd.client()) {
            var survey =
                    BackupSurvey.read(client, new BackupScope(List.of(), List.of(), List.of("db")));

            assertThat(survey.omissions())
                    .contains(new BackupOmission(Reason.FAILED, "default/lost", ""));
        }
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

    @Test
    void aViewerSeesAllButTheSettings() {
        settings(Map.of());
        grant("viewer");

        assertThat(reasons()).containsExactly(Reason.SETTINGS_HIDDEN);
        assertThat(Reason.SETTINGS_HIDDEN.isFault()).isFalse();
    }

    @Test
    void anOperatorSeesItsOwnProjectUnlessThatSharesVolumesOrProfiles() {
        settings(Map.of());
        grant("project", "/1.0/projects/blue", "operator");
        assertThat(reasons("blue")).containsExactly(Reason.SETTINGS_HIDDEN);
        assertThat(reasons("blue", "default")).contains(Reason.PARTIAL_VIEW);
        assertThat(reasons()).containsExactly(Reason.PARTIAL_VIEW);

        grant("project", "/1.0/projects/green", "operator");
        assertThat(reasons("green")).contains(Reason.PARTIAL_VIEW);
    }

    @Test
    void onlyAnIdentityThatSeesAllProjectsKnowsTheUsersOfSharedVolumes() {
        assertThat(survey().obscured()).isEmpty();
        settings(Map.of());
        grant("viewer");
        assertThat(survey().obscured()).isEmpty();

        grant("project", "/1.0/projects/blue", "operator");
        assertThat(survey("blue").obscured()).isEmpty();
        grant("project", "/1.0/projects/default", "operator");
        assertThat(survey("default").obscured()).containsExactly("default/local/of-default");
    }

    @Test
    void anIdentityWhoseGrantsAreUnknownMayMissAnything() {
        settings(Map.of());
        lxd.answer(IDENTITY, Map.of("fine_grained", false));

        assertThat(reasons("blue")).containsExactly(Reason.PARTIAL_VIEW);
    }

    @Test
    void unreadClientsOrImagesMakeOnlyAWholeBackupIncomplete() {
        lxd.fail("/1.0/certificates", 500, "database is locked");
        lxd.fail("/1.0/images", 403, "Forbidden");

        assertThat(reasons()).containsOnly(Reason.FAILED, Reason.SETTINGS_HIDDEN);
        assertThat(reasons("blue")).isEmpty();
    }

    @Test
    void savesOnlyImagesThatExistNowhereElseAndCountsEachOnce() {
        lxd.answer(
                "/1.0/images",
                List.of(
                        Map.of("fingerprint", "own", "size", 7),
                        Map.of("fingerprint", "cached", "size", 100, "cached", true),
                        Map.of("fingerprint", "copied", "update_source", Map.of("alias", "a"))));

        var survey = survey();

        assertThat(survey.settings().images())
                .extracting(one -> one.project() + "/" + one.fingerprint())
                .containsExactly("blue/own", "default/own");
        assertThat(survey.imageBytes()).isEqualTo(7);
    }

    @Test
    void leavesOutTheScratchProjectOfATest() {
        lxd.answer(
                "/1.0/projects",
                List.of(
                        Map.of("name", "default"),
                        Map.of(
                                "name",
                                "test",
                                "config",
                                Map.of("user.pileus.backup.scratch", "1"))));
        lxd.answer("/1.0/instances", List.of(Map.of("name", "db", "project", "test")));

        assertThat(survey().inventory().hasProject("test")).isFalse();
        assertThat(survey().inventory().instances()).isEmpty();
    }

    @Test
    void savesPoolsOfLoadBalancersAndTheIntegrationsThatAScopeNeeds() {
        settings(
                Map.of("core.https_address", ":8443"),
                "network_load_balancer_pool",
                "network_peer",
                "network_integrations");
        lxd.answer("/1.0/networks", List.of(Map.of("name", "net", "type", "ovn", "managed", true)));
        lxd.answer("/1.0/networks/net/load-balancer-pools", List.of(Map.of("name", "http")));
        lxd.answer(
                "/1.0/networks/net/peers",
                List.of(Map.of("name", "peer", "target_integration", "a")));
        lxd.answer("/1.0/network-integrations", List.of(Map.of("name", "a"), Map.of("name", "b")));

        assertThat(resources()).containsExactly("a", "b", "http", "peer");
        assertThat(resources("blue")).containsExactly("a", "http", "peer");
    }

    @Test
    void aVolumeWithFilesThatLxdDoesNotExportIsIncomplete() {
        settings(Map.of("core.https_address", ":8443"), "backup_metadata_version");
        lxd.answer(
                "/1.0/storage-pools/local/volumes/custom",
                List.of(Map.of("name", "data", "type", "custom", "content_type", "filesystem")));
        assertThat(reasons("default")).containsExactly(Reason.UNLISTED);

        var root = Map.of("type", "disk", "pool", "local", "path", "/");
        var data = Map.of("type", "disk", "pool", "local", "source", "data", "path", "/data");
        lxd.answer(
                "/1.0/instances",
                List.of(
                        Map.of(
                                "name",
                                "web",
                                "project",
                                "default",
                                "status",
                                "Running",
                                "status_code",
                                103,
                                "expanded_devices",
                                Map.of("root", root, "data", data))));
        lxd.answer("/1.0/instances/web/files", List.of("other", "old-backup.yaml"));
        assertThat(reasons("default")).isEmpty();

        lxd.answer("/1.0/instances/web/files", List.of("other", "backup.yaml.old"));
        assertThat(survey("default").omissions())
                .containsExactly(
                        new BackupOmission(Reason.SKIPPED, "default/local/data", "backup.yaml.old"))
                .allMatch(one -> one.reason().isFault());

        lxd.fail("/1.0/instances/web/files", 403, "Forbidden");
        assertThat(reasons("default")).containsExactly(Reason.UNLISTED);
    }

    private List<String> resources(String... projects) {
        try (var client = lxd.client()) {
            return new DefinitionReader(client, survey(projects), new SurveyReads())
                    .read().resources().stream()
                            .map(one -> one.entry().path("name").asString())
                            .toList();
        }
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

    @Test
    void aBucketThatTheServerCannotExportIsAFaultUnlessItIsExcluded() {
        var path = "/1.0/storage-pools/local/buckets";
        settings(Map.of("core.https_address", ":8443"), "storage_buckets");
        lxd.answer(path, List.of(Map.of("name", "photos", "location", "none")));
        assertThat(survey().omissions())
                .containsExactly(
                        new BackupOmission(
                                Reason.UNEXPORTABLE, "default/local/buckets/photos", ""));
        assertThat(Reason.UNEXPORTABLE.isFault()).isTrue();

        lxd.answer(
                path,
                List.of(Map.of("name", "photos", "config", Map.of(Buckets.SKIP_KEY, "true"))));
        assertThat(reasons()).containsExactly(Reason.BUCKET);

        lxd.fail(path, 400, "Storage pool does not support buckets");
        assertThat(reasons()).isEmpty();
        lxd.fail(path, 500, "database is locked");
        assertThat(reasons()).containsExactly(Reason.UNREAD);
    }

    private void settings(Map<String, String> config, String... extensions) {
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
                        Stream.concat(
                                        Stream.of("access_management", "access_management_tls"),
                                        Stream.of(extensions))
                                .toList(),
                        "environment",
                        Map.of("server", "lxd")));
    }

    private void grant(String entitlement) {
        grant("server", "/1.0", entitlement);
    }

    private void grant(String type, String url, String entitlement) {
        lxd.answer(
                IDENTITY,
                Map.of(
                        "fine_grained",
                        true,
                        "effective_permissions",
                        List.of(
                                Map.of(
                                        "entity_type",
                                        type,
                                        "url",
                                        url,
                                        "entitlement",
                                        entitlement))));
    }

    private List<Reason> reasons(String... projects) {
        return survey(projects).omissions().stream().map(BackupOmission::reason).toList();
    }

    private BackupSurvey survey(String... projects) {
        try (var client = lxd.client()) {
            return BackupSurvey.read(client, new BackupScope(List.of(projects), List.of()));
        }
    }
}
