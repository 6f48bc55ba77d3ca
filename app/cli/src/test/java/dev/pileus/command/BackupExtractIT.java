package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `pileus backup extract` on the exports of real servers, after those have ended.
@RealContainers
class BackupExtractIT {
    private static final String LONG = "長".repeat(80);
    private static final String FILL =
            """
            mkdir -p /srv/app /srv/other; cd /srv/app; ln -s srv/app /app
            echo old > conf; chown 33:44 conf; chmod 640 conf
            echo shared > ../first; ln ../first second; ln ../first ../zlast
            echo long > %s; echo latin > "$(printf 'caf\\351')"; mkfifo pipe
            echo end | dd of=holes bs=1024 seek=20480
            echo row > /data/table; chown 70:71 /data/table
            """
                    .formatted(LONG);

    @TempDir Path home;

    @Test
    @RealIncus
    void extractsFromIncus() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var backups = fill(cluster);
            backups.client("storage volume create default own");
            backups.client(
                    "config device add web own disk pool=default source=own path=/own dependent=true");
            backups.client("exec web -- busybox cp -p /data/table /own/table");
            backups.complete();
        }
        assertExtracts(folder());
        assertThat(extract(folder(), "--instance=web", "/own", "--list").out())
                .contains(" 70:71 ", "table");
    }

    @Test
    @RealLxd
    void extractsFromLxd() throws IOException {
        try (var cluster = LxdCluster.start(ClusterOptions.size(1))) {
            fill(cluster).complete();
        }
        assertExtracts(folder());
    }

    @Test
    @RealPileus
    void extractsFromOurEngine() throws IOException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(1))) {
            fill(cluster).complete();
        }
        assertExtracts(folder());
    }

    private String folder() {
        return home.resolve("backups").toString();
    }

    private BackupFixture fill(RealCluster cluster) throws IOException {
        var backups = new BackupFixture(cluster, home);
        """
        storage volume create default data
        init busybox web
        config device add web data disk pool=default source=data path=/data
        start web
        file push %s web/fill
        exec web -- sh -e /fill
        query --wait -X POST /1.0/instances/web/snapshots -d {"name":"before"}
        exec web -- busybox sed -i s/old/new/ /srv/app/conf
        """
                .formatted(Files.writeString(home.resolve("fill"), FILL))
                .lines()
                .forEach(backups::client);
        return backups;
    }

    private void assertExtracts(String store) throws IOException {
        var place = Files.createTempDirectory(home, "copy");
        var folder = extract(store, "--instance=web", "/app", "--output=" + place);
        var volume = extract(store, "--volume=default/data", "table", "--output=" + place);

        assertThat(folder.status()).as(folder.toString()).isZero();
        assertThat(folder.err()).contains("Left out: /srv/app/pipe");
        assertThat(place.resolve("app/conf")).hasContent("new");
        assertThat(place.resolve("app/second")).hasContent("shared");
        assertThat(place.resolve("app/caf_")).hasContent("latin");
        assertThat(place.resolve("app/holes")).hasSize((20 << 20) + 4);
        assertThat(Files.readString(place.resolve("app/holes")).replace("\0", ""))
                .isEqualTo("end\n");
        assertThat(volume.status()).as(volume.toString()).isZero();
        assertThat(place.resolve("table")).hasContent("row");
        assertThat(extract(store, "--instance=web", "/app", "--list").out())
                .containsPattern("0640 +33:44 +4 .* conf")
                .contains(LONG);
        assertThat(extract(store, "--volume=data", "/", "--list").out()).contains(" 70:71 ");
        assertThat(extract(store, "--instance=web", "/data/table", "--list").err())
                .contains("on the attached volume default/data");
    }

    private InProcessCommand.Result extract(
            String store, String subject, String path, String action) {
        return InProcessCommand.in(home.resolve("pileus"))
                .run("backup", "extract", "--from=" + store, subject, path, action);
    }
}
