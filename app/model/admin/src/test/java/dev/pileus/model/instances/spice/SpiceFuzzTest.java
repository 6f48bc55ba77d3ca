package dev.pileus.model.instances.spice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.sun.management.ThreadMXBean;
import dev.pileus.testkit.Slow;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;

@Slow
class SpiceFuzzTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /// The largest picture, with room for the message's other fields and for loading classes.
    private static final long MAX_ALLOCATION = 96L << 20;

    @FuzzTest
    void linksAreReadOrRefused(byte[] input) throws IOException {
        try {
            SpiceLink.establish(RecordedSpice.channel(input), MainReceiver.CHANNEL, 0);
            assertThat(input).startsWith('R', 'E', 'D', 'Q');
        } catch (SpiceException refusal) {
            assertThat(refusal).hasMessageStartingWith("screen.end.");
        }
    }

    @FuzzTest
    void messagesAreReadOrRefused(byte[] input) {
        var keyboard = new GuestInput(() -> {});
        List<SpiceChannel.Receiver> receivers =
                List.of(
                        new MainReceiver(RecordedSpice.channel(new byte[0]), keyboard, () -> {}),
                        new DisplayReceiver(new Framebuffer(), () -> {}),
                        new CursorReceiver(() -> {}),
                        keyboard::receive);
        for (var receiver : receivers) {
            var channel = RecordedSpice.channel(input);
            assertThatThrownBy(() -> receiveInBoundedMemory(channel, receiver))
                    .isInstanceOf(SpiceException.class);
        }
    }

    private static void receiveInBoundedMemory(SpiceChannel channel, SpiceChannel.Receiver receiver)
            throws IOException {
        while (true) {
            long before = THREADS.getCurrentThreadAllocatedBytes();
            try {
                channel.receive(receiver);
            } finally {
                assertThat(THREADS.getCurrentThreadAllocatedBytes() - before)
                        .isLessThan(MAX_ALLOCATION);
            }
        }
    }
}
