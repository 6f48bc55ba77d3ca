package dev.pileus.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.opentest4j.TestAbortedException;

@RealHosts
class IsolatedJvmIT {
    private static final String PROPERTY = "pileus.isolated.sample";

    @Test
    void reportsAFailureWithItsStackTrace() {
        assertThatThrownBy(() -> run("fails"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("\"inherited\"", "Samples.fails(");
    }

    @Test
    void reportsAnAbortedTest() {
        assertThatThrownBy(() -> run("aborts"))
                .isInstanceOf(TestAbortedException.class)
                .hasMessageContaining("Not today");
    }

    @Test
    void takesAnEarlyExitForAFailure() {
        assertThatThrownBy(() -> run("exits"))
                .isInstanceOf(AssertionError.class)
                .hasMessage("The isolated JVM ended with 0 before the test had passed");
    }

    private static void run(String method) throws IOException, InterruptedException {
        System.setProperty(PROPERTY, "inherited");
        try {
            IsolatedJvm.run(
                    "[engine:junit-jupiter]/[class:%s]/[method:%s()]"
                            .formatted(Samples.class.getName(), method));
        } finally {
            System.clearProperty(PROPERTY);
        }
    }

    @EnabledIfSystemProperty(named = PROPERTY, matches = "inherited")
    static class Samples {
        @Test
        void fails() {
            assertThat(System.getProperty(PROPERTY)).isEmpty();
        }

        @Test
        void aborts() {
            abort("Not today");
        }

        @Test
        void exits() {
            Runtime.getRuntime().halt(0);
        }
    }
}
