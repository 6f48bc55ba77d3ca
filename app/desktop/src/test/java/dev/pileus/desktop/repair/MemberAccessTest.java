package dev.pileus.desktop.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.client.HostAddress;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.Route;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostRoute;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MemberAccessTest {
    private final HostSettings settings =
            new HostSettings(
                    HostAccess.ssh("-p 22 me@{address}").with("m3", HostAccess.Host.BY_HAND),
                    "/srv/{member}",
                    Set.of(),
                    "");
    private final MemberAccess access = access("10.0.0.1", Route.parse("ssh://gate"));

    @Test
    void takesOverTheSavedAccessOfEachMember() {
        access.adopt(settings, List.of(member(1)));
        assertThat(access.shell().host()).isEqualTo("-J gate -p 22 me@10.0.0.1");
        assertThat(access.commands().stateDirectory()).isEqualTo("/srv/m1");

        access.aimAt(member(3));
        assertThat(access.way.get()).isEqualTo(MemberAccess.Way.BY_HAND);

        access.aimAt(member(2));
        assertThat(access.shell().host()).isEqualTo("-J gate -p 22 me@10.0.0.2");
        assertThat(access.commands().stateDirectory()).isEqualTo("/srv/m2");
        assertThat(access.shells().apply(HostAddress.parse("10.9.9.9")).host())
                .isEqualTo("-J gate -p 22 me@10.9.9.9");
    }

    @Test
    void keepsWhatTheUserHasTyped() {
        access.host.set("other@10.0.0.1");
        access.directory.set("/mine");

        access.adopt(settings, List.of(member(1)));
        access.aimAt(member(2));

        assertThat(access.host.get()).isEqualTo("other@10.0.0.2");
        assertThat(access.directory.get()).isEqualTo("/mine");
    }

    @Test
    void proposesAHostThatAnswersUntilOneIsTypedOrUsed() {
        var answering = Set.of(member(2).url());
        var fresh = ofTwoMembers();
        var typed = ofTwoMembers();
        typed.host.set("me@10.0.0.1");
        var used = ofTwoMembers();
        used.shell();

        List.of(fresh, typed, used).forEach(form -> form.prefer(answering, List.of()));

        assertThat(List.of(fresh, typed, used))
                .extracting(form -> form.host.get())
                .containsExactly("root@10.0.0.2", "me@10.0.0.1", "root@10.0.0.1");
    }

    @Test
    void waitsForTheNameOfAnUnknownMember() {
        access.adopt(settings, List.of());

        assertThat(access.isComplete()).isFalse();
    }

    @Test
    void doesNotTakeASocketOverSshForALocalOne() {
        var address = "ssh://me@node1/srv/incus/unix.socket";
        var remote = access(address, Route.impliedBy(Endpoint.parse(address)).orElseThrow());

        assertThat(remote.shell().host()).isEqualTo("me@node1");
        assertThat(remote.directory.get()).isEqualTo("/srv/incus");
    }

    private MemberAccess ofTwoMembers() {
        return new MemberAccess(
                ClusterImage.nothing().server(),
                List.of(Endpoint.parse("10.0.0.1"), Endpoint.parse("10.0.0.2")),
                access.route);
    }

    private static MemberAccess access(String address, Route route) {
        return new MemberAccess(
                ClusterImage.nothing().server(),
                List.of(Endpoint.parse(address)),
                new HostRoute(route));
    }

    private static DatabaseMember member(int number) {
        return new DatabaseMember(
                "m" + number, "https://10.0.0." + number + ":8443", "voter", Optional.empty());
    }

    @Test
    void reachesTheOtherSurvivorsByTheSavedAccessUnlessAnotherIsTyped() {
        access.adopt(settings, List.of(member(1)));

        var saved = access.others().apply(member(2)).orElseThrow();
        assertThat(saved.shell().host()).isEqualTo("-J gate -p 22 me@10.0.0.2");
        assertThat(saved.commands().stateDirectory()).isEqualTo("/srv/m2");
        assertThat(access.others().apply(member(3))).isEmpty();

        access.host.set("other@10.0.0.1");
        assertThat(access.others().apply(member(3)).orElseThrow().shell().host())
                .isEqualTo("-J gate other@10.0.0.3");
    }
}
