package dev.pileus.model.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Certificate;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Image;
import dev.pileus.api.Json;
import dev.pileus.api.MemberUpdate;
import dev.pileus.api.Project;
import dev.pileus.model.backup.store.BackupAttachment;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.SavedSettings;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.PemCertificates;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SettingsRestoreTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final Scene scene = Scene.of(Software.INCUS_NEWEST, "n1", "n2");
    private final StepFixture fixture = new StepFixture();
    private final Map<String, String> config = new HashMap<>();
    private final Map<String, Map<String, String>> local = new HashMap<>();
    private final List<ClusterMember> members = new ArrayList<>();
    private final List<Certificate> clients = new ArrayList<>();
    private final List<Certificate> trusted = new ArrayList<>();
    private final List<Image> images = new ArrayList<>();
    private final List<Image> presentImages = new ArrayList<>();
    private final List<BackupAttachment> files =
            new ArrayList<>(List.of(new BackupAttachment(SavedSettings.FILE, 1, "")));
    private Map<String, String> mapping = Map.of("m1", "n2", "m2", "n1");
    private KeyTranslation keys = KeyTranslation.NONE;

    @Test
    void leavesOutWhatCouldCutTheClusterOffAndNamesIt() {
        var risky =
                List.of(
                        "acme.domain",
                        "authorization.scriptlet",
                        "core.proxy_https",
                        "core.trust_ca_certificates",
                        "core.trust_password",
                        "network.ovn.northbound_connection",
                        "oidc.issuer",
                        "openfga.api.token");
        risky.forEach(key -> config.put(key, "old"));
        config.putAll(Map.of("user.pileus.run", "mark", "volatile.uuid", "id", "user.site", "a"));
        local.put("m1", Map.of("core.https_address", ":1", "cluster.https_address", "old:1"));

        var plan = plan();

        assertThat(StepFixture.rows(plan)).containsExactly("/1.0 user.site");
        assertThat(StepFixture.remarks(plan))
                .contains(risky)
                .contains("cluster.https_address, core.https_address")
                .doesNotContain("user.pileus", "volatile");
        assertThat(plan.omitted()).isEmpty();
    }

    @Test
    void givesAClusterItsOfflineThreshold() {
        config.put("cluster.offline_threshold", "30");

        assertThat(StepFixture.rows(plan())).containsExactly("/1.0 cluster.offline_threshold");
    }

    @Test
    void givesAStandaloneIncusNoOfflineThreshold() {
        config.put("cluster.offline_threshold", "30");
        scene.standalone();

        var plan = plan();

        assertThat(StepFixture.rows(plan)).isEmpty();
        assertThat(StepFixture.remarks(plan))
                .contains("only in a cluster: cluster.offline_threshold");
    }

    @Test
    void showsNoSecretAndNeverSetsAMaskedOne() {
        config.putAll(Map.of("logging.a.target.password", "hunter2", "loki.auth.password", "true"));

        var plan = plan();

        assertThat(StepFixture.rows(plan)).containsExactly("/1.0 logging.a.target.password");
        assertThat(StepFixture.remarks(plan)).contains("reveal their values: loki.auth.password");
        assertThat(plan + " " + plan.sheet(StepFixture.ENGLISH)).doesNotContain("hunter2");
    }

    @Test
    void keepsTheTargetsValuesAndDropsKeysThatItLacks() {
        scene.config("user.site", "new");
        config.putAll(Map.of("user.site", "old", "core.odd", "1", "core.shutdown_timeout", "9"));
        keys =
                new KeyTranslation(
                        Map.of("server", Set.of("core.shutdown_timeout")),
                        "guestapi",
                        FirmwareKeys.SWITCHES);

        var plan = plan();

        assertThat(StepFixture.rows(plan)).containsExactly("/1.0 core.shutdown_timeout");
        assertThat(StepFixture.remarks(plan)).contains("know them: core.odd", "kept: user.site");
    }

    @Test
    void setsAVolumeOnTheMappedMemberOnlyIfItExistsThere() {
        local.put("m1", Map.of("storage.images_volume", "local/images"));
        local.put("m2", Map.of("storage.backups_volume", "local/images"));
        fixture.backup.presentVolumes.add(new Entity.Volume("local", "default", "images", "n2"));

        var plan = plan();

        assertThat(StepFixture.rows(plan)).containsExactly("n2 storage.images_volume");
        assertThat(StepFixture.remarks(plan)).contains("do not exist: storage.backups_volume");
    }

    @Test
    void warnsOfAScriptletThatNamesAMappedMember() {
        scene.extension("instances_placement_scriptlet");
        config.put(
                "instances.placement.scriptlet",
                "def instance_placement(request, candidate_members):\n    set_target(\"m1\")\n");

        assertThat(StepFixture.remarks(plan())).contains("but it names m1,");
    }

    @Test
    void followsTheMemberMapping() {
        members.addAll(List.of(member("m1", "a"), member("m2", "b"), member("m3", "c")));
        mapping = Map.of("m1", "n2", "m2", "n1", "m3", "n1");
        scene.member("n1", "failure_domain", "own");

        var plan = plan();

        assertThat(plan.steps()).extracting(Step::subject).containsExactly("n2", "n1");
        var fresh = new MemberUpdate(List.of(), "default", "", Map.of(), List.of("default"));
        assertThat(((MemberSettingSteps.Merge) plan.steps().getFirst().task()).into(fresh))
                .isEqualTo(
                        new MemberUpdate(
                                List.of("ovn-chassis"),
                                "a",
                                "",
                                Map.of("scheduler.instance", "group"),
                                List.of("fast")));
        assertThat(StepFixture.remarks(plan))
                .contains("kept: failure_domain (n1)", "of m3 are left out", "control-plane (n2)");
    }

    @Test
    void namesEachClientWithItsRestriction() {
        clients.add(client("admin", "client", false, NOW));
        clients.add(client("nowhere", "client", true, NOW));
        clients.add(client("tenant", "client", true, NOW, "default"));
        clients.add(client("scraper", "metrics", false, NOW));

        var plan = plan();

        assertThat(StepFixture.rows(plan))
                .map(row -> row.replaceFirst(" \\(\\w{12}\\)", ":"))
                .containsExactly(
                        "admin: full access",
                        "nowhere: no project",
                        "tenant: project default",
                        "scraper: metrics only");
        assertThat(plan.steps())
                .extracting(step -> ((ClientSteps.Trust) step.task()).entry().restricted())
                .containsExactly(false, true, true, false);
        assertThat(plan.acknowledgement()).isPresent();
    }

    @Test
    void trustsNoClientThatWouldGainAccessOrIsNotTheOneNamed() {
        fixture.backup.projects.add(
                new Project("shop", "", Map.of("restricted", "true"), List.of()));
        scene.projectOn("shop", "other");
        var known = client("known", "client", false, NOW);
        trusted.add(new Certificate("", "client", true, List.of(), "", "", known.fingerprint()));
        clients.add(known);
        clients.add(client("tenant", "client", true, NOW, "shop"));
        clients.add(client("grouped", "unknown", false, NOW));
        clients.add(client("ancient", "client", false, Instant.EPOCH));
        clients.add(
                new Certificate("x", "client", false, List.of(), known.certificate(), "", "ab"));
        config.put("user.site", "a");

        var plan = plan();

        assertThat(plan.steps()).noneMatch(step -> step.task() instanceof ClientSteps.Trust);
        assertThat(plan.omitted())
                .extracting(one -> one.subject().split(" ", -1)[0])
                .containsExactly("tenant", "x");
        assertThat(StepFixture.remarks(plan))
                .contains("is trusted already", "comes from groups", "has expired");
    }

    @Test
    void trustsNoClientWithoutTheKeysThatLimitedIt() {
        config.putAll(Map.of("authorization.scriptlet", "old", "user.site", "a"));
        config.put("authorization.client.tls", "scriptlet");
        config.put("authorization.client.tls-restricted", "tls");
        clients.add(client("auditor", "client", false, NOW));

        var plan = plan();

        assertThat(StepFixture.rows(plan)).containsExactly("/1.0 user.site");
        assertThat(StepFixture.ENGLISH.text(plan.omitted().getFirst().sentence()))
                .contains("auditor", ": authorization.client.tls, authorization.scriptlet.");
    }

    @Test
    void takesNoAliasFromAnotherImage() {
        images.addAll(List.of(image("aa", "base", "latest"), image("bb", "old")));
        presentImages.addAll(List.of(image("bb"), image("cc", "latest")));
        files.add(new BackupAttachment("images/aa.image", 1, ""));

        var plan = plan();

        assertThat(StepFixture.rows(plan)).containsExactly("base base", "old old");
        assertThat(plan.steps())
                .extracting(step -> StepFixture.ENGLISH.text(step.action()))
                .containsExactly("Restore image", "Add image aliases");
        assertThat(StepFixture.remarks(plan)).contains("keep doing: latest");
    }

    @Test
    void refusesABackupWithoutSettings() {
        files.clear();

        assertThat(plan().obstacles())
                .anyMatch(one -> StepFixture.ENGLISH.text(one.headline()).contains("no settings"));
    }

    @Test
    void countsSettingsThatTheBackupCouldNotSeeAsNotRestored() {
        fixture.backup.omissions.add(
                new BackupOmission(BackupOmission.Reason.SETTINGS_HIDDEN, "", ""));

        assertThat(plan().omitted()).hasSize(1);
    }

    private BackupRestorePlan plan() {
        var image = scene.image();
        var settings =
                new SettingsRestore(
                        fixture.stored(files),
                        new SavedSettings(1, config, local, members, clients, images),
                        new SavedSettings(
                                1,
                                image.server().config(),
                                Map.of(),
                                List.of(),
                                trusted,
                                presentImages),
                        keys,
                        NOW);
        settings.addSteps(
                fixture.scope(),
                fixture.target(image),
                new RestoreMapping(Map.of(), Map.of(), mapping),
                image.definitions(),
                fixture.draft);
        return fixture.plan();
    }

    private static ClusterMember member(String name, String domain) {
        return new ClusterMember(
                name,
                "",
                true,
                "Online",
                "",
                "",
                List.of("database", "ovn-chassis", "control-plane"),
                domain,
                "",
                Map.of("scheduler.instance", "group", "user.pileus.run", "mark"),
                List.of("fast"));
    }

    private static Certificate client(
            String name, String type, boolean restricted, Instant issued, String... projects) {
        var identity =
                new ClientCertificates(InstantSource.fixed(issued), new SecureRandom())
                        .create(name);
        return new Certificate(
                name,
                type,
                restricted,
                List.of(projects),
                PemCertificates.text(identity.chain()),
                "",
                identity.fingerprint().hex());
    }

    private static Image image(String fingerprint, String... aliases) {
        var named = List.of(aliases).stream().map(one -> Map.of("name", one)).toList();
        return Json.mapper()
                .convertValue(
                        Map.of("fingerprint", fingerprint, "aliases", named, "project", "default"),
                        Image.class);
    }
}
