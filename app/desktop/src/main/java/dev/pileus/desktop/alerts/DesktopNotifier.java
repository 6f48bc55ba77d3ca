package dev.pileus.desktop.alerts;

import dev.pileus.base.TerminalText;
import dev.pileus.desktop.base.Workstation;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.io.IOException;

/// Shows notifications on the user's desktop.
public interface DesktopNotifier extends AutoCloseable {
    /// Returns the notifier of a system, which uses no resource until its first notification.
    static DesktopNotifier of(Workstation system) {
        return switch (system) {
            case LINUX -> new ProgramNotifier(ProgramNotifier::gdbus);
            case MAC -> new ProgramNotifier(ProgramNotifier::osascript);
            case WINDOWS -> new TrayNotifier();
        };
    }

    /// Shows a notification. Blocks, so it must not be called on the FX thread.
    ///
    /// @throws IOException if the desktop has no notification service, or that does not answer
    void show(Notification notification) throws IOException, InterruptedException;

    @Override
    default void close() {}

    /// The plain texts of a notification. They may come from a server, so they are shortened and
    /// their control characters are escaped.
    record Notification(String title, String body) {
        private static final int TITLE_LENGTH = 120;
        private static final int BODY_LENGTH = 400;

        public Notification {
            title = shortened(TerminalText.line(title), TITLE_LENGTH);
            body = shortened(TerminalText.block(body), BODY_LENGTH);
        }

        /// Returns the notification of a remark about a cluster.
        public static Notification of(String cluster, Remark remark, Messages messages) {
            return new Notification(
                    messages.text("shell.alert", cluster, messages.text(remark.headline())),
                    messages.text(ErrorTexts.reason(remark.detail())));
        }

        private static String shortened(String text, int most) {
            return text.codePointCount(0, text.length()) <= most
                    ? text
                    : text.substring(0, text.offsetByCodePoints(0, most - 1)) + "…";
        }
    }
}
