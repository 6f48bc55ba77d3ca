package dev.pileus.desktop;

import com.sun.javafx.scene.NodeHelper;
import com.sun.javafx.scene.SceneHelper;
import com.sun.javafx.sg.prism.NGNode;
import com.sun.javafx.tk.TKPulseListener;
import com.sun.javafx.tk.Toolkit;
import java.lang.reflect.Method;
import javafx.stage.Window;

/// Keeps JavaFX from rasterizing frames for the headless screen, which no test reads. Events,
/// styles and layout run as usual, and snapshots are painted in full.
///
/// Its own switch, `quantum.norenderjobs`, would end snapshots as well, so this uses internals. If
/// a later JavaFX changes them, every window test fails at once.
final class UnpaintedFrames implements TKPulseListener {
    private static final String QUANTUM = "com.sun.javafx.tk.quantum.";

    /// The toolkit holds its listeners weakly.
    private static final UnpaintedFrames INSTANCE = new UnpaintedFrames();

    private final Object collector;
    private final Method removeDirtyScene;

    private UnpaintedFrames() {
        try {
            var type = Class.forName(QUANTUM + "PaintCollector");
            var getInstance = type.getDeclaredMethod("getInstance");
            getInstance.setAccessible(true);
            collector = getInstance.invoke(null);
            removeDirtyScene =
                    type.getDeclaredMethod(
                            "removeDirtyScene", Class.forName(QUANTUM + "GlassScene"));
            removeDirtyScene.setAccessible(true);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("JavaFX has changed how it paints", e);
        }
    }

    /// Takes effect for all windows of this JVM; may be called again.
    static void install() {
        Toolkit.getToolkit().addPostSceneTkPulseListener(INSTANCE);
    }

    @Override
    public void pulse() {
        for (var window : Window.getWindows()) {
            var peer = window.getScene() == null ? null : SceneHelper.getPeer(window.getScene());
            if (peer != null) {
                try {
                    removeDirtyScene.invoke(collector, peer);
                } catch (ReflectiveOperationException e) {
                    throw new LinkageError("JavaFX has changed how it paints", e);
                }
                // as painting would: changes below a node that stays dirty would not reach the
                // cached pictures of scroll panes, and snapshots would show old content
                SceneHelper.setAllowPGAccess(true);
                NodeHelper.<NGNode>getPeer(window.getScene().getRoot()).clearDirty();
                SceneHelper.setAllowPGAccess(false);
            }
        }
    }
}
