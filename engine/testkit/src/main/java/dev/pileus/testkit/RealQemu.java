package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Marks tests that start a [PlainQemu]. Where it is not installed, they are skipped with the
/// reason; with the environment variable `CI=true` they fail.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RealQemu.RealQemuExtension.class)
public @interface RealQemu {

    /// Checks whether QEMU is installed with SPICE.
    final class RealQemuExtension implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return PeerExtension.verdict(PlainQemu.missing(), "true".equals(System.getenv("CI")));
        }
    }
}
