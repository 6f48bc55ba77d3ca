package dev.pileus.desktop.alerts;

import dev.pileus.base.Subprocess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Shows notifications through a program of the system. The texts are arguments of their own, and
/// never part of a script.
///
/// @param command returns the program and its arguments
record ProgramNotifier(Function<Notification, List<String>> command) implements DesktopNotifier {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(20);

    @Override
    public void show(Notification notification) throws IOException, InterruptedException {
        var program = new ProcessBuilder(command.apply(notification));
        try {
            var result = Subprocess.start(program).leavingDaemons().await(ANSWER_TIMEOUT);
            if (!result.succeeded()) {
                throw new IOException(result.errors().strip());
            }
        } catch (TimeoutException late) {
            throw new IOException("the notification service does not answer", late);
        }
    }

    /// Returns the call of `org.freedesktop.Notifications`, which reads the body as markup.
    static List<String> gdbus(Notification notification) {
        var body =
                notification.body().replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        return List.of(
                "gdbus",
                "call",
                "--session",
                "--dest=org.freedesktop.Notifications",
                "--object-path=/org/freedesktop/Notifications",
                "--method=org.freedesktop.Notifications.Notify",
                "'Pileus'",
                "uint32 0",
                "'pileus'",
                variant(notification.title()),
                variant(body),
                "@as []",
                "{'desktop-entry': <'pileus'>}",
                "int32 -1");
    }

    /// Returns a GVariant string literal in ASCII, which survives a locale without UTF-8.
    private static String variant(String text) {
        return text.codePoints()
                .mapToObj(letter ->
                        letter < ' ' || letter > '~' || letter == '\'' || letter == '\\'
                                ? "\\U%08x".formatted(letter)
                                : Character.toString(letter))
                .collect(Collectors.joining("", "'", "'"));
    }

    /// Returns the call of the Notification Center of macOS. AWT's tray is avoided there, since AWT
    /// and JavaFX both claim the main thread. The constant first argument ends the options.
    static List<String> osascript(Notification notification) {
        return List.of(
                "/usr/bin/osascript",
                "-e",
                "on run argv",
                "-e",
                "display notification (item 3 of argv) with title (item 1 of argv) subtitle (item 2 of argv)",
                "-e",
                "end run",
                "Pileus",
                notification.title(),
                notification.body());
    }
}
