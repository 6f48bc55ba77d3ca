package dev.pileus.model.forecast.start;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ties.DeviceTie;
import dev.pileus.model.cluster.ties.NetworkTie;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.stream.Stream;

/// Finds the proxies and routes through which an instance's host passes traffic to it. They move
/// with the instance, but their clients still turn to the source.
record HostTrafficCheck(ClusterImage image) implements StartCheck {
    @Override
    public boolean concerns(Arrival arrival) {
        return causes(arrival.instance()).findAny().isPresent();
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        return arrival.isHome() ? Stream.empty() : causes(arrival.instance()).map(Cause::inService);
    }

    private Stream<Cause> causes(Instance instance) {
        var source = instance.location();
        return Attachment.of(image, instance)
                .flatMap(one ->
                        switch (DeviceTie.of(one.type()).orElse(DeviceTie.TRAVELS)) {
                            case LISTENER -> Stream.of(proxy(one.device(), source));
                            case BRIDGE_PORT, HOST_ROUTED ->
                                    routes(one)
                                            .map(subnet ->
                                                    Cause.possible(
                                                            Hazard.ROUTE_LEAVES, subnet, source));
                            default -> Stream.empty();
                        });
    }

    private static Cause proxy(Arrival.Device device, String source) {
        return device.listensOnHost()
                ? Cause.certain(Hazard.PROXY_LEAVES, device.get("listen"), source)
                : Cause.possible(Hazard.PROXY_CONNECTS, device.get("connect"), source);
    }

    /// Omits what the target announces: by BGP, or by answering for an address on the parent.
    private static Stream<String> routes(Attachment nic) {
        boolean bgp =
                nic.network()
                        .filter(one -> NetworkTie.ANNOUNCES_ROUTES.isSetIn(one.config()))
                        .isPresent();
        return Stream.of(
                        nic.values("routes"),
                        nic.values("routes.external").filter(_ -> !bgp),
                        nic.addresses().stream().filter(_ -> nic.link().isEmpty()))
                .flatMap(each -> each);
    }
}
