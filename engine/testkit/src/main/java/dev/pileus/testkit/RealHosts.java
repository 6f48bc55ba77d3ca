package dev.pileus.testkit;

import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Marks tests that use [BareHosts]. Where this machine cannot run them, they are skipped with the
/// reason; with the environment variable `CI=true` they fail.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag(Tiers.CLUSTER)
@ExtendWith(RealHosts.RealHostsExtension.class)
public @interface RealHosts {

    /// Checks whether this machine can run the simulated servers of [BareHosts]; see [RealHosts].
    final class RealHostsExtension implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return PeerExtension.verdict(missing(), "true".equals(System.getenv("CI")));
        }

        private static Optional<String> missing() {
            if (!ContainerTools.isRoot() || !Files.isWritable(Path.of("/dev/loop-control"))) {
                return Optional.of("Hosts need namespaces and loop devices: run the tests as root");
            }
            if (!hasOverlay()) {
                return Optional.of("The kernel lacks overlayfs: modprobe overlay");
            }
            return Stream.of("/lib/systemd/systemd", "ip", "perl", "sgdisk")
                    .filter(program -> ProgramPaths.find(program).isEmpty())
                    .findFirst()
                    .map("No %s: apt-get install systemd iproute2 perl-base gdisk"::formatted)
                    .or(ContainerTools::missing)
                    .or(Peer.INCUS::missing);
        }

        private static boolean hasOverlay() {
            try {
                return Files.readString(Path.of("/proc/filesystems")).contains("\toverlay\n");
            } catch (IOException notLinux) {
                return false;
            }
        }
    }
}
