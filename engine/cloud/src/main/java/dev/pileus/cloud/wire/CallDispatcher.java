package dev.pileus.cloud.wire;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.wire.WireJson.Reply;
import dev.pileus.cloud.wire.WireJson.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// Runs the calls that arrive on one authenticated connection, each on a thread of its own.
public final class CallDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(CallDispatcher.class);
    private static final Duration LAST_REPLY_TIME = Duration.ofSeconds(30);

    private final MessageLink link;
    private final CloudHost target;
    private final Set<Class<?>> parts;
    private final Observer observer;
    private final Map<Long, Thread> running = new ConcurrentHashMap<>();
    private volatile boolean answeredLast;

    /// A call that has arrived.
    ///
    /// @param name such as `HostSetup.finish`
    /// @param arguments may hold secrets
    public record Call(String name, List<Object> arguments) {
        @Override
        public String toString() {
            return name;
        }
    }

    /// Is notified when a remote call starts or fails, on that call's thread.
    public interface Observer {
        /// Returns whether this is the final call, after whose success the server stops serving.
        boolean isLast(Call call);

        default void started(Call call) {}

        default void failed(Call call, Notice failure) {}
    }

    /// Creates a dispatcher for a channel whose peer is already authenticated.
    ///
    /// @param parts the interfaces of the target that the peer may call
    public CallDispatcher(
            FrameChannel channel, CloudHost target, Set<Class<?>> parts, Observer observer) {
        this(new MessageLink(channel, Heartbeat.DEFAULT), target, parts, observer);
    }

    CallDispatcher(MessageLink link, CloudHost target, Set<Class<?>> parts, Observer observer) {
        this.link = link;
        this.target = target;
        this.parts = Set.copyOf(parts);
        this.observer = observer;
    }

    /// Serves remote calls until the connection ends. Then interrupts the calls that still run and
    /// waits for them, so that they cannot overlap with their retries.
    ///
    /// @return whether a call that ends the session, such as `HostSetup.finish`, has succeeded
    public boolean serve() {
        try {
            var end = link.run(Request.class, this::receive);
            LOG.debug("A connection has ended: {}", end.toString());
        } finally {
            running.values().forEach(Thread::interrupt);
            awaitCalls();
        }
        return answeredLast;
    }

    private void awaitCalls() {
        try {
            for (var thread : running.values()) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void receive(Request request) {
        if (request.cancel()) {
            Optional.ofNullable(running.get(request.id())).ifPresent(Thread::interrupt);
            return;
        }
        var thread = Thread.ofVirtual().name("cloud-call").unstarted(() -> answer(request));
        if (running.putIfAbsent(request.id(), thread) == null) {
            thread.start();
        }
    }

    private void answer(Request request) {
        try {
            run(request);
        } catch (CloudException e) {
            fail(request, e.notice(), e.isConnectionLost());
        } catch (RuntimeException e) {
            LOG.warn("The call {} has failed", request.method(), e);
            fail(
                    request,
                    Notice.error("session.call.failed", request.method(), e.toString()),
                    false);
        } finally {
            running.remove(request.id());
        }
    }

    private void run(Request request) {
        var method = HostMethod.find(request.method()).orElseThrow(() -> unknown(request));
        var name = method.name();
        if (!parts.contains(method.part().getReturnType())) {
            throw CloudException.of("session.call.notOffered", name);
        }
        var call = new Call(name, arguments(method, request));
        observer.started(call);
        try {
            var result = WireJson.encode(method.invoke(target, call.arguments()));
            boolean last = observer.isLast(call);
            link.send(new Reply(request.id(), result, Optional.empty(), false, last));
            if (last) {
                answeredLast = true;
                link.closeWithin(LAST_REPLY_TIME);
            }
        } catch (CloudException e) {
            observer.failed(call, e.notice());
            throw e;
        }
    }

    private static List<Object> arguments(HostMethod method, Request request) {
        var types = method.method().getGenericParameterTypes();
        if (request.arguments().size() != types.length) {
            throw unknown(request);
        }
        try {
            return IntStream.range(0, types.length)
                    .mapToObj(
                            index -> WireJson.decode(request.arguments().get(index), types[index]))
                    .toList();
        } catch (JacksonException mayQuoteSecrets) {
            throw unknown(request);
        }
    }

    private static CloudException unknown(Request request) {
        return CloudException.of("session.call.unknown", request.method());
    }

    private void fail(Request request, Notice failure, boolean connectionLost) {
        var nothing = WireJson.encode(null);
        try {
            link.send(
                    new Reply(request.id(), nothing, Optional.of(failure), connectionLost, false));
        } catch (CloudException tooLarge) {
            fail(request, tooLarge.notice(), connectionLost);
        }
    }
}
