package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.text.Language;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.ServiceHosts;
import dev.pileus.testkit.WebGuests;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Publishes a container's port from the window, on Incus 7 with real OVN, and fetches a page.
@RealIncus
@RealContainers
@ExtendWith(Desktop.class)
class NetworkPageIT {

    private final List<String> cut = new ArrayList<>();

    @Test
    @Timeout(900)
    void publishesAPort(@TempDir Path settings) throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1).inNamespaces());
                var hosts = new ServiceHosts(cluster, Map.of())) {
            var guests = new WebGuests(cluster, hosts);
            guests.startOvn();
            for (int number = 1; number <= 2; number++) {
                cluster.launch("web-" + number, "m1", "--network=ovn0");
                guests.serve("web-" + number, "198.51.100." + (number + 1));
            }
            cluster.client("network", "acl", "create", "web");
            cluster.client(
                    "network acl rule add web ingress action=allow protocol=tcp destination_port=80"
                            .split(" "));
            try (var window =
                    LiveConsole.on(cluster, settings, image -> image.pending().isEmpty())) {
                window.click("#nav-networks");
                window.awaitSaid("ovn0");
                window.robot().clickOn("ovn0").push(KeyCode.ENTER);
                window.awaitSaid("No forward or load balancer publishes a port.");
                publish(window);
                expectPage(guests, "192.0.2.130:8080", "web-1");
                addPorts(window);
                balance(window);
                attachAcl(window);
                expectPage(guests, "192.0.2.131:80", "web-[12]");
                peer(window);
                window.openTab("traffic");
                window.awaitSaid("Up · MTU");
                window.openTab("addresses");
                look(window, "addresses", "198.51.100.3");
                window.openTab("overview");
                window.awaitSaid("2 of 2 healthy");
                look(window, "overview", "No rule of ACL web allows it");
                window.resize(1100, 700);
                window.photographInAllLooks("network-small");
                window.openTab("forwards");
                window.click("#definition-delete-192-0-2-130");
                window.awaitSaid("192.0.2.130:8080 will no longer lead to web-1");
                run(window);
                window.awaitSaid("No forwards.");
                expectPage(guests, "192.0.2.130:8080", "");
                assertThat(cut).isEmpty();
            }
        }
    }

    private void publish(LiveConsole window) {
        assertThat(window.shows(".entity-page #do-networks-publish.accent")).isTrue();
        window.robot().clickOn("Publish a port…");
        window.type("#publish-address", "192.0.2.130");
        window.type("#publish-port", "http");
        window.awaitSaid("is not a list of ports");
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        window.type("#publish-port", "80");
        window.type("#publish-listen-port", "8080");
        look(window, "publish", "Leads to a running instance");
        window.click("#wizard-next");
        look(window, "plan", "192.0.2.130:8080 will lead to web-1 · port 80.");
        run(window);
    }

    private void addPorts(LiveConsole window) {
        window.click("#networks-edit-192-0-2-130");
        addLine(
                window,
                "ports",
                2,
                Map.of("listen_port", "5432", "target_address", "198.51.100.3"));
        addLine(
                window,
                "ports",
                3,
                Map.of("listen_port", "2222", "target_address", "198.51.100.77"));
        look(window, "forward-form", "Target for all other ports");
        window.click("#wizard-next");
        look(window, "edit-plan", "192.0.2.130:5432 will lead to web-2");
        run(window);
        window.openTab("forwards");
        look(window, "forwards", "No instance has this address");
    }

    private void balance(LiveConsole window) {
        window.openTab("balancers");
        window.click("#network-add-balancers");
        window.type("#item-name", "192.0.2.131");
        addLine(window, "backends", 1, Map.of("name", "a", "target_address", "198.51.100.2"));
        addLine(window, "backends", 2, Map.of("name", "b", "target_address", "198.51.100.3"));
        addLine(window, "ports", 1, Map.of("listen_port", "80", "target_backend", "a, b"));
        window.click("#balancer-checks");
        look(window, "balancer-form", "Backends");
        window.click("#wizard-next");
        run(window);
        look(window, "balancers", "Healthy");
    }

    private void attachAcl(LiveConsole window) {
        window.openTab("acls");
        window.click("#networks-attachment-add-web");
        run(window);
        look(window, "acls", "The whole network");
    }

    private void peer(LiveConsole window) {
        window.openTab("peers");
        window.click("#network-add-peers");
        window.type("#item-name", "office");
        window.type("#peer-target", "typo");
        window.click("#wizard-next");
        run(window);
        look(window, "peers", "No OVN network default/typo is listed.");
    }

    private static void addLine(
            LiveConsole window, String list, int row, Map<String, String> fields) {
        window.click("#" + list + "-add");
        fields.forEach((key, value) -> window.type("#" + list + "-" + row + "-" + key, value));
    }

    private void look(LiveConsole window, String name, String text) {
        window.awaitSaid(text);
        window.photographInAllLooks("network-" + name);
        for (var language : List.of(Language.JAPANESE, Language.ENGLISH)) {
            Desktop.act(() -> window.console().shell().speak(language));
            Desktop.settle();
            window.awaitShown("the survey", () -> !window.saidIn(".entity-page").contains("…"));
            Desktop.photograph(
                    window.scene(), "network-" + name + "-" + language.locale().getLanguage());
            cut.addAll(
                    window.cutTexts(
                            window.shows(".dialog-card") ? ".dialog-card" : ".entity-page"));
        }
    }

    private static void run(LiveConsole window) {
        window.click("#plan-run");
        window.awaitNotice();
        window.dismissNotices();
    }

    private static void expectPage(WebGuests guests, String authority, String page) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(guests.fetch("m1", authority)).matches(page));
    }
}
