package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Marks a test class that needs ZFS, and runs a zfs-fuse daemon for it. The class is skipped if
/// the host lacks zfs-fuse or uses ZFS itself, and fails then with `CI=true`.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RealZfs.RealZfsExtension.class)
public @interface RealZfs {
    /// Checks whether the host can run zfs-fuse, and keeps the daemon in JUnit's store of the test
    /// class, which stops it after the last test.
    final class RealZfsExtension implements ExecutionCondition, BeforeAllCallback {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return PeerExtension.verdict(ZfsFuse.missing(), "true".equals(System.getenv("CI")));
        }

        @Override
        public void beforeAll(ExtensionContext context) {
            context.getStore(ExtensionContext.Namespace.create(RealZfs.class))
                    .getOrComputeIfAbsent(ZfsFuse.class, _ -> ZfsFuse.start(), ZfsFuse.class);
        }
    }
}
