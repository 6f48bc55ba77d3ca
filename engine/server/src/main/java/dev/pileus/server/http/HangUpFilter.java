package dev.pileus.server.http;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/// Suppresses the log entry caused by a bug in Jetty 12.1, seen in 12.1.12. When a client
/// disconnects during a response, Jetty may complete the request twice, and the second time throws
/// a harmless NullPointerException because the request's state is already cleared.
public final class HangUpFilter extends TurboFilter {
    private static final String JETTY = "org.eclipse.jetty.";
    private static final String ENDS_REQUESTS = "completeStream";

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] parameters,
            @Nullable Throwable thrown) {
        // Tests the exception first: this runs for each of Jetty's many checks of its log level.
        return isHangUp(thrown) && logger.getName().startsWith(JETTY)
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }

    private static boolean isHangUp(@Nullable Throwable thrown) {
        if (!(thrown instanceof NullPointerException)) {
            return false;
        }
        var trace = thrown.getStackTrace();
        return trace.length > 0 && trace[0].getMethodName().equals(ENDS_REQUESTS);
    }
}
