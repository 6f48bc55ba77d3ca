package dev.pileus.testkit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Debian's pylxd and Ansible. As an extension, it skips a test if they are missing; with `CI=true`
/// the test fails.
public final class PythonClients implements ExecutionCondition {
    /// The interpreter that sees Debian's packages, whichever is first on the path.
    public static final String PYTHON = "/usr/bin/python3";

    private static final Path PACKAGES = Path.of("/usr/lib/python3/dist-packages");

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return PeerExtension.verdict(missing(), "true".equals(System.getenv("CI")));
    }

    private static Optional<String> missing() {
        return Stream.of("pylxd", "ansible_collections/community/general")
                        .map(PACKAGES::resolve)
                        .allMatch(Files::isDirectory)
                ? Optional.empty()
                : Optional.of("No pylxd or no Ansible: apt-get install python3-pylxd ansible");
    }
}
