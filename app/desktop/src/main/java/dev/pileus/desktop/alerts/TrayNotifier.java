package dev.pileus.desktop.alerts;

import java.awt.AWTException;
import java.awt.SystemTray;
import java.awt.TrayIcon;
import java.io.IOException;
import java.util.Objects;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;

/// Shows notifications from an icon in the system tray. The icon stays from the first notification
/// until [#close], since Windows withdraws the notifications with it. Thread-safe.
final class TrayNotifier implements DesktopNotifier {
    private static final String PICTURE = "/icons/app/pileus-32.png";

    private @Nullable TrayIcon icon;
    private boolean closed;

    @Override
    public synchronized void show(Notification notification) throws IOException {
        if (closed) {
            return;
        }
        if (icon == null) {
            icon = addIcon();
        }
        // Windows shows nothing for an empty body.
        var body = notification.body().isBlank() ? notification.title() : notification.body();
        icon.displayMessage(notification.title(), body, TrayIcon.MessageType.WARNING);
    }

    private static TrayIcon addIcon() throws IOException {
        var picture = Objects.requireNonNull(TrayNotifier.class.getResource(PICTURE), PICTURE);
        try {
            var added = new TrayIcon(ImageIO.read(picture), "Pileus");
            added.setImageAutoSize(true);
            SystemTray.getSystemTray().add(added);
            return added;
        } catch (AWTException | UnsupportedOperationException missing) {
            throw new IOException("the desktop has no system tray", missing);
        }
    }

    /// Removes the icon, which would keep the JVM running.
    @Override
    public synchronized void close() {
        closed = true;
        if (icon != null) {
            SystemTray.getSystemTray().remove(icon);
        }
    }
}
