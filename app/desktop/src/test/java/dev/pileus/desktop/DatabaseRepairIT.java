package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ClusterMember;
import dev.pileus.client.Endpoint;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.testkit.DefaultRun;
import dev.pileus.testkit.FreePorts;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LoopbackSsh;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.PileusScript;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Two of three members are lost for good: the third goes on alone, and the lost ones are replaced;
/// all by the window.
@ExtendWith(Desktop.class)
class DatabaseRepairIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir private Path directory;

    @Test
    @RealIncus
    void theSurvivorGoesOnWithIncusBySsh(@OwnCluster IncusCluster incus) throws Exception {
        try (var ssh = new LoopbackSsh(Files.createDirectory(directory.resolve("ssh")));
                var window = open()) {
            // the connection's member is lost, and another one survives
            window.connect(incus.socket("m2"), image -> image.members().size() == 3);
            incus.killDaemon("m2");
            incus.killDaemon("m3");
            window.awaitClickable("#outage-others");
            window.run("cluster.repair");
            window.type("#repair-directory", incus.member("m1").stateDir().toString());
            window.choose("#repair-member", "m3");
            window.click("#wizard-next");
            window.awaitSaid("This is the database of m1, not of m3.");
            window.photograph("repair-other-member");
            window.choose("#repair-member", "m1");
            theSurvivorGoesOn(window, incus, "incus admin", ssh.host());
        }
    }

    @Test
    @RealPileus
    @DefaultRun
    void everythingIsDeadWhenTheConsoleStarts(@OwnCluster PileusCluster pileus) throws Exception {
        ConnectServices.in(directory.resolve("settings"), Clock.systemUTC())
                .book()
                .save(
                        new SavedConnection(
                                "lost",
                                List.of(new Endpoint.Unix(pileus.socket("m1"))),
                                Optional.empty(),
                                new IdentityChoice.Own(),
                                ""));
        pileus.members().forEach(member -> pileus.killDaemon(member.name()));
        try (var window = open()) {
            window.click("#known-lost");
            window.photograph("repair-unanswered");
            window.click("#wizard-remedy");
            window.click("#outage-others");
            window.photograph("outage-nothing-known");
            window.click("#diagnosis-repair");
            window.awaitSaid("The state of the database is not known yet.");
            window.click("#repair-way-byHand");
            window.click("#wizard-next");
            window.awaitSaid("On every member: stop and back up");
            assertThat(window.says("recover-from-quorum-loss")).isFalse();
            window.photographInAllLooks("repair-by-hand-alone");
            window.click("#wizard-back");
            window.click("#repair-way-here");
            theSurvivorGoesOn(window, pileus, engine(), "");
        }
    }

    /// The admin command of our engine as it was just built.
    private static String engine() throws IOException {
        return "env PILEUS_BUILD=%s JAVA_HOME=%s %s engine"
                .formatted(
                        PileusScript.BUILD,
                        System.getProperty("java.home"),
                        Path.of("../../pileus").toRealPath());
    }

    /// Our engine forgets them by itself.
    @Test
    @RealIncus
    void forgetsWhomOnlyTheDatabaseCounts(@OwnCluster IncusCluster incus) throws Exception {
        var left = incus.member("m3").hostAndPort();
        incus.killDaemon("m3");
        incus.client("admin", "sql", "global", "DELETE FROM nodes WHERE name = 'm3'");
        try (var window = open()) {
            window.connect(incus.socket("m1"), image -> image.members().size() == 2);

            window.run("cluster.repair");
            window.click("#repair-way-byHand");
            window.click("#wizard-next");
            window.awaitSaid("remove-raft-node");

            window.photographInAllLooks("repair-by-hand");
            window.click("#wizard-back");
            window.click("#repair-way-here");
            window.click("#wizard-next");
            window.awaitSaid(left + " counts in the database, and belongs to no member.");
            window.photographInAllLooks("repair-leftover");
            // it is what to do here
            window.click("#wizard-next");
            window.awaitSaid("The database will no longer count it.");
            window.click("#plan-cancel");
            window.click("#wizard-cancel");
            assertThat(incus.client("admin", "cluster", "list-database")).contains(left);
            window.run("cluster.repair");
            window.click("#repair-way-here");
            window.click("#wizard-next");
            window.awaitSaid(left);
            window.click("#wizard-next");
            window.click("#plan-run");
            window.awaitNotice("The database has forgotten " + left);
            window.dismissNotices();
            window.run("cluster.repair");
            window.click("#wizard-next");
            window.awaitSaid("There is nothing to repair.");
            assertThat(window.saidIn(".wizard"))
                    .isNotEmpty()
                    .noneMatch(text -> text.contains(left));
            window.awaitSaid(left); // in Activity, which lists the repair
        }
    }

    @Test
    @RealIncus
    void theMembersMoveToOtherAddressesOnIncus(@OwnCluster IncusCluster incus) throws Exception {
        theMembersMoveToOtherAddresses(incus, "incus admin");
    }

    @Test
    @RealPileus
    void theMembersMoveToOtherAddressesOnPileus(@OwnCluster PileusCluster pileus) throws Exception {
        theMembersMoveToOtherAddresses(pileus, engine());
    }

    private void theMembersMoveToOtherAddresses(RealCluster cluster, String admin)
            throws Exception {
        var names = cluster.members().stream().map(PeerMember::name).toList();
        try (var ssh =
                        new LoopbackSsh(
                                Files.createDirectory(directory.resolve("ssh")),
                                names.toArray(String[]::new));
                var window = open()) {
            window.connect(cluster.socket("m1"), image -> image.members().size() == 3);
            window.run("cluster.repair");
            window.click("#repair-way-ssh");
            window.type("#repair-host", ssh.host());
            window.tick("#repair-show-commands");
            window.type("#repair-admin", admin);
            window.photographInAllLooks("repair-by-ssh");
            for (var name : names) {
                service("stop-" + name, () -> cluster.stopDaemon(name));
                service("start-" + name, () -> cluster.startDaemon(name));
            }
            window.type("#repair-stop", asking("stop-m1"));
            window.type("#repair-start", asking("start-m1"));
            window.click("#wizard-next");
            window.awaitSaid("The database works");
            await("no way to tear it apart")
                    .atMost(TIMEOUT)
                    .until(() -> !window.shows("#repair-survivor"));
            window.click("#repair-move");
            window.click("#wizard-next");
            for (int number = 1; number <= names.size(); number++) {
                window.type(
                        "#repair-address-m" + number,
                        "127.0.0.%d:%d".formatted(number, FreePorts.free()));
            }
            window.photographInAllLooks("repair-addresses");
            window.click("#wizard-next");
            window.photographInAllLooks("repair-addresses-plan");
            window.click("#plan-acknowledgement");
            window.click("#plan-run");
            window.awaitSaid("The cluster works with its new addresses.");
            window.awaitImage(
                    "the new addresses",
                    TIMEOUT,
                    image ->
                            image.members().stream()
                                    .map(member -> URI.create(member.member().url()).getHost())
                                    .toList()
                                    .equals(List.of("127.0.0.1", "127.0.0.2", "127.0.0.3")));
        }
    }

    private LiveConsole open() throws IOException {
        return new LiveConsole(directory.resolve("settings"));
    }

    private void theSurvivorGoesOn(
            LiveConsole window, RealCluster cluster, String admin, String host) throws Exception {
        var product = cluster.getClass().getSimpleName();
        window.photograph("repair-find-out-" + product);
        if (!host.isEmpty()) {
            window.click("#repair-way-ssh");
            var stranger = host.replace("root@", "nobody@");
            window.type("#repair-host", stranger);
            window.click("#wizard-next");
            window.awaitSaid("ssh does not reach " + stranger);
            window.type("#repair-host", host);
        }
        var moves = new DialogMoves(window.scene());
        window.tick("#repair-show-commands");
        window.type("#repair-admin", "/bin/false");
        window.click("#wizard-next");
        window.awaitSaid("The member’s database could not be read.");
        window.type("#repair-admin", failingOnce(admin));
        // a daemon that waits for its database heeds no SIGTERM, and does not become ready
        service("stop", () -> cluster.killDaemon("m1"));
        service("start", () -> cluster.launchDaemon("m1"));
        window.type("#repair-stop", asking("stop"));
        window.type("#repair-start", dyingOnce() + asking("start"));
        window.click("#wizard-next");
        window.awaitSaid("Go on with the copy of m1");
        window.awaitSaid("Best usable copy so far: m1");
        window.awaitSaid("back first: their hosts respond.");
        // The console has not seen the engine's cluster work, and so knows none of its instances.
        window.awaitSaid(
                cluster instanceof PileusCluster ? "The instances and volumes on" : "at least ");
        window.photograph("repair-recipes-" + product);
        var before = cluster.member("m1").pid();
        if (host.isEmpty()) {
            repairsByKeys(window);
        } else {
            window.click("#repair-survivor");
            window.click("#wizard-next");
            window.awaitSaid("will become that of the whole cluster.");
            window.photograph("repair-plan-" + product);
            window.click("#plan-acknowledgement");
            window.click("#plan-cancel");
            window.click("#wizard-next");
            window.click("#plan-acknowledgement");
            refusesWhileOthersAnswer(window, cluster);
            window.click("#plan-run");
        }
        triesAgainAfter("disk is full", window);
        assertThat(ProcessHandle.of(cluster.member("m1").pid())).as("the daemon").isPresent();
        assertThat(cluster.member("m1").pid()).isNotEqualTo(before);
        window.click("#plan-run");
        triesAgainAfter("out of memory", window);
        window.click("#plan-run");

        window.awaitNotice("The database works again");
        assertThat(directory.resolve("repaired")).hasContent("once");
        window.photograph("repaired-" + product);
        window.openDetails();
        window.awaitSaid("Replace or remove m2, m3");
        window.photograph("repaired-list-" + product);
        assertThat(moves.noted()).isEmpty();
        assertThat(host.isEmpty() || window.says("This connection does not reach m1")).isTrue();
        window.click("#plan-cancel");
        if (!host.isEmpty()) {
            window.connect(cluster.socket("m1"), image -> image.members().size() == 3);
        }
        keepsTheCopyOfBefore(cluster.member("m1").stateDir());
        assertThat(cluster.client("config", "set", "user.repaired", "yes")).isEmpty();
        window.dismissNotices();

        window.awaitImage("m2 is offline", TIMEOUT, image -> image.member("m2").isPresent());
        forget(window, "m2");
        forget(window, "m3");
        assertThat(cluster.clusterMembers())
                .extracting(ClusterMember::serverName)
                .containsExactly("m1");

        joinAgain(window, cluster, "m2");
        joinAgain(window, cluster, "m3");
        await("the database has three copies again")
                .atMost(TIMEOUT)
                .until(() ->
                        cluster.clusterMembers().stream().filter(ClusterMember::isVoter).count()
                                == 3);
    }

    /// Further attempts leave it as it was.
    private void keepsTheCopyOfBefore(Path state) throws IOException {
        try (var files = Files.list(state)) {
            var copies =
                    files.filter(file ->
                                    file.getFileName()
                                            .toString()
                                            .startsWith("database-before-repair"))
                            .toList();
            assertThat(copies).hasSize(1);
            assertThat(Files.getLastModifiedTime(copies.getFirst()))
                    .isLessThan(Files.getLastModifiedTime(directory.resolve("repaired")));
        }
    }

    private static void repairsByKeys(LiveConsole window) {
        press(window, "#repair-wait", KeyCode.DOWN);
        press(window, "#wizard-next", KeyCode.SPACE);
        press(window, "#plan-acknowledgement", KeyCode.SPACE);
        press(window, "#plan-run", KeyCode.SPACE);
    }

    /// Goes there by the tabulator.
    private static void press(LiveConsole window, String selector, KeyCode key) {
        window.awaitClickable(selector);
        for (int tab = 0; !FxThread.ask(() -> window.node(selector).isFocused()); tab++) {
            assertThat(tab).as("keys to " + selector).isLessThan(40);
            new SceneRobot().push(KeyCode.TAB);
            Desktop.settle();
        }
        new SceneRobot().push(key);
        Desktop.settle();
    }

    /// Somebody has started one of them while the plan was open.
    private static void refusesWhileOthersAnswer(LiveConsole window, RealCluster cluster) {
        cluster.startDaemon("m2");
        window.click("#plan-run");
        window.awaitNotice("Most members answer again.");
        cluster.killDaemon("m2");
        triesAgainAfter("Most members answer again.", window);
    }

    private static void triesAgainAfter(String failure, LiveConsole window) {
        window.awaitNotice(failure);
        window.openDetails();
        window.awaitRetry();
        window.dismissNotices();
        window.click("#plan-acknowledgement");
    }

    /// An admin command that refuses the first repair.
    private String failingOnce(String admin) throws IOException {
        var script = directory.resolve("admin");
        Files.writeString(
                script,
                """
                #!/bin/sh
                case "$*" in *recover*)
                  [ -e %1$s/refused ] || { touch %1$s/refused; echo "disk is full" >&2; exit 1; }
                  echo once >> %1$s/repaired;;
                esac
                exec %2$s "$@"
                """
                        .formatted(directory, admin));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        return script.toString();
    }

    /// Before the command that starts the daemon: the first time after the repair it is in vain.
    private String dyingOnce() {
        return "if [ -e %1$s/repaired ] && [ ! -e %1$s/died ]; then touch %1$s/died; echo out of memory; exit 1; fi; "
                .formatted(directory);
    }

    private static void joinAgain(LiveConsole window, RealCluster cluster, String member) {
        var server = cluster.startAnew(member);
        window.dismissNotices();
        window.click("#add-member");
        window.type("#join-name", member);
        window.typeNewcomer("unix:" + server.socket(), server);
        window.reviewJoin();
        window.click("#plan-run");
        window.awaitNotice(member + " has joined the cluster.");
    }

    private static void forget(LiveConsole window, String member) {
        await(member + " can be removed")
                .atMost(TIMEOUT)
                .until(() -> {
                    window.clickCard(member);
                    window.click("#do-member-remove");
                    if (window.says("Remove " + member + ", which does not answer")) {
                        return true;
                    }
                    window.click("#plan-cancel");
                    return false;
                });
        window.click("#plan-acknowledgement");
        window.click("#plan-run");
        window.awaitImage(
                member + " is forgotten", TIMEOUT, image -> image.member(member).isEmpty());
    }

    /// Stops or starts a daemon whenever a command asks for it, as `systemctl` does.
    private void service(String verb, Runnable deed) {
        var asked = directory.resolve(verb + ".asked");
        Thread.startVirtualThread(() -> {
            while (true) {
                await(verb)
                        .forever()
                        .until(() -> Files.exists(asked) || Files.notExists(directory));
                if (Files.notExists(directory)) {
                    return;
                }
                deed.run();
                try {
                    Files.delete(asked);
                } catch (IOException undeletable) {
                    throw new UncheckedIOException(undeletable);
                }
            }
        });
    }

    private String asking(String verb) {
        return "touch %1$s.asked; while [ -e %1$s.asked ]; do sleep 0.1; done"
                .formatted(directory.resolve(verb));
    }
}
