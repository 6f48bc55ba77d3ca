package dev.pileus.runtime.storage.lvm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.opentest4j.TestAbortedException;

/// Runs each test of a class, with its set-up and clean-up methods, in a [Guest] instead of on this
/// host. The tests of a class share one guest.
final class GuestKernel implements ExecutionCondition, InvocationInterceptor {
    private static final boolean INSIDE = Boolean.getBoolean(GuestRunner.PROPERTY);

    /// Cuts the guest's power before the test, and boots it again. Only `/mnt` is kept.
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    @interface AfterPowerCut {}

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return Files.exists(Guest.KERNEL)
                ? ConditionEvaluationResult.enabled("The guest's kernel is installed")
                : ConditionEvaluationResult.disabled(
                        "Optional: LVM is tested under qemu, after .ci/install-guest-kernel");
    }

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> call,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        onlyInside(call);
        if (!INSIDE) {
            runInGuest(context);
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
    public void interceptBeforeEachMethod(
            Invocation<@Nullable Void> call,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        onlyInside(call);
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<@Nullable Void> call,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        onlyInside(call);
    }

    private static void onlyInside(Invocation<@Nullable Void> call) throws Throwable {
        if (INSIDE) {
            call.proceed();
        } else {
            call.skip();
        }
    }

    private static void runInGuest(ExtensionContext context)
            throws IOException, InterruptedException {
        var ofClass = context;
        while (ofClass.getTestMethod().isPresent()) {
            ofClass = ofClass.getParent().orElseThrow();
        }
        var guest =
                ofClass.getStore(ExtensionContext.Namespace.GLOBAL)
                        .getOrComputeIfAbsent(Guest.class, _ -> new Guest(), Guest.class);
        if (context.getRequiredTestMethod().isAnnotationPresent(AfterPowerCut.class)) {
            guest.cutPower();
        }
        var answer = guest.ask(context.getUniqueId()).split(" ", 2);
        var detail = new String(Base64.getDecoder().decode(answer[1]), UTF_8);
        switch (GuestRunner.Outcome.valueOf(answer[0])) {
            case PASSED -> {}
            case SKIPPED -> throw new TestAbortedException(detail);
            case FAILED -> throw new AssertionError("In the guest: " + detail);
        }
    }
}
