package dev.pileus.desktop.connections.wizard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.model.connections.Route;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
@Slow
class RouteChoiceIT {
    @TempDir private Path directory;

    @Test
    void changesTheRouteOfAConnectionThatCannotBeReached() throws Exception {
        var closed = "127.0.0.1:" + HostileServer.freePort();
        try (var window = WizardWindow.of(directory)) {
            window.save("prod", closed, "ab".repeat(32));
            window.run("connect.edit");
            window.click("#connect-book-route-0");
            window.click("#connect-route-bastion");
            window.type("#connect-bastion", "-p 22 gate");
            window.photograph("route-edit");
            assertThat(window.canGoOn()).isFalse();
            window.type("#connect-bastion", closed);
            window.next();
            window.awaitSaid("Through ssh://" + closed);
            window.photograph("route-saved");
            window.click("#connect-book-close");

            window.pick("prod");
            window.awaitSaid("The ssh tunnel through " + closed + " is broken");
            window.photograph("route-unreached");
            assertThat(window.says("Connection refused")).isTrue();
            assertThat(window.shows("#wizard-remedy")).isFalse();

            window.click("#connect-route-direct");
            window.next();
            window.awaitShown("#wizard-remedy");
            assertThat(window.services().book().route(window.saved().getFirst()))
                    .isEqualTo(Route.parse("ssh://" + closed));
        }
    }
}
