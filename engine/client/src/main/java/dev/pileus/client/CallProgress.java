package dev.pileus.client;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.util.List;
import java.util.Optional;
import okhttp3.Call;
import okhttp3.Connection;
import okhttp3.EventListener;
import okhttp3.HttpUrl;
import okhttp3.Protocol;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/// Records which stage an HTTP call reached; attached as the call's tag. The same exception means
/// different things before and after connecting, and only an unsent change may be retried
/// elsewhere.
final class CallProgress {
    private volatile boolean dialled;
    private volatile boolean connected;
    private volatile boolean sent;
    private volatile boolean answered;
    private volatile Proxy proxy = Proxy.NO_PROXY;

    /// Returns the progress of a call that is already connected.
    static CallProgress connected() {
        var progress = new CallProgress();
        progress.connected = true;
        return progress;
    }

    boolean isConnected() {
        return connected;
    }

    /// Returns `HOST:PORT` of the proxy through which the call tried to connect, if any.
    Optional<String> proxy() {
        return proxy.address() instanceof InetSocketAddress address
                ? Optional.of(address.getHostString() + ":" + address.getPort())
                : Optional.empty();
    }

    boolean isSent() {
        return sent;
    }

    /// Returns whether the call reused a pooled connection and got no response, which suggests that
    /// the server had closed it.
    boolean isStale() {
        return connected && !dialled && !answered;
    }

    /// Returns whether the response headers arrived, even if the body did not.
    boolean isAnswered() {
        return answered;
    }

    /// Returns an OkHttp event listener that records the stages of each call in the call's
    /// [CallProgress] tag.
    static EventListener listener() {
        return new EventListener() {
            @Override
            public void proxySelectEnd(Call call, HttpUrl url, List<Proxy> proxies) {
                proxies.stream().findFirst().ifPresent(first -> of(call).proxy = first);
            }

            @Override
            public void connectStart(Call call, InetSocketAddress address, Proxy proxy) {
                of(call).dialled = true;
            }

            @Override
            public void secureConnectStart(Call call) {
                of(call).connected = true;
            }

            @Override
            public void connectEnd(
                    Call call,
                    InetSocketAddress address,
                    Proxy proxy,
                    @Nullable Protocol protocol) {
                of(call).connected = true;
            }

            @Override
            public void connectionAcquired(Call call, Connection connection) {
                of(call).connected = true;
            }

            @Override
            public void responseHeadersEnd(Call call, Response response) {
                of(call).answered = true;
            }

            @Override
            public void requestHeadersStart(Call call) {
                of(call).sent = true;
            }
        };
    }

    private static CallProgress of(Call call) {
        var progress = call.request().tag(CallProgress.class);
        return progress == null ? new CallProgress() : progress;
    }
}
