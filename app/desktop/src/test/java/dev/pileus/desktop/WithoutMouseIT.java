package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.testkit.GuestImage;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import javafx.event.Event;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Members come, change and go without a mouse.
@RealPileus
@ExtendWith(Desktop.class)
class WithoutMouseIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path settings;
    private final SceneRobot robot = new SceneRobot();

    @Test
    void everythingIsReachedByKeys(PileusCluster pileus) throws Exception {
        try (var window = new LiveConsole(settings)) {
            window.connect(pileus.socket("m1"), image -> !image.groups().isEmpty());

            press(KeyCode.CONTROL, KeyCode.DIGIT1);
            typePlus(window);
            window.awaitSaid("What the cluster will call it.");
            robot.write("m8");
            reach(window, "#join-by-token");
            press(KeyCode.SPACE);
            window.awaitSaid("What the cluster will call it.");
            press(KeyCode.ENTER);
            window.awaitSaid("These settings differ from member to member.");
            press(KeyCode.ENTER);
            window.awaitSaid("m8 may join until");
            press(KeyCode.ESCAPE);
            window.awaitImage("the token", TIMEOUT, _ -> !window.map().expected().isEmpty());

            find("m8");
            window.awaitSaid("Waiting for it to join");
            press(KeyCode.CONTROL, KeyCode.DIGIT1);
            press(KeyCode.DELETE);
            window.awaitImage("no token", TIMEOUT, _ -> window.map().expected().isEmpty());

            find("m2");
            press(KeyCode.CONTROL, KeyCode.DIGIT1);
            press(KeyCode.DELETE);
            window.awaitSaid("Remove m2 from the cluster");
            press(KeyCode.ESCAPE);
            press(KeyCode.F2);
            window.awaitSaid("Edit m2");
            press(KeyCode.ESCAPE);

            find("replace the cluster certificate");
            window.awaitSaid("Where does the new certificate come from?");
            press(KeyCode.ENTER);
            window.awaitSaid("Every member is online");
            window.awaitClickable("#wizard-next");
            press(KeyCode.ENTER);
            window.awaitSaid("All members present the new certificate.");
            press(KeyCode.ESCAPE);
            find("repair the database");
            window.awaitSaid("The database works: 3 of 3 voters answer.");
            press(KeyCode.ESCAPE);
        }
    }

    @Test
    void aMemberComesAndGoesByKeys(PileusCluster cluster) throws Exception {
        var newcomer = cluster.startNewcomer("m7");
        try (var window = new LiveConsole(settings)) {
            window.connect(cluster.socket("m1"), image -> !image.groups().isEmpty());
            press(KeyCode.CONTROL, KeyCode.DIGIT1);
            typePlus(window);
            window.awaitSaid("What the cluster will call it.");
            robot.write("m7");
            press(KeyCode.TAB);
            write(window, "#join-server", "unix:" + newcomer.socket());
            press(KeyCode.ENTER);
            window.awaitSaid("These settings differ from member to member.");
            write(window, "#join-address", newcomer.hostAndPort());
            press(KeyCode.ENTER);
            window.awaitClickable("#join-check-again");
            press(KeyCode.ENTER);
            window.awaitClickable("#plan-run");
            press(KeyCode.ENTER);
            window.awaitNotice("m7 has joined the cluster.");
            window.awaitImage("m7", TIMEOUT, image -> image.member("m7").isPresent());

            find("m7");
            press(KeyCode.CONTROL, KeyCode.DIGIT1);
            press(KeyCode.DELETE);
            window.awaitSaid("Remove m7 from the cluster");
            reach(window, "#plan-run");
            press(KeyCode.SPACE);
            window.awaitNotice("m7 has left the cluster");
        } finally {
            cluster.dismiss("m7");
        }
    }

    @Test
    void aClusterIsFormedByKeys(PileusCluster beside) throws Exception {
        var alone = beside.startNewcomer("alone");
        try (var window = new LiveConsole(settings)) {
            beside.clientAt("alone", "config", "set", "core.https_address", alone.hostAndPort());
            var added = beside.clientAt("alone", "config", "trust", "add", "console");
            window.connect(added.lines().reduce("", (_, line) -> line), "alone");
            find("form a cluster");
            window.awaitSaid("Its address");
            window.awaitClickable("#formation-name");
            write(window, "#formation-name", "first");
            write(window, "#formation-address", alone.hostAndPort());
            press(KeyCode.ENTER);
            window.awaitSaid("Form a cluster with first");
            press(KeyCode.ENTER);
            window.awaitNotice("first is the first member of a cluster.");
        } finally {
            beside.dismiss("alone");
        }
    }

    @Test
    @RealContainers
    void membersGroupsAndInstancesAreArrangedByKeys(PileusCluster cluster) throws Exception {
        cluster.tidy();
        cluster.launch("c1", "m1");
        try (var window = new LiveConsole(settings)) {
            window.connect(cluster.socket("m1"));
            find("m2");
            press(KeyCode.CONTROL, KeyCode.DIGIT1);
            press(KeyCode.F2);
            window.awaitClickable("#member-domain");
            write(window, "#member-domain", "rack-z");
            press(KeyCode.ENTER);
            awaitDomain(window, "rack-z");
            window.awaitNotice("m2");
            press(KeyCode.CONTROL, KeyCode.Z);
            awaitDomain(window, "default");

            find("new group");
            window.awaitClickable("#group-name");
            write(window, "#group-name", "gpu");
            reach(window, "#group-member-m2");
            press(KeyCode.SPACE);
            press(KeyCode.ENTER);
            window.awaitImage(
                    "m2 in the group",
                    TIMEOUT,
                    image -> image.member("m2").orElseThrow().member().groups().contains("gpu"));
            find("gpu");
            press(KeyCode.DELETE);
            window.awaitImage("no group", TIMEOUT, image -> image.groups().size() == 1);

            find("c1");
            press(KeyCode.M);
            window.awaitClickable("#move-target");
            reach(window, "#move-target");
            press(KeyCode.DOWN);
            press(KeyCode.ENTER);
            window.awaitSaid("Move c1 to m");
            reach(window, "#plan-run");
            press(KeyCode.SPACE);
            window.awaitNotice("c1 is on m");
            assertThat(cluster.client("list", "-c", "L", "-f", "csv")).doesNotContain("m1");
        }
        cluster.tidy();
    }

    @Test
    @RealContainers
    void poolsVolumesNetworksAndImagesAreMadeByKeys(PileusCluster cluster) throws Exception {
        var bridge = "keys" + ProcessHandle.current().pid();
        var file = GuestImage.write(Desktop.fresh(settings));
        Files.write(file, new byte[512], StandardOpenOption.APPEND); // another fingerprint
        try (var window =
                LiveConsole.on(
                        cluster, settings, image -> !image.definitions().pools().isEmpty())) {
            define(window, "new storage pool", "keys");
            window.awaitNotice("Created the storage pool “keys”.");
            window.awaitImage(
                    "the pool",
                    TIMEOUT,
                    image ->
                            image.definitions()
                                    .pool("keys")
                                    .filter(pool -> pool.status().equals("Created"))
                                    .isPresent());
            find("keys");
            find("new volume");
            window.awaitClickable("#volume-name");
            write(window, "#volume-name", "typed");
            press(KeyCode.ENTER);
            await("the volume")
                    .atMost(TIMEOUT)
                    .until(() ->
                            cluster.client("storage", "volume", "list", "keys").contains("typed"));

            define(window, "new network", bridge);
            window.awaitNotice(bridge);

            find("import an image");
            window.awaitClickable("#image-published");
            reach(window, "#image-from-file");
            press(KeyCode.SPACE);
            write(window, "#image-file", file.toString());
            write(window, "#image-alias", "typed");
            press(KeyCode.ENTER);
            window.awaitNotice("Imported the image ");
        }
        cluster.client("image", "delete", "typed");
        cluster.client("network", "delete", bridge);
        cluster.client("storage", "volume", "delete", "keys", "typed");
        cluster.client("storage", "delete", "keys");
    }

    /// Goes through the wizard of a pool or a network, and its plan.
    private void define(LiveConsole window, String command, String name) {
        find(command);
        window.awaitClickable("#definition-name");
        write(window, "#definition-name", name);
        press(KeyCode.ENTER);
        window.awaitClickable("#grid-fill-down");
        press(KeyCode.ENTER);
        window.awaitClickable("#plan-run");
        reach(window, "#plan-run");
        press(KeyCode.SPACE);
    }

    private static void awaitDomain(LiveConsole window, String domain) {
        window.awaitImage(
                "m2 in " + domain,
                TIMEOUT,
                image -> image.member("m2").orElseThrow().member().failureDomain().equals(domain));
    }

    /// Goes there by the tabulator, and replaces what is there.
    private void write(LiveConsole window, String field, String text) {
        reach(window, field);
        press(KeyCode.CONTROL, KeyCode.A);
        robot.write(text);
        Desktop.settle();
    }

    private void reach(LiveConsole window, String selector) {
        for (int tab = 0; !FxThread.ask(() -> window.node(selector).isFocused()); tab++) {
            assertThat(tab).as("keys to " + selector).isLessThan(20);
            press(KeyCode.TAB);
        }
    }

    /// As keyboards send it, on whatever key it is; the robot knows none that types it.
    private static void typePlus(LiveConsole window) {
        Desktop.act(() ->
                Event.fireEvent(
                        window.scene().getFocusOwner(),
                        new KeyEvent(
                                KeyEvent.KEY_PRESSED,
                                "+",
                                "+",
                                KeyCode.EQUALS,
                                true,
                                false,
                                false,
                                false)));
        Desktop.settle();
    }

    private void find(String words) {
        press(KeyCode.CONTROL, KeyCode.K);
        robot.write(words);
        Desktop.settle();
        press(KeyCode.ENTER);
    }

    /// Nobody presses a key before a window is drawn: until then its buttons know none.
    private void press(KeyCode... keys) {
        Desktop.settle();
        robot.push(keys);
        Desktop.settle();
    }
}
