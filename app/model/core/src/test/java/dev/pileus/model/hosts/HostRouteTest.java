package dev.pileus.model.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.route.SshHost;
import dev.pileus.model.connections.Route;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostRouteTest {
    private final HostRoute bastion = new HostRoute(Route.parse("ssh://me@gate:2222"));

    @Test
    void jumpsThroughTheHostOfTheConnection() {
        var socket = new HostRoute(new Route.MemberSocket(SshHost.parse("me@node1"), ""));

        assertThat(bastion.shell("root@10.0.0.1").host())
                .isEqualTo("-J me@gate:2222 root@10.0.0.1");
        assertThat(socket.shell("root@10.0.0.2").host()).isEqualTo("-J me@node1 root@10.0.0.2");
        assertThat(new HostRoute(Route.DIRECT).shell("node1")).isEqualTo(new MemberShell("node1"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-p 2222 me@gate",
                "-J none a",
                "-Jb a",
                "-o proxyjump=b a",
                "-o 'ProxyCommand nc b' a"
            })
    void leavesADestinationThatNeedsNoJumpOrHasItsOwn(String destination) {
        assertThat(bastion.shell(destination)).isEqualTo(new MemberShell(destination));
    }

    @Test
    void startsNoSshAtAnAddressBehindAProxy() throws Exception {
        var proxy = new HostRoute(Route.parse("socks5://proxy:1080"));
        var shell = proxy.shell("root@127.0.0.1");
        assertThat(shell).isNotInstanceOf(MemberShell.class);

        var failure = (HostReply.Unusable) shell.run("true", "");
        assertThat(new Messages(Language.JAPANESE, Clock.systemUTC()).text(failure.reason()))
                .contains("プロキシ", "-J none");
        assertThat(proxy.shell("alias")).isEqualTo(new MemberShell("alias"));
    }
}
