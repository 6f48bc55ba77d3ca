package dev.pileus.cloud.wire;

import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.DaemonSetup;
import dev.pileus.cloud.HostSetup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.wire.WireJson.Reply;
import dev.pileus.cloud.wire.WireJson.Request;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// A server at the other end of an authenticated connection. Calls run side by side and have no
/// time limit; interrupting the caller interrupts the call on the server.
public final class RemoteCloudHost implements CloudHost {
    private final String name;
    private final MessageLink link;
    private final AtomicLong ids = new AtomicLong();
    private final Map<Long, CompletableFuture<Reply>> pending = new ConcurrentHashMap<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean answeredLast;

    private RemoteCloudHost(String name, MessageLink link) {
        this.name = name;
        this.link = link;
    }

    /// Takes over a channel whose handshake is complete.
    ///
    /// @param name of the server, for messages
    public static RemoteCloudHost over(FrameChannel channel, String name) {
        return over(new MessageLink(channel, Heartbeat.DEFAULT), name);
    }

    static RemoteCloudHost over(MessageLink link, String name) {
        var host = new RemoteCloudHost(name, link);
        Thread.ofVirtual().name("cloud-reader").start(host::read);
        return host;
    }

    @Override
    public HostSetup host() {
        return proxy(HostSetup.class);
    }

    @Override
    public DaemonSetup daemon() {
        return proxy(DaemonSetup.class);
    }

    @Override
    public CephSetup ceph() {
        return proxy(CephSetup.class);
    }

    @Override
    public CephAdmin cephAdmin() {
        return proxy(CephAdmin.class);
    }

    /// Waits until the connection has ended.
    ///
    /// @return whether the server has ended it because its work is done
    public boolean awaitEnd() throws InterruptedException {
        ended.await();
        return answeredLast;
    }

    @Override
    public void close() {
        link.close();
    }

    private void read() {
        var cause = new IOException("unreadable reply");
        try {
            cause = link.run(Reply.class, this::receive);
        } finally {
            ended.countDown();
            for (var call : pending.values()) {
                call.completeExceptionally(cause);
            }
        }
    }

    private void receive(Reply reply) {
        Optional.ofNullable(pending.get(reply.id())).ifPresent(call -> call.complete(reply));
        if (reply.last()) {
            answeredLast = true;
            link.close();
        }
    }

    @SuppressWarnings("ReferenceEquality") // a proxy has only its identity
    private <T> T proxy(Class<T> part) {
        InvocationHandler handler =
                (proxy, method, arguments) ->
                        method.getDeclaringClass() == Object.class
                                ? switch (method.getName()) {
                                    case "equals" -> proxy == arguments[0];
                                    case "hashCode" -> System.identityHashCode(proxy);
                                    default -> part.getSimpleName() + "[" + name + "]";
                                }
                                : call(method, arguments);
        return part.cast(
                Proxy.newProxyInstance(part.getClassLoader(), new Class<?>[] {part}, handler));
    }

    private @Nullable Object call(Method method, Object @Nullable [] arguments) {
        var signature = HostMethod.signature(method);
        List<JsonNode> values =
                arguments == null
                        ? List.of()
                        : Arrays.stream(arguments).map(WireJson::encode).toList();
        var reply = exchange(new Request(ids.incrementAndGet(), signature, values, false));
        if (reply.failure().isPresent()) {
            throw reply.connectionLost()
                    ? CloudException.connectionLost(reply.failure().get(), null)
                    : new CloudException(reply.failure().get());
        }
        try {
            return method.getReturnType() == void.class
                    ? null
                    : WireJson.decode(reply.result(), method.getGenericReturnType());
        } catch (JacksonException mayQuoteSecrets) {
            throw CloudException.of("session.call.unreadable", name, signature);
        }
    }

    private Reply exchange(Request request) {
        var reply = new CompletableFuture<Reply>();
        pending.put(request.id(), reply);
        try {
            if (ended.getCount() == 0) {
                throw lost(null);
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            link.send(request);
            return reply.get();
        } catch (ExecutionException e) {
            throw lost(e.getCause());
        } catch (InterruptedException e) {
            link.send(new Request(request.id(), "", List.of(), true));
            Thread.currentThread().interrupt();
            throw CloudException.connectionLost(Notice.error("session.call.cancelled", name), e);
        } finally {
            pending.remove(request.id());
        }
    }

    private CloudException lost(@Nullable Throwable cause) {
        return CloudException.connectionLost(Notice.error("session.lost", name), cause);
    }
}
