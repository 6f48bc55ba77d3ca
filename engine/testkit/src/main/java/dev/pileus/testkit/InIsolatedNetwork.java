package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/// Runs each test, with its set-up and clean-up methods, in a child JVM whose network has only the
/// loopback interface. [BareHosts] connects that JVM to its LAN.
///
/// Constructors, field initializers and other extensions run in both the parent and the child JVM,
/// as does `@BeforeAll` if only a method is annotated. They must not use the network.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(InIsolatedNetwork.IsolationExtension.class)
public @interface InIsolatedNetwork {

    /// Skips the test and its lifecycle methods in the parent JVM, and runs them in a child JVM
    /// with an isolated network; see [InIsolatedNetwork].
    final class IsolationExtension implements ExecutionCondition, InvocationInterceptor {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            var missing =
                    ContainerTools.isRoot()
                            ? Optional.<String>empty()
                            : Optional.of("Network namespaces need root: run the tests as root");
            return PeerExtension.verdict(missing, "true".equals(System.getenv("CI")));
        }

        @Override
        public void interceptTestMethod(
                Invocation<@Nullable Void> call,
                ReflectiveInvocationContext<Method> method,
                ExtensionContext context)
                throws Throwable {
            onlyIsolated(call);
            if (!IsolatedJvm.isCurrent()) {
                IsolatedJvm.run(context.getUniqueId());
            }
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<@Nullable Void> call,
                ReflectiveInvocationContext<Method> method,
                ExtensionContext context)
                throws Throwable {
            interceptTestMethod(call, method, context);
        }

        @Override
        public void interceptBeforeAllMethod(
                Invocation<@Nullable Void> call,
                ReflectiveInvocationContext<Method> method,
                ExtensionContext context)
                throws Throwable {
            onlyIsolated(call);
        }

        @Override
        public void interceptBeforeEachMethod(
                Invocation<@Nullable Void> call,
                ReflectiveInvocationContext<Method> method,
                ExtensionContext context)
                throws Throwable {
            onlyIsolated(call);
        }

        @Override
        public void interceptAfterEachMethod(
                Invocation<@Nullable Void> call,
                ReflectiveInvocationContext<Method> method,
                ExtensionContext context)
                throws Throwable {
            onlyIsolated(call);
        }

        @Override
        public void interceptAfterAllMethod(
                Invocation<@Nullable Void> call,
                ReflectiveInvocationContext<Method> method,
                ExtensionContext context)
                throws Throwable {
            onlyIsolated(call);
        }

        private static void onlyIsolated(Invocation<@Nullable Void> call) throws Throwable {
            if (IsolatedJvm.isCurrent()) {
                call.proceed();
            } else {
                call.skip();
            }
        }
    }
}
