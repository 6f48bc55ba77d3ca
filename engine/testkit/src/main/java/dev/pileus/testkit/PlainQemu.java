package dev.pileus.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.IntBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// An emulated machine with the display and tablet that Incus gives its own, and SPICE on a unix
/// socket. It has no system: the firmware waits a minute for Esc, which opens its boot menu.
public final class PlainQemu implements AutoCloseable {
    private static final String PROGRAM = "qemu-system-x86_64";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String OPTIONS =
            """
            -accel tcg -M q35,vmport=off -m 64 -nodefaults -display none
            -device virtio-vga,addr=1 -device virtio-tablet-pci,addr=2
            -boot menu=on,splash-time=60000 -spice unix=on,addr=spice,disable-ticketing=on
            -qmp stdio -qtest unix:qtest,server=on,wait=off -qtest-log none
            -trace input_event_*\
            """;
    private static final Pattern INPUT =
            Pattern.compile(
                    "input_event_\\w+ con -?\\d+, (?:key qcode|button|axis) ([\\w-]+), (down|value) (\\S+)\n");

    private final Path folder;
    private final Process process;

    /// A picture as opaque ARGB, row by row from the top.
    public record Screendump(int width, int height, IntBuffer pixels) {}

    /// Starts a machine, and waits until its firmware asks for Esc.
    ///
    /// @param folder an empty folder with a short path, for sockets and the log
    public PlainQemu(Path folder) throws IOException {
        this.folder = folder;
        var command = new ArrayList<>(List.of(OPTIONS.split("\\s+")));
        command.addFirst(ProgramPaths.find(PROGRAM).orElseThrow().toString());
        process =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectError(folder.resolve("log").toFile())
                        .start();
        try {
            execute("qmp_capabilities", "");
            await().atMost(TIMEOUT).until(this::text, text -> text.contains("Press ESC"));
        } catch (IOException | RuntimeException failure) {
            close();
            throw failure;
        }
    }

    static Optional<String> missing() {
        return ProgramPaths.find(PROGRAM).filter(PlainQemu::hasSpice).isPresent()
                ? Optional.empty()
                : Optional.of(
                        "No QEMU with SPICE: apt-get install qemu-system-x86 qemu-system-modules-spice");
    }

    private static boolean hasSpice(Path program) {
        try {
            var help = new ProcessBuilder(program.toString(), "-spice", "help").start();
            return help.inputReader(ISO_8859_1).readAllAsString().contains("disable-ticketing");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Opens a connection to the SPICE server.
    public SocketChannel spice() throws IOException {
        return connect("spice");
    }

    SocketChannel connect(String socket) throws IOException {
        return SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve(socket)));
    }

    /// Returns QEMU's own picture of the screen, whose width must be a multiple of four.
    public Screendump screendump() throws IOException {
        monitor("screendump screen.ppm");
        var ppm = Files.readString(folder.resolve("screen.ppm"), ISO_8859_1).split("\\s", 5);
        var rgb = ppm[4];
        var pixels = new int[rgb.length() / 3];
        Arrays.setAll(
                pixels,
                i ->
                        0xff000000
                                | (rgb.charAt(3 * i) << 16)
                                | (rgb.charAt(3 * i + 1) << 8)
                                | rgb.charAt(3 * i + 2));
        return new Screendump(
                Integer.parseInt(ppm[1]), Integer.parseInt(ppm[2]), IntBuffer.wrap(pixels));
    }

    /// Returns the characters on the firmware's text screen.
    public String text() throws IOException {
        monitor("pmemsave 0xb8000 4000 text");
        // Each character is followed by its colour.
        return Files.readString(folder.resolve("text"), ISO_8859_1).replaceAll("(?s)(.).", "$1");
    }

    /// Returns all input so far in QEMU's names: `+a` and `-a` for a key or button, `x=-5` for a
    /// distance, and `x=0x4000` for a position between 0 and `0x7fff`.
    public List<String> input() throws IOException {
        return INPUT.matcher(log())
                .results()
                .map(event ->
                        event.group(2).equals("value")
                                ? event.group(1) + "=" + event.group(3)
                                : (event.group(3).equals("1") ? "+" : "-") + event.group(1))
                .toList();
    }

    /// Runs a command of the human monitor, and returns the reply as a line of JSON.
    String monitor(String command) throws IOException {
        return execute("human-monitor-command", "\"command-line\": \"" + command + "\"");
    }

    private String execute(String command, String arguments) throws IOException {
        process.outputWriter(ISO_8859_1)
                .append(
                        "{\"execute\": \"%s\", \"arguments\": {%s}}\n"
                                .formatted(command, arguments))
                .flush();
        while (true) {
            var line = process.inputReader(ISO_8859_1).readLine();
            if (line == null || line.startsWith("{\"error\"")) {
                throw new IOException("QEMU failed: " + line + "\n" + log());
            }
            if (line.startsWith("{\"return\"")) {
                return line;
            }
        }
    }

    private String log() throws IOException {
        return Files.readString(folder.resolve("log"), ISO_8859_1);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
