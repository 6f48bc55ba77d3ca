package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.backup.store.SavedSettings;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.settings.SettingsRequest;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OpenShare;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which settings and secrets a default backup writes, and where it refuses to.
class BackupSettingsIT {
    private static final String LAUNCHER = "pileus.door";

    @TempDir Path home;

    @AfterEach
    void forgetTheLauncher() {
        System.clearProperty(LAUNCHER);
    }

    @Test
    @RealIncus
    void writesNoSecretWhereOthersCanReadIt(IncusCluster cluster) throws IOException {
        var backups = new BackupFixture(cluster, home);
        backups.client("init " + RealCluster.IMAGE + " web --target m1");
        cluster.client("file", "create", "web/etc/key", "--mode=0600");
        cluster.client("file", "create", "web/etc/notice", "--mode=0644");
        backups.complete();
        System.setProperty(LAUNCHER, "../../pileus");
        try (var share = OpenShare.mount()) {
            var shared = backups.into(share.folder().resolve("backups"));

            var run = shared.run();
            var schedule =
                    backups.pileus(
                            "backup",
                            "schedule",
                            "--connect=unix:" + cluster.socket("m1"),
                            "--to=" + share.folder());
            var key = extract(backups, "/etc/key", share.folder());

            assertThat(run.status()).as(run.toString()).isEqualTo(4);
            assertThat(run.err()).contains("file_mode=0600", "restic");
            assertThat(schedule.err()).contains("file_mode=0600", "restic");
            assertThat(key.err()).contains("file_mode=0600");
            assertThat(share.folder()).isEmptyDirectory();

            assertThat(extract(backups, "/etc/notice", share.folder()).status()).isZero();
            share.closeParent();
            shared.complete();
        }
    }

    private static InProcessCommand.Result extract(BackupFixture backups, String path, Path to) {
        return backups.pileus(
                "backup",
                "extract",
                "--from=" + backups.store(),
                "--instance=web",
                path,
                "--output=" + to);
    }

    @Test
    @RealLxd
    void aMemberThatHasJustJoinedGivesTheKeysOfItsCluster() throws InterruptedException {
        try (var cluster = LxdCluster.start(ClusterOptions.size(1))) {
            var site = new JoinSite(cluster, home);
            site.client("config set core.metrics_authentication=false user.api_token=kept");
            site.client("config set maas.api.key=a:b:hunter2");
            cluster.startNewcomer("m2");
            site.plan(0, "join m2 --server " + site.socket("m2"));
            site.apply(0);
            var backups = new BackupFixture(cluster, home);
            var through = " --connect " + site.socket("m2");

            assertThat(site.pileus(1, "check --format json" + through)).contains("METRICS_OPEN");
            site.pileus(0, "backup run --to " + backups.store() + through);

            assertThat(SavedSettings.read(backups.latest()).config())
                    .containsEntry("core.metrics_authentication", "false")
                    .containsEntry("user.api_token", "kept")
                    .containsEntry("maas.api.key", "(not saved)");

            try (var api = ServerClient.open(ClientSettings.unix(cluster.socket("m2")))) {
                var image =
                        FreshImage.read(
                                api, Set.of(), Duration.ofMinutes(1), InstantSource.system());
                var plan =
                        SettingsRequest.of(image, "core.metrics_authentication", "")
                                .draft(PlanFacts.of(image, ""));
                ((StepPlan) plan).steps().getFirst().task().run(StepContext.detached(api));
            }
            assertThat(site.client("config show"))
                    .contains("user.api_token")
                    .doesNotContain("core.metrics_authentication");
        }
    }
}
