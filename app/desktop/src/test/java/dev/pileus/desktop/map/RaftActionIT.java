package dev.pileus.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.shell.Views;
import java.nio.file.Path;
import javafx.scene.control.ToggleButton;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
class RaftActionIT {
    @TempDir private static Path settings;

    private final SampleConsole console = SampleConsole.usual(settings);

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void leadsToTheRaftView() {
        Desktop.act(() -> {
            var map = new MapView(console.shell(), console.cluster(), new NotedActions());
            var lifetime = new Lifetime();
            console.shell().views().add(map.view(), lifetime);
            map.offerRaft(lifetime);
            console.shell().views().show(View.Place.MEMBERS);
        });

        Desktop.act(() -> console.shell().actions().run(Views.SHOW_RAFT));

        assertThat(FxThread.ask(console.find("#byRaft", ToggleButton.class)::isSelected)).isTrue();
    }
}
