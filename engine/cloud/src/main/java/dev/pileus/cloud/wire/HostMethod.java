package dev.pileus.cloud.wire;

import static java.util.stream.Collectors.toUnmodifiableMap;

import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.RemoteName;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A method of one of the interfaces that [CloudHost] returns, such as `HostSetup`. No other method
/// can be called remotely.
///
/// @param part the method of [CloudHost] that returns the interface
record HostMethod(Method part, Method method) {
    private static final Map<String, HostMethod> BY_SIGNATURE =
            instanceMethods(CloudHost.class)
                    .filter(part -> part.getReturnType().isInterface())
                    .flatMap(part ->
                            instanceMethods(part.getReturnType())
                                    .map(method -> new HostMethod(part, method)))
                    .collect(toUnmodifiableMap(HostMethod::signature, method -> method));

    static Optional<HostMethod> find(String signature) {
        return Optional.ofNullable(BY_SIGNATURE.get(signature));
    }

    /// Returns the name on the wire, such as `HostSetup.claimDisk(String,DiskChoice)`.
    static String signature(Method method) {
        var name = method.getAnnotation(RemoteName.class);
        return Objects.requireNonNull(name, () -> method + " lacks @RemoteName").value();
    }

    String signature() {
        return signature(method);
    }

    /// Returns the signature without its parameters, such as `HostSetup.claimDisk`.
    String name() {
        return signature().substring(0, signature().indexOf('('));
    }

    /// Invokes the method on the given host, and rethrows its unchecked exception unwrapped.
    @Nullable Object invoke(CloudHost host, List<Object> arguments) {
        try {
            return method.invoke(part.invoke(host), arguments.toArray());
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException unchecked
                    ? unchecked
                    : new IllegalStateException(e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Stream<Method> instanceMethods(Class<?> type) {
        return Arrays.stream(type.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()));
    }
}
