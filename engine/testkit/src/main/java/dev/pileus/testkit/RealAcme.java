package dev.pileus.testkit;

import dev.pileus.base.Subprocess;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Marks tests that run the ACME authority `pebble` and its client `lego`. Where they are not
/// installed, they are skipped with the reason; with the environment variable `CI=true` they fail.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RealAcme.RealAcmeExtension.class)
public @interface RealAcme {

    /// Checks whether both are installed; see [RealAcme].
    final class RealAcmeExtension implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return PeerExtension.verdict(missing(), "true".equals(System.getenv("CI")));
        }

        private static Optional<String> missing() {
            return Subprocess.find("pebble", System.getenv("PATH")).isPresent()
                            && Subprocess.find("lego", System.getenv("PATH")).isPresent()
                    ? Optional.empty()
                    : Optional.of("No ACME: apt-get install pebble lego");
        }
    }
}
