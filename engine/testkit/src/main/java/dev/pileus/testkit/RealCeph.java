package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// Marks tests that need Ceph. They are skipped if the host lacks it, and fail then with `CI=true`.
///
/// A parameter of type [CephCluster] gets a cluster on 127.0.0.1 that all tests of the JVM share,
/// so each test uses pools of its own. [CephCluster#reserve] gives one on another address.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith({RealCeph.Extension.class, LoopMountLock.class})
public @interface RealCeph {
    /// Checks the prerequisites, and keeps the shared cluster in the store of JUnit's session,
    /// which closes it.
    final class Extension implements ExecutionCondition, ParameterResolver {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return PeerExtension.verdict(CephCluster.missing(), "true".equals(System.getenv("CI")));
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType().equals(CephCluster.class);
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getStore(
                            StoreScope.LAUNCHER_SESSION,
                            ExtensionContext.Namespace.create(RealCeph.class))
                    .getOrComputeIfAbsent(
                            CephCluster.class, _ -> CephCluster.start(), CephCluster.class);
        }
    }
}
