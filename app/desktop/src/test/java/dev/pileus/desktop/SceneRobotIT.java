package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.javafx.tk.Toolkit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What the robot's clicks count as does not depend on the speed of the machine.
@ExtendWith(Desktop.class)
class SceneRobotIT {
    @TempDir private Path settings;

    @Test
    void doubleClicksEvenIfTheFirstClickTakesLong() {
        try (var console = SampleConsole.usual(settings)) {
            var counts = new CopyOnWriteArrayList<Integer>();
            Desktop.act(() ->
                    console.scene()
                            .addEventFilter(
                                    MouseEvent.MOUSE_RELEASED,
                                    click -> {
                                        counts.add(click.getClickCount());
                                        if (counts.size() == 1) {
                                            outlastADoubleClick();
                                        }
                                    }));
            var place = console.middleOf(".root");

            console.robot().doubleClickOn(place);
            console.robot().doubleClickOn(place);

            assertThat(counts).containsExactly(1, 2, 1, 2);
        }
    }

    private static void outlastADoubleClick() {
        var interval = Duration.ofMillis(Toolkit.getToolkit().getMultiClickTime());
        await().pollDelay(interval.multipliedBy(2)).until(() -> true);
    }
}
