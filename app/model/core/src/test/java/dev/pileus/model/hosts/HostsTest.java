package dev.pileus.model.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.base.Subprocess;
import dev.pileus.model.connections.Route;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostsTest {
    private static final HostTarget MEMBER = new HostTarget("m1", "https://10.0.0.7:8443");

    @TempDir private Path directory;

    /// Runs commands as the present user.
    private record OwnShell(String host) implements CommandShell {

        @Override
        public HostReply run(String command, String input)
                throws IOException, InterruptedException {
            var ended = Subprocess.start(new ProcessBuilder("sh", "-c", command)).await();
            return HostReply.of(ended.code(), ended.output());
        }
    }

    private record HangingShell(String host) implements CommandShell {

        @Override
        public HostReply run(String command, String input) throws InterruptedException {
            new CountDownLatch(1).await();
            return new HostReply.Succeeded("");
        }
    }

    private static Hosts hanging(HostAccess access) {
        return new Hosts(access, "/state", HangingShell::new, false);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The script needs a POSIX shell")
    void recognisesTheHostOfAnotherMember() throws IOException {
        var hosts = new Hosts(HostAccess.ssh("m1"), directory.toString(), OwnShell::new, false);
        assertThat(hosts.identify(MEMBER)).isInstanceOf(HostReply.Unidentified.class);

        var database = Files.createDirectory(directory.resolve("database")).resolve("local.db");
        Files.writeString(database, "'cluster.https_address10.0.0.8:8443");
        assertThat(hosts.identify(MEMBER)).isInstanceOf(HostReply.Unusable.class);

        Files.writeString(database, "'cluster.https_address10.0.0.7:8443");
        assertThat(hosts.identify(MEMBER)).isInstanceOf(HostReply.Succeeded.class);
    }

    @Test
    void givesUpOnAShellThatHangs() {
        var limit = Duration.ofMillis(10);

        assertThat(hanging(HostAccess.ssh("hung")).run(MEMBER, "true", "", limit))
                .isEqualTo(new HostReply.Unusable(Phrase.of("rollingrun.host.hangs", limit)));
    }

    @Test
    void endsTheWaitAfterAnInterrupt() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> hanging(HostAccess.ssh("hung")).identify(MEMBER))
                .isInstanceOf(CancellationException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void runsNothingForAMemberThatIsHandledByHand() {
        assertThat(hanging(HostAccess.BY_HAND).run(MEMBER, "true"))
                .isEqualTo(new HostReply.NoAccess("m1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-v", "a -v", "a@b", "a;b"})
    void givesSshNoNameThatIsNotAHostName(String name) {
        var member = new HostTarget(name, MEMBER.url());

        assertThat(HostAccess.ssh("{member}").destination(member)).isEmpty();
        assertThat(HostAccess.ssh("-p 22 root@{address}").destination(member))
                .contains("-p 22 root@10.0.0.7");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows searches more than the path")
    void namesSshIfItIsMissing() throws Exception {
        var builder =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        WithoutSsh.class.getName());
        builder.environment().put("PATH", directory.toString());

        var ended = Subprocess.start(builder).await(Duration.ofMinutes(1));

        assertThat(ended.output().lines())
                .as(ended.errors())
                .contains(
                        "Host access needs the program ssh, which cannot be started. Install the OpenSSH client.",
                        "ホストへのアクセスには ssh が必要ですが、起動できません。OpenSSH クライアントをインストールしてください。");
    }

    /// Prints the reason in each language. Runs in a JVM whose path is an empty folder.
    static final class WithoutSsh {

        private WithoutSsh() {}

        static void main() throws IOException {
            var hosts = Hosts.of(Route.DIRECT, HostAccess.ssh("host.invalid"), "/state");
            var reason = ((HostReply.SshMissing) hosts.identify(MEMBER)).reason();
            for (var language : Language.values()) {
                var line = reason.in(new Messages(language, Clock.systemUTC())) + "\n";
                System.out.write(line.getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
