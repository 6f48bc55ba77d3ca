package dev.pileus.testkit;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/// A JUnit extension that injects clusters of one server product (Incus, LXD or Pileus) into test
/// parameters; see [RealIncus].
abstract class PeerExtension<C extends RealCluster>
        implements ExecutionCondition, ParameterResolver, AfterEachCallback {
    private final Peer peer;
    private final Class<C> type;
    private final int size;
    private final Function<ClusterOptions, C> start;

    PeerExtension(Peer peer, Class<C> type, int size, Function<ClusterOptions, C> start) {
        this.peer = peer;
        this.type = type;
        this.size = size;
        this.start = start;
    }

    /// Skips the test if the server product cannot run on this machine.
    ///
    /// @throws IllegalStateException instead of skipping the test if `CI=true` is set
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return verdict(peer.missing(), "true".equals(System.getenv("CI")));
    }

    static ConditionEvaluationResult verdict(Optional<String> missing, boolean skippingForbidden) {
        if (missing.isEmpty()) {
            return ConditionEvaluationResult.enabled("The peer can run here");
        }
        if (skippingForbidden) {
            throw new IllegalStateException(missing.get());
        }
        return ConditionEvaluationResult.disabled(missing.get());
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType().equals(type);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter
                .findAnnotation(OwnCluster.class)
                .map(own -> own(own, parameter.getIndex(), context))
                .orElseGet(() -> shared(parameter, context));
    }

    /// Starts a dedicated cluster, which JUnit's store closes after the test or the class.
    private C own(OwnCluster own, int index, ExtensionContext context) {
        var names = List.of(own.value());
        var options =
                names.isEmpty()
                        ? ClusterOptions.size(size)
                        : ClusterOptions.of(names.toArray(String[]::new));
        return context.getStore(namespace())
                .getOrComputeIfAbsent(index, none -> start.apply(options), type);
    }

    /// Acquires the shared cluster, which JUnit closes when the JVM has run all its classes.
    private C shared(ParameterContext parameter, ExtensionContext context) {
        if (parameter.getDeclaringExecutable().isAnnotationPresent(BeforeAll.class)) {
            throw new ParameterResolutionException(
                    "A shared cluster is valid for one test: use @OwnCluster in @BeforeAll");
        }
        var shared =
                context.getStore(StoreScope.LAUNCHER_SESSION, namespace())
                        .getOrComputeIfAbsent(
                                SharedCluster.class,
                                _ ->
                                        new SharedCluster(
                                                () -> start.apply(ClusterOptions.size(size))),
                                SharedCluster.class);
        return type.cast(shared.acquire());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        var shared =
                context.getStore(StoreScope.LAUNCHER_SESSION, namespace())
                        .get(SharedCluster.class, SharedCluster.class);
        if (shared != null) {
            var test =
                    context.getRequiredTestClass().getName()
                            + "."
                            + context.getRequiredTestMethod().getName();
            shared.release(test, context.getExecutionException().isPresent());
        }
    }

    private ExtensionContext.Namespace namespace() {
        return ExtensionContext.Namespace.create(PeerExtension.class, peer);
    }
}
