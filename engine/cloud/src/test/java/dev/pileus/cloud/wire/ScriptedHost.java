package dev.pileus.cloud.wire;

import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.DaemonSetup;
import dev.pileus.cloud.HostSetup;
import dev.pileus.cloud.wire.CallDispatcher.Call;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// A server that records its calls, and answers them as a test says.
public final class ScriptedHost implements CloudHost {
    public final List<Call> calls = new CopyOnWriteArrayList<>();
    private final Map<String, Callable<?>> answers = new ConcurrentHashMap<>();

    /// Sets the answer to a call such as `HostSetup.clock`.
    public void on(String name, Callable<?> answer) {
        answers.put(name, answer);
    }

    public List<String> callNames() {
        return calls.stream().map(Call::name).toList();
    }

    @Override
    public HostSetup host() {
        return part(HostSetup.class);
    }

    @Override
    public DaemonSetup daemon() {
        return part(DaemonSetup.class);
    }

    @Override
    public CephSetup ceph() {
        return part(CephSetup.class);
    }

    @Override
    public CephAdmin cephAdmin() {
        return part(CephAdmin.class);
    }

    @Override
    public void close() {}

    private <T> T part(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, arguments) -> {
                            var name = type.getSimpleName() + "." + method.getName();
                            calls.add(
                                    new Call(
                                            name,
                                            arguments == null ? List.of() : List.of(arguments)));
                            var answer = answers.get(name);
                            return answer == null ? null : answer.call();
                        }));
    }
}
