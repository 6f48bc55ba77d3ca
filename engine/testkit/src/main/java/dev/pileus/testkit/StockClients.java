package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// The tests of this class drive a server with the stock clients `incus` 7.0 and 6.0 and `lxc`.
/// Where they are missing, the class is skipped and says so; with the environment variable
/// `CI=true` it fails.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(StockClients.StockClientsExtension.class)
public @interface StockClients {

    /// Checks whether the stock clients are installed; see [StockClients].
    final class StockClientsExtension implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return PeerExtension.verdict(missing(), "true".equals(System.getenv("CI")));
        }

        private static Optional<String> missing() {
            var absent =
                    Stream.of(Peer.INCUS, Peer.INCUS_6, Peer.LXD)
                            .map(Peer::client)
                            .filter(name -> ProgramPaths.find(name).isEmpty())
                            .toList();
            return absent.equals(List.of())
                    ? Optional.empty()
                    : Optional.of(
                            "Not installed: %s. As root: .ci/install-incus7; apt-get install incus-client lxd-client"
                                    .formatted(String.join(", ", absent)));
        }
    }
}
