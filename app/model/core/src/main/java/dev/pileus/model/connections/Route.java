package dev.pileus.model.connections;

import dev.pileus.client.ClientRoute;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.route.RemoteSocket;
import dev.pileus.client.route.SshHost;
import dev.pileus.client.route.SshTunnel;
import java.util.List;
import java.util.Optional;

/// How the console reaches the cluster of a saved connection.
public sealed interface Route {
    Route ENVIRONMENT = new Environment();
    Route DIRECT = new Direct();

    /// As `HTTPS_PROXY` and `NO_PROXY` say.
    record Environment() implements Route {
        @Override
        public String text() {
            return "environment";
        }

        @Override
        public ClientRoute forClient(ProxySettings environment) {
            return ClientRoute.following(environment);
        }
    }

    /// Without a proxy, whatever the environment says.
    record Direct() implements Route {
        @Override
        public String text() {
            return "direct";
        }

        @Override
        public ClientRoute forClient(ProxySettings environment) {
            return ClientRoute.DIRECT;
        }
    }

    /// Through an HTTP, HTTPS or SOCKS proxy. The string form omits the credentials.
    record Proxy(String url) implements Route {
        public Proxy {
            var _ = ClientRoute.throughProxy(url);
            url = url.contains("://") ? url : "http://" + url;
        }

        @Override
        public String text() {
            return url;
        }

        @Override
        public ClientRoute forClient(ProxySettings environment) {
            return ClientRoute.throughProxy(url);
        }

        @Override
        public String toString() {
            return url.replaceFirst("(?s)://.*@", "://");
        }
    }

    /// Through an ssh host that reaches the members' addresses.
    record Bastion(SshHost host) implements Route {
        @Override
        public String text() {
            return RemoteSocket.SCHEME + host;
        }

        @Override
        public ClientRoute forClient(ProxySettings environment) {
            return ClientRoute.through(SshTunnel.to(host));
        }
    }

    /// To a member's unix socket over ssh. A connection has this route exactly if its address is
    /// the [#endpoint].
    ///
    /// @param socket empty to search the usual places
    record MemberSocket(SshHost host, String socket) implements Route {
        @Override
        public String text() {
            return endpoint().toString();
        }

        @Override
        public ClientRoute forClient(ProxySettings environment) {
            return ClientRoute.through(SshTunnel.to(host));
        }

        public Endpoint endpoint() {
            return new Endpoint.Unix(new RemoteSocket(host, socket).placeholder());
        }
    }

    /// Returns the route that an `ssh://` address implies; empty for other endpoints.
    static Optional<Route> impliedBy(Endpoint endpoint) {
        return endpoint instanceof Endpoint.Unix unix
                ? unix.remote().map(remote -> new MemberSocket(remote.host(), remote.path()))
                : Optional.empty();
    }

    /// Returns the route to another server on the network to which a client's route leads.
    static Route beside(ClientRoute route) {
        return route.tunnel()
                .<Route>map(tunnel -> new Bastion(tunnel.host()))
                .or(() -> route.chosenProxy().map(Proxy::new))
                .orElse(route.equals(ClientRoute.DIRECT) ? DIRECT : ENVIRONMENT);
    }

    /// Returns false for a socket, whose address decides the route.
    static boolean canBeChosenFor(List<Endpoint> endpoints) {
        return impliedBy(endpoints.getFirst()).isEmpty()
                && endpoints.stream().anyMatch(Endpoint.Https.class::isInstance);
    }

    /// Parses `environment`, `direct`, a proxy's URL, or a bastion as `ssh://[USER@]HOST[:PORT]`.
    ///
    /// @throws IllegalArgumentException with a user-facing message in English
    static Route parse(String text) {
        return switch (text.strip()) {
            case "environment" -> ENVIRONMENT;
            case "direct" -> DIRECT;
            case String url when url.startsWith(RemoteSocket.SCHEME) ->
                    new Bastion(SshHost.parse(url.substring(RemoteSocket.SCHEME.length())));
            case String url when url.contains("://") -> new Proxy(url);
            default ->
                    throw new IllegalArgumentException(
                            "A route is environment, direct, a proxy's URL or ssh://USER@HOST");
        };
    }

    /// Returns the form that [#parse] reads, with a proxy's password; for a socket, its address.
    String text();

    /// Returns the route for a client. Starts nothing yet.
    ClientRoute forClient(ProxySettings environment);
}
