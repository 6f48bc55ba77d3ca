package dev.pileus.client;

import dev.pileus.base.ProcessVariables;
import dev.pileus.base.Subnet;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import okhttp3.OkHttpClient;

/// The proxy through which servers on the network are reached, by the rules of the stock clients.
///
/// @param url `[SCHEME://][USER:PASSWORD@]HOST[:PORT]` with the scheme `http`, `https` or `socks5`;
///   empty for none. Never log it.
/// @param exceptions hosts, domains and subnets that are reached directly, separated by commas; `*`
///   for all
public record ProxySettings(String url, String exceptions) {
    public static final ProxySettings NONE = new ProxySettings("", "");

    /// Reads `HTTPS_PROXY` and `NO_PROXY`, or else their lower-case forms.
    public static ProxySettings from(Map<String, String> environment) {
        return new ProxySettings(
                variable(environment, "HTTPS_PROXY"), variable(environment, "NO_PROXY"));
    }

    /// Returns the settings in the environment of this process.
    public static ProxySettings ofThisProcess() {
        return from(ProcessVariables.ofThisProcess());
    }

    /// Returns whether an address is reached through the proxy. Loopback addresses never are.
    public boolean appliesTo(HostAddress address) {
        return !url.isEmpty() && !isLoopback(address) && !isException(address);
    }

    static boolean isLoopback(HostAddress address) {
        return address.host().equals("localhost")
                || address.ip().filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /// Returns whether the `NO_PROXY` exceptions cover an address, so that it is reached directly.
    public boolean isException(HostAddress address) {
        return Stream.of(exceptions.split(",", -1))
                .map(String::strip)
                .anyMatch(exception -> matches(exception, address));
    }

    /// Returns a client that sends every call through the proxy, ignoring the `NO_PROXY`
    /// exceptions.
    public OkHttpClient route(OkHttpClient direct) {
        return ProxyServer.route(direct, url);
    }

    /// Describes the settings without the proxy URL, which may hold a password.
    @Override
    public String toString() {
        return url.isEmpty() ? "ProxySettings[none]" : "ProxySettings[except " + exceptions + "]";
    }

    private static String variable(Map<String, String> environment, String name) {
        var upper = environment.getOrDefault(name, "").strip();
        return upper.isEmpty()
                ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "").strip()
                : upper;
    }

    /// Returns whether a `NO_PROXY` entry matches an address. Ignores the entry's port, and lets a
    /// name match its subdomains.
    private static boolean matches(String exception, HostAddress address) {
        var subnet = Subnet.parse(exception.replaceAll("[\\[\\]]", ""));
        if (subnet.isPresent()) {
            return address.ip().filter(subnet.get()::contains).isPresent();
        }
        return exception.equals("*")
                || HostAddress.tryParse(exception.replaceFirst("^\\.", ""))
                        .filter(domain -> ("." + address.host()).endsWith("." + domain.host()))
                        .isPresent();
    }
}
