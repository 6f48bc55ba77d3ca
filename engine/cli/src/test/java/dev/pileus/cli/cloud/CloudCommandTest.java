package dev.pileus.cli.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ClusterMember;
import dev.pileus.cli.AdminTool;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.ServiceAddress;
import dev.pileus.cloud.plan.FakeLan;
import dev.pileus.cloud.removal.CephRemoval.Step;
import dev.pileus.cloud.session.Passphrase;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CloudCommandTest {
    private final FakeTerminal terminal = new FakeTerminal();
    private final List<ClusterMember> members =
            List.of(member("a", "Online"), member("b", "Offline"));

    @Test
    void joinRefusesWithoutADaemonBeforeItAsks(@TempDir Path folder) {
        var result = AdminTool.run(folder, "", "cloud", "join");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.errors().lines()).singleElement().asString().contains(folder.toString());
        assertThat(result.output()).doesNotContain("Passphrase");
    }

    @Test
    void readsThePreseedFromStandardInputOrAFile(@TempDir Path folder) {
        assertThat(AdminTool.run(folder, "\novn: {}", "cloud", "init", "--preseed").errors())
                .startsWith("pileus: Line 2: Pileus does not set up OVN");
        var missing = folder.resolve("cloud.yaml").toString();
        assertThat(AdminTool.run(folder, "", "cloud", "join", "--preseed", missing).errors())
                .contains(missing + ": no such file");
    }

    @Test
    void asksForThePassphraseAgainAfterATypo() {
        var right = Passphrase.random(new SecureRandom());

        var typed =
                Joiner.askPassphrase(
                        terminal.typing("two words", right.text() + "qq", right.text()));

        assertThat(typed).isEqualTo(right);
        assertThat(terminal.output()).containsOnlyOnce("Not in the word list");
    }

    @Test
    void takesOtherWordsWhenTheyAreTypedTwice() {
        var typed =
                Joiner.askPassphrase(terminal.typing("w1 w2 w3 w5", "w1 w2 w3 w4", "w1 w2 w3 w4"));

        assertThat(typed.text()).isEqualTo("w1 w2 w3 w4");
    }

    @Test
    void statusListsTheCephDaemonsOfEachMember() {
        var lan = new FakeLan();
        var host = lan.add("a");
        lan.members.put("a", Map.of());

        StatusCommand.show(members, _ -> host, terminal.report());

        assertThat(terminal.output())
                .containsPattern("a .* ONLINE .* in quorum +1 of 1 up")
                .containsPattern("b .* OFFLINE .* - +-")
                .contains("Ceph: HEALTH_OK");
    }

    @Test
    void statusFailsAfterTheMembersIfCephCannotBeAsked() {
        assertThatThrownBy(() ->
                        StatusCommand.show(
                                members,
                                _ -> {
                                    throw CloudException.of("plan.ceph.unmanaged");
                                },
                                terminal.report()))
                .isInstanceOf(CloudException.class);

        assertThat(terminal.output()).contains("OFFLINE", "not known").doesNotContain("HEALTH");
    }

    @Test
    void removalRefusesWhatTheClusterWouldRefuse() {
        var held = List.of("instance web");

        assertThatThrownBy(() -> new MemberDeparture("x", members, List.of()).require(false))
                .hasMessageContaining("no member x");
        assertThatThrownBy(() ->
                        new MemberDeparture("a", members.subList(0, 1), List.of()).require(false))
                .hasMessageContaining("only member");
        assertThatThrownBy(() -> new MemberDeparture("a", members, held).require(false))
                .hasMessageContaining("still has: instance web");
        assertThatThrownBy(() -> new MemberDeparture("a", members, held).require(true))
                .hasMessageContaining("is online");
        assertThatThrownBy(() -> new MemberDeparture("b", members, List.of()).require(false))
                .hasMessageContaining("is offline");
        assertThatCode(
                        () -> {
                            new MemberDeparture("a", members, List.of()).require(false);
                            new MemberDeparture("b", members, held).require(true);
                        })
                .doesNotThrowAnyException();
    }

    @Test
    void removalChecksTheMemberAgainBeforeItDeletesAnything() {
        var departure = new MemberDeparture("a", members, List.of("instance late"));
        var progress =
                new RemovalCommand.StepProgress(terminal.report(), () -> departure.require(false));

        progress.started(Step.DRAIN);

        for (var step : List.of(Step.PURGE, Step.CLEAN_UP)) {
            assertThatThrownBy(() -> progress.started(step))
                    .hasMessageContaining("still has: instance late");
        }
        assertThat(terminal.output()).doesNotContain("Deleting");
    }

    private static ClusterMember member(String name, String status) {
        var service = new ServiceAddress("192.0.2.1", 9445, "0".repeat(64));
        return new ClusterMember(
                name,
                "https://192.0.2.1:8443",
                true,
                status,
                "",
                "",
                List.of(),
                "default",
                "",
                Map.of(ServiceAddress.KEY, service.encode()),
                List.of());
    }
}
