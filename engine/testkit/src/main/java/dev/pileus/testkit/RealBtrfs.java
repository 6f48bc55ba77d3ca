package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Marks tests that mount btrfs on loop devices. Where the host cannot, they are skipped with the
/// reason; with the environment variable `CI=true` they fail.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith({RealBtrfs.RealBtrfsExtension.class, LoopMountLock.class})
public @interface RealBtrfs {

    /// Checks whether this host can mount btrfs on loop devices; see [RealBtrfs].
    final class RealBtrfsExtension implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return PeerExtension.verdict(missing(), "true".equals(System.getenv("CI")));
        }

        private static Optional<String> missing() {
            if (!Files.isWritable(Path.of("/dev/loop-control"))) {
                return Optional.of("No loop devices: run the tests as root");
            }
            if (ProgramPaths.find("mkfs.btrfs").isEmpty()) {
                return Optional.of("No mkfs.btrfs: apt-get install btrfs-progs");
            }
            return Files.isDirectory(Path.of("/sys/fs/btrfs"))
                    ? Optional.empty()
                    : Optional.of("The kernel lacks btrfs: modprobe btrfs");
        }
    }
}
