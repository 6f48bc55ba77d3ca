package dev.pileus.cloud.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.os.InstalledPrograms;
import dev.pileus.cloud.os.Programs;
import dev.pileus.testkit.BareHost;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Calls [HostCeph] and [CephCommands] inside a [BareHost], with a JVM for each call.
final class HostedCall {
    /// Stands in for `cloud serve`: only listens on its port.
    private static final List<String> SERVE =
            List.of(
                    "/usr/bin/perl",
                    "-MIO::Socket::INET",
                    "-e",
                    "$s = IO::Socket::INET->new(LocalPort => 9445, Listen => 5, ReuseAddr => 1); 1 while $s->accept");

    private static final String ANSWER = "answer ";
    private static final String REFUSAL = "refusal ";

    private HostedCall() {}

    static CephSetup setup(BareHost host) {
        return proxy(CephSetup.class, host, List.of());
    }

    /// Returns a set-up whose calls are cut off after each of these commands in turn, and repeated.
    ///
    /// @param cuts parts of command lines; a call fails unless it has met all of them
    static CephSetup interruptedSetup(BareHost host, String... cuts) {
        return proxy(CephSetup.class, host, List.of(cuts));
    }

    static CephAdmin admin(BareHost host) {
        return proxy(CephAdmin.class, host, List.of());
    }

    private static <T> T proxy(Class<T> type, BareHost host, List<String> cuts) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, arguments) -> {
                            var output =
                                    call(
                                            host,
                                            method.getName(),
                                            Json.mapper().writeValueAsString(arguments),
                                            cuts);
                            var last = output.lines().toList().getLast();
                            if (last.startsWith(REFUSAL)) {
                                throw new CloudException(
                                        Json.mapper()
                                                .readValue(
                                                        last.substring(REFUSAL.length()),
                                                        Notice.class));
                            }
                            return Json.mapper()
                                    .readValue(
                                            last.substring(ANSWER.length()),
                                            Json.mapper()
                                                    .constructType(method.getGenericReturnType()));
                        }));
    }

    private static String call(BareHost host, String method, String arguments, List<String> cuts) {
        var java =
                Stream.of(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        HostedCall.class.getName(),
                        method);
        return host.command(Stream.concat(java, cuts.stream()).toArray(String[]::new))
                .reading(arguments)
                .within(Duration.ofMinutes(12))
                .output();
    }

    /// Takes the method's name and the cuts as words, and its arguments as JSON on standard input.
    static void main(String[] words) throws ReflectiveOperationException {
        var method =
                Stream.of(CephSetup.class, CephAdmin.class)
                        .flatMap(type -> Stream.of(type.getMethods()))
                        .filter(one -> one.getName().equals(words[0]))
                        .findFirst()
                        .orElseThrow();
        var json = Json.mapper().readTree(System.in);
        var types = method.getGenericParameterTypes();
        var arguments = new Object[types.length];
        Arrays.setAll(
                arguments,
                i -> Json.mapper().treeToValue(json.get(i), Json.mapper().constructType(types[i])));
        var programs = new CuttingPrograms(List.of(words).subList(1, words.length));
        System.out.println(repeat(method, arguments, programs));
    }

    private static String repeat(Method method, Object[] arguments, CuttingPrograms programs)
            throws ReflectiveOperationException {
        while (true) {
            var target =
                    method.getDeclaringClass().equals(CephSetup.class)
                            ? new HostCeph(programs, SERVE)
                            : new CephCommands(programs);
            try {
                var answer = method.invoke(target, arguments);
                assertThat(programs.cuts).as("commands that never ran").isEmpty();
                return ANSWER + Json.mapper().writeValueAsString(answer);
            } catch (InvocationTargetException e) {
                if (e.getCause() instanceof CloudException refusal) {
                    return REFUSAL + Json.mapper().writeValueAsString(refusal.notice());
                }
                if (!(e.getCause() instanceof CutOffException)) {
                    throw e;
                }
            }
        }
    }

    private static final class CutOffException extends RuntimeException {}

    private static final class CuttingPrograms implements Programs {
        private final Programs real = new InstalledPrograms();
        private final List<String> cuts;

        CuttingPrograms(List<String> cuts) {
            this.cuts = new ArrayList<>(cuts);
        }

        @Override
        public boolean has(String program) {
            return real.has(program);
        }

        @Override
        public Result run(List<String> command, String input, Duration limit) {
            var result = real.run(command, input, limit);
            if (cuts.removeIf(result.command()::contains)) {
                throw new CutOffException();
            }
            return result;
        }
    }
}
