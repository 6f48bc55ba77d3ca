package dev.pileus.model.repair.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Certificate;
import dev.pileus.base.PackagedText;
import dev.pileus.model.cluster.state.MemberCertificates;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.Slow;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.PemCertificates;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs `member-certificate.sh` on a folder that stands for a state directory.
@Slow
@EnabledOnOs(OS.LINUX)
class MemberCertificateScriptTest {
    private static final String SCRIPT =
            PackagedText.read(MemberCertificateRenewal.class, "member-certificate.sh");

    @TempDir Path folder;
    private Path state;
    private IdentityFiles files;
    private ClientIdentity old;

    @BeforeEach
    void createPair() throws IOException {
        state = Files.createDirectory(folder.resolve("it's a $state"));
        files = IdentityFiles.named(state, "server");
        old = generated();
        files.save(old);
    }

    @Test
    void leavesAMatchingPairWhereverItIsKilled() throws Exception {
        stage();
        var next = PemCertificates.parse(run("show")).getLast();
        int renames = 0;

        while (killedAfter(++renames, "use", "new")) {
            assertThat(files.load().certificate()).isIn(old.certificate(), next);
            stage();
            run("use", "new");
            assertThat(files.load().certificate()).isEqualTo(next);
            run("use", "old");
            assertThat(files.load().certificate()).isEqualTo(old.certificate());
        }

        assertThat(renames).isGreaterThan(2);
        run("discard");
        assertThat(files.load().certificate()).isEqualTo(next);
        assertThat(state.toFile().list()).containsExactlyInAnyOrder("server.crt", "server.key");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files.key())))
                .isEqualTo("rw-------");
    }

    @Test
    void printsNoKey() throws Exception {
        assertThat(stage() + run("show") + run("use", "new")).doesNotContain("PRIVATE KEY");
    }

    @Test
    void eachRenewalNamesTheFirstCertificate() throws Exception {
        for (int renewal = 0; renewal < 2; renewal++) {
            stage();
            run("use", "new");
            run("discard");
        }

        var pem = Files.readString(files.certificate());
        assertThat(
                        MemberCertificates.origin(
                                new Certificate("m1", "server", false, List.of(), pem, "", "new")))
                .isEqualTo(old.fingerprint().hex());
    }

    @Test
    void keepsAClusterCertificateThatIsALinkToTheMembers() throws Exception {
        var cluster = IdentityFiles.named(state, "cluster");
        Files.createSymbolicLink(cluster.certificate(), Path.of("server.crt"));
        Files.createSymbolicLink(cluster.key(), Path.of("server.key"));

        stage();
        run("use", "new");

        assertThat(cluster.load().certificate()).isEqualTo(old.certificate());
        assertThat(files.load().certificate()).isNotEqualTo(old.certificate());
    }

    @Test
    void beginsAnewForAMemberThatHasGotAThirdPair() throws Exception {
        stage();
        var third = generated();
        files.save(third);
        assertThat(command("", "use", "new").run().output()).contains("has changed");

        stage();

        assertThat(PemCertificates.parse(run("show")).getFirst()).isEqualTo(third.certificate());
    }

    private static ClientIdentity generated() {
        return new ServerCertificates(InstantSource.system(), new SecureRandom())
                .create(List.of("m1"), Set.of());
    }

    private String stage() throws IOException {
        return run("stage", MemberCertificates.subjectOfRenewal(files.load().certificate()));
    }

    private boolean killedAfter(int renames, String action, String argument) {
        var dying =
                "mv() { command mv \"$@\"; [ $((done += 1)) -lt %d ] || exit 9; }; done=0\n"
                        .formatted(renames);
        return command(dying, action, argument).run().exitCode() == 9;
    }

    private String run(String action) {
        return run(action, "");
    }

    private String run(String action, String argument) {
        return command("", action, argument).output();
    }

    private Command command(String prelude, String action, String argument) {
        return Command.of("sh", "-c", prelude + SCRIPT, "sh", state.toString(), action, argument);
    }
}
