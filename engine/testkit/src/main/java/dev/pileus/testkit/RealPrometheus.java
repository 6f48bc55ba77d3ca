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

/// Marks tests that run Prometheus. Where it is not installed, they are skipped with the reason;
/// with the environment variable `CI=true` they fail.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RealPrometheus.RealPrometheusExtension.class)
public @interface RealPrometheus {

    /// Checks whether Prometheus is installed; see [RealPrometheus].
    final class RealPrometheusExtension implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return PeerExtension.verdict(missing(), "true".equals(System.getenv("CI")));
        }

        private static Optional<String> missing() {
            return Subprocess.find("prometheus", System.getenv("PATH")).isPresent()
                    ? Optional.empty()
                    : Optional.of("No Prometheus: apt-get install prometheus");
        }
    }
}
