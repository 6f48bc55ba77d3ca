package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Marks tests that run the engine's previous release, which the first of them builds from the git
/// history. Without its commit in the clone they are skipped with the reason.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RealPreviousRelease.PreviousReleaseExtension.class)
public @interface RealPreviousRelease {
    /// Checks whether the previous release can be built; see [RealPreviousRelease].
    final class PreviousReleaseExtension implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return PeerExtension.verdict(
                    Stream.of(PreviousRelease.values())
                            .flatMap(release -> release.missing().stream())
                            .findFirst(),
                    false);
        }
    }
}
