package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Marks tests that start containers with the Pileus engine. Without root, liblxc's tools or
/// busybox they are skipped with the reason; with the environment variable `CI=true` they fail.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RealContainers.RealContainersExtension.class)
public @interface RealContainers {

    /// Checks whether the engine can start containers on this host; see [RealContainers].
    final class RealContainersExtension implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return PeerExtension.verdict(
                    ContainerTools.missing(), "true".equals(System.getenv("CI")));
        }
    }
}
