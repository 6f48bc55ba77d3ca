package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RealIncus
class AcceptCertificateIT {
    @TempDir private Path directory;

    @Test
    void acceptsOnlyTheCertificateThatTheUserNames(IncusCluster cluster) throws IOException {
        var pileus = InProcessCommand.in(directory);
        var first = new Fingerprint(cluster.fingerprint());
        var trusted =
                pileus.run(
                        "maintain",
                        "versions",
                        "--connect=" + cluster.member("m1").address(),
                        "--token=" + cluster.issueTrustToken("accept"));
        assertThat(trusted.status()).as(trusted.err()).isZero();
        var book = ConnectionBook.in(directory);
        var name = book.connections().getFirst().name();
        var mark = new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, true);
        book.mark(name, mark);
        var second = replace(cluster);

        assertThat(pileus.run("plan", "balance", "--connect", name).err())
                .contains("pileus accept-certificate --connect", "--fingerprint SHA256");
        var wrong = pileus.run("accept-certificate", "--connect", name, "--fingerprint=" + first);
        assertThat(wrong.status()).isEqualTo(1);
        assertThat(wrong.err()).contains("not the one that you named");
        assertThat(pileus.run("accept-certificate", "--connect", name).status()).isEqualTo(2);
        book.reload();
        assertThat(book.named(name).orElseThrow().pin()).contains(first);

        var right = pileus.run("accept-certificate", "--connect", name, "--fingerprint=" + second);
        assertThat(right.status()).as(right.err()).isZero();
        book.reload();
        assertThat(book.connections()).hasSize(1);
        assertThat(book.named(name).orElseThrow().pin()).contains(second);
        assertThat(book.named(name).orElseThrow().mark()).isEqualTo(mark);
        assertThat(pileus.run("plan", "balance", "--connect", name).err())
                .doesNotContain("certificate");
    }

    @Test
    void savesAPlanForAcmeThatNeedsTheAgreement(IncusCluster cluster) {
        var pileus = InProcessCommand.in(directory);
        var file = directory.resolve("acme.yaml").toString();
        var connect = "--connect=unix:" + cluster.socket("m1");

        var planned =
                pileus.run(
                        "plan",
                        "acme",
                        connect,
                        "--domain=prod.test",
                        "--email=ann@prod.test",
                        "--directory=https://" + cluster.member("m1").hostAndPort() + "/none",
                        "-o",
                        file);
        var applied = pileus.run("apply", file, connect);

        assertThat(planned.status()).as(planned.err()).isZero();
        assertThat(applied.status()).isNotZero();
        assertThat(applied.err()).contains("I agree to the terms of service");
        assertThat(cluster.client("config", "get", "acme.domain")).isBlank();
    }

    private Fingerprint replace(IncusCluster cluster) throws IOException {
        var pair =
                new ServerCertificates(InstantSource.system(), new SecureRandom())
                        .create(List.of("m1", "m2", "m3"), Set.of("127.0.0.1"));
        var files = IdentityFiles.named(directory.resolve("pair"), "cluster");
        files.save(pair);
        cluster.client(
                "cluster",
                "update-certificate",
                files.certificate().toString(),
                files.key().toString());
        return pair.fingerprint();
    }
}
