package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.FreePorts;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealRestic;
import dev.pileus.testkit.ResticRepository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backs up a bucket, and reads it again through S3 with its former key.
class BackupBucketsIT {
    private final String address = "127.0.0.1:" + FreePorts.free();

    @TempDir Path home;

    @Test
    @RealIncus
    @RealRestic
    void aBucketComesBackWithItsObjectsAndKeys() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2))) {
            var backups = new BackupFixture(cluster, home);
            backups.client("config set --target m2 core.storage_buckets_address=" + address);
            backups.client("storage volume create default photos --target m2");
            backups.client("storage bucket create default photos --target m2");
            backups.client(
                    "storage bucket key create default photos app --target m2 --role=admin --access-key=application --secret-key=its-secret-key");
            s3("-X", "PUT", "--data-binary", "a cat");

            assertThat(backups.complete().items())
                    .extracting(BackupItem::file)
                    .containsExactly(
                            "volumes/default/default/m2/photos.tar.gz",
                            "buckets/default/default/m2/photos.tar.gz");
            var from = "--from=" + backups.store();
            var cat = home.resolve("cat");
            var extract =
                    backups.pileus(
                            "backup",
                            "extract",
                            from,
                            "--bucket=photos",
                            "/2027/cat",
                            "--output=" + cat);
            assertThat(cat).as(extract.toString()).hasContent("a cat");
            assertThat(restore(backups, "--bucket=photos").toString())
                    .contains("The name is taken");
            assertThat(restore(backups, "--bucket=photos", "--name=twin").toString())
                    .contains("has the access keys of the bucket photos");
            backups.client("storage volume delete default photos --target m2");
            assertComesBack(backups);

            var repository = backups.into(new ResticRepository(home));
            repository.complete();
            assertComesBack(repository, "--bucket=photos");

            backups.client("config set backups.compression_algorithm=xz");
            assertThat(backups.complete().items().getLast().file()).endsWith("photos.tar.xz");
            assertComesBack(backups, "--bucket=default/photos@m2");
            backups.client("config unset backups.compression_algorithm");

            backups.client("config unset --target m2 core.storage_buckets_address");
            var failed = backups.run();
            assertThat(backups.incomplete(failed))
                    .containsExactly("failed default/default/buckets/photos@m2");
            assertThat(failed.out())
                    .contains("bucket default/photos (pool default on m2)", "listener address");

            backups.client("storage set default user.pileus.backup.skip-bucket=true");
            assertThat(BackupFixture.omissions(backups.complete()))
                    .containsExactly("bucket default/default/buckets/photos@m2");
        }
    }

    private void assertComesBack(BackupFixture backups, String... selection) {
        backups.client("storage bucket delete default photos --target m2");

        var result = restore(backups, selection);

        assertThat(result.status()).as(result.toString()).isZero();
        assertThat(s3()).isEqualTo("a cat");
    }

    private static InProcessCommand.Result restore(BackupFixture backups, String... selection) {
        var words =
                Stream.of(
                        "backup",
                        "restore",
                        "--yes",
                        "--from=" + backups.store(),
                        "--connect=unix:" + backups.cluster().socket("m1"));
        return backups.pileus(Stream.concat(words, Stream.of(selection)).toArray(String[]::new));
    }

    private String s3(String... options) {
        var curl =
                List.of(
                        "curl",
                        "-sSfk",
                        "--noproxy",
                        "*",
                        "--aws-sigv4",
                        "aws:amz:us-east-1:s3",
                        "--user",
                        "application:its-secret-key",
                        "-H",
                        "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                        "https://" + address + "/photos/2027/cat");
        return Command.of(Stream.concat(curl.stream(), Stream.of(options)).toArray(String[]::new))
                .output();
    }
}
