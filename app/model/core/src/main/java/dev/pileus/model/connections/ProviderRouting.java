package dev.pileus.model.connections;

import dev.pileus.client.HostAddress;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.login.ProviderClient;
import java.util.List;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;

/// Reaches an identity provider as a connection's proxy or direct route says, and failing that as
/// the environment says, since the route may lead only to the cluster. The provider's certificate
/// identifies it on either way. A provider on loopback, which may lack TLS, takes no proxy.
record ProviderRouting(Route route, ProxySettings environment) implements ProviderClient.Routing {
    @Override
    public List<OkHttpClient> to(HttpUrl url, OkHttpClient direct) {
        var chosen =
                switch (route) {
                    case Route.Proxy(var proxy) -> new ProxySettings(proxy, "");
                    case Route.Direct _ -> ProxySettings.NONE;
                    case Route.Environment _, Route.Bastion _, Route.MemberSocket _ -> environment;
                };
        var host = HostAddress.tryParse(url.host());
        return Stream.of(chosen, environment)
                .distinct()
                .map(proxy ->
                        host.filter(proxy::appliesTo).isPresent() ? proxy.route(direct) : direct)
                .distinct()
                .toList();
    }
}
