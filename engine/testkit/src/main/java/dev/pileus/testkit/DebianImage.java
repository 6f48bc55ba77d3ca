package dev.pileus.testkit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/// The image of Debian 12 with systemd that `.ci/install-debian-image` builds. As an extension, it
/// skips a test if the image or LXCFS is missing; with `CI=true` the test fails.
public final class DebianImage implements ExecutionCondition {
    /// The path of the Debian image as a unified tarball. Its containers request an IPv4 address on
    /// eth0 and have Perl.
    public static final Path TARBALL = DebianTarball.PATH;

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return PeerExtension.verdict(missing(), "true".equals(System.getenv("CI")));
    }

    private static Optional<String> missing() {
        if (!Files.isReadable(TARBALL)) {
            return Optional.of("No image of Debian: run .ci/install-debian-image");
        }
        return ProgramPaths.find("lxcfs").isEmpty()
                ? Optional.of("No lxcfs: apt-get install lxcfs")
                : Optional.empty();
    }
}
