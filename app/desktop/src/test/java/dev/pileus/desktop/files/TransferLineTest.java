package dev.pileus.desktop.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import javafx.scene.control.Button;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Desktop.class)
class TransferLineTest {
    @Test
    void aReadIsCancelledByItsButtonAndEndsSilentlyWithItsOwner() {
        var events = new ArrayList<Object>();
        var messages = new Messages(Language.ENGLISH, Desktop.CLOCK);
        Desktop.act(() -> {
            var shown = new Lifetime();
            var line = new TransferLine(new Tasks(), messages, shown, shown, events::add);
            var stop = (Button) line.node().lookup("#files-stop");
            for (Runnable end : List.<Runnable>of(stop::fire, shown::close)) {
                line.read(
                        shown,
                        TransferLineTest::block,
                        events::add,
                        events::add,
                        () -> events.add("cancelled"));
                events.add(stop.isVisible());
                end.run();
                events.add(stop.isVisible());
            }
        });

        assertThat(events).containsExactly(true, "cancelled", false, true, false);
    }

    private static String block() throws InterruptedException {
        new Semaphore(0).acquire();
        return "done";
    }
}
