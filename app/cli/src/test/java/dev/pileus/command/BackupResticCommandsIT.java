package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.base.Subprocess;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealRestic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every backup command works with a local restic repository.
@RealIncus
@RealRestic
class BackupResticCommandsIT {
    private static final String LAUNCHER = "pileus.door";

    @TempDir private Path home;

    @AfterEach
    void forgetTheLauncher() {
        System.clearProperty(LAUNCHER);
    }

    @Test
    void createsFillsPrunesAndRestores() throws Exception {
        System.setProperty(LAUNCHER, "../../pileus");
        var place = "restic:" + home.resolve("repository");
        var to = "--to=" + place;
        var from = "--from=" + place;
        var unconfirmed = backup("init", to);
        assertThat(unconfirmed.status()).isEqualTo(4);
        assertThat(unconfirmed.out()).contains("If the password is lost");
        assertThat(home.resolve("repository")).doesNotExist();
        init(to);
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var connect = "--connect=unix:" + cluster.socket("m1");
            // Only an isolated ID map lets a privileged container start unprivileged here.
            cluster.client("profile", "set", "default", "security.idmap.isolated=true");
            cluster.client("init", RealCluster.IMAGE, "web", "-c", "user.note=kept");
            assertThat(backup("run", connect, to, "--compression=gzip").status()).isEqualTo(2);
            succeed("run", connect, to);
            succeed("run", connect, to);
            assertThat(succeed("list", from).lines().filter(line -> line.contains("Complete")))
                    .hasSize(2);
            assertThat(succeed("prune", from, "--keep-last=1")).contains("Deleted");
            assertThat(
                            succeed("verify", from)
                                    .lines()
                                    .filter(line -> line.contains("All files match")))
                    .hasSize(1);
            assertThat(succeed("list", from, "--format=json"))
                    .contains("\"path\":\"" + place, "\"state\":\"complete\"");

            var saved = succeed("schedule", connect, to, "--keep-last=1");
            assertThat(saved).doesNotContain("will fail");
            succeed("job", saved.replaceFirst("(?s).*pileus-backup-([0-9a-f]{12}).*", "$1"));
            assertThat(InProcessCommand.in(home.resolve("pileus")).run("check", connect).out())
                    .doesNotContain("no complete backup");

            succeed("test", connect, from, "--command=true");
            cluster.client("delete", "web");
            succeed("restore", connect, from, "--yes");
            assertThat(cluster.client("config", "get", "web", "user.note")).isEqualTo("kept");
            cluster.client("import", dumpAsTheGuideSays().toString(), "stock");
            assertThat(cluster.client("config", "get", "stock", "user.note")).isEqualTo("kept");
        }
        try (var files = Files.walk(home.resolve("pileus"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("sesame"));
        }
    }

    /// Names the password file only here; the later commands find it saved.
    private void init(String to) throws Exception {
        var log = home.resolve("init.log");
        var password = Files.writeString(home.resolve("password"), "sesame");
        var process =
                SeparateCommand.start(
                        home,
                        log,
                        List.of("backup", "init", to, "--yes"),
                        Map.of("RESTIC_PASSWORD_FILE", password.toString()));
        try {
            boolean done = process.waitFor(3, TimeUnit.MINUTES) && process.exitValue() == 0;
            assertThat(done).as(Files.readString(log)).isTrue();
        } finally {
            process.destroyForcibly();
        }
    }

    private Path dumpAsTheGuideSays() throws Exception {
        var script =
                """
                export RESTIC_REPOSITORY=repository RESTIC_PASSWORD_FILE=password RESTIC_CACHE_DIR=cache
                id=$(restic snapshots --tag pileus --path /catalog.tar | grep -Eo '^[0-9a-f]{8}')
                restic dump $id /catalog.tar | tar -x
                restic dump $(grep web.tar snapshots.txt | cut -d' ' -f1) /instances--default--web.tar > web.tar
                """;
        var result =
                Subprocess.start(new ProcessBuilder("sh", "-ec", script).directory(home.toFile()))
                        .await(Duration.ofMinutes(3));
        assertThat(result.code()).as(result.errors()).isZero();
        return home.resolve("web.tar");
    }

    private String succeed(String... arguments) {
        var result = backup(arguments);
        assertThat(result.status()).as(result.toString()).isZero();
        return result.out();
    }

    private InProcessCommand.Result backup(String... arguments) {
        return InProcessCommand.in(home.resolve("pileus"))
                .run(
                        Stream.concat(Stream.of("backup"), Stream.of(arguments))
                                .toArray(String[]::new));
    }
}
