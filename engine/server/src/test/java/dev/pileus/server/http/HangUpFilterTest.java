package dev.pileus.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.read.ListAppender;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/// With the daemon's own configuration of its log.
class HangUpFilterTest {
    private final LoggerContext context = new LoggerContext();
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void configure() throws JoranException {
        var configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(HangUpFilterTest.class.getResource("/logback.xml"));
        lines.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(lines);
    }

    @AfterEach
    void stop() {
        context.stop();
    }

    @Test
    void hidesJettysFaultWhenAClientHangsUp() {
        jetty().warn("Serialized invocation error", thrownBy("completeStream"));
        assertThat(lines.list).isEmpty();
    }

    @Test
    void showsOtherFaults() {
        jetty().warn("Serialized invocation error", thrownBy("succeeded"));
        jetty().warn("Serialized invocation error", new IllegalStateException());
        jetty().warn("No more files");
        context.getLogger("dev.pileus.server").warn("Failed", thrownBy("completeStream"));
        assertThat(lines.list).hasSize(4);
    }

    @Test
    void isLookedAtAgainWithEachVersionOfJetty() {
        assertThat(Server.getVersion())
                .as("Is the fault that HangUpFilter hides still there?")
                .isEqualTo("12.1.16");
    }

    private Logger jetty() {
        return context.getLogger("org.eclipse.jetty.util.thread.SerializedInvoker");
    }

    private static Throwable thrownBy(String method) {
        var fault = new NullPointerException();
        var place =
                new StackTraceElement(
                        "org.eclipse.jetty.server.internal.HttpChannelState$HandlerInvoker",
                        method,
                        "HttpChannelState.java",
                        1);
        fault.setStackTrace(new StackTraceElement[] {place});
        return fault;
    }
}
