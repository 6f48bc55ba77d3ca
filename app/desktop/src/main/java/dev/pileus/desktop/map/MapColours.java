package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.Look;
import dev.pileus.desktop.theme.Swatch;
import dev.pileus.model.text.Tone;
import javafx.scene.paint.Color;

/// The colours of the member and instance dots on the cluster map; everything else is styled by
/// CSS.
record MapColours(Look look) {
    Color dot(InstanceDot.Tone tone) {
        return of(
                switch (tone) {
                    case RUNNING -> Swatch.RUNNING;
                    case BUSY, UNKNOWN -> Swatch.CAUTION;
                    case FROZEN -> Swatch.ACCENT;
                    case STOPPED -> Swatch.IDLE;
                    case FAULTY -> Swatch.DANGER;
                });
    }

    Color mark(Tone tone) {
        return of(
                switch (tone) {
                    case OK -> Swatch.OK;
                    case DANGER -> Swatch.DANGER;
                    case CAUTION -> Swatch.CAUTION;
                    case ACCENT -> Swatch.ACCENT;
                    case NEUTRAL -> Swatch.MUTED;
                });
    }

    Color accent() {
        return of(Swatch.ACCENT);
    }

    Color text() {
        return of(Swatch.MUTED);
    }

    private Color of(Swatch swatch) {
        return look.palette().get().colour(swatch);
    }
}
