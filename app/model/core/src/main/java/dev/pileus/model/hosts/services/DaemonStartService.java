package dev.pileus.model.hosts.services;

import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.cluster.state.MemberConfigs;
import dev.pileus.model.cluster.state.MemberKey;
import dev.pileus.model.hosts.services.ServiceAnswer.State;
import dev.pileus.model.text.Phrase;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Whether the daemon of an evacuated member starts again after a reboot, judged by its
/// [MemberKey]s. It has no answer if nothing speaks against that.
record DaemonStartService() implements HostService {
    /// Matches an IPv4 address, or an IPv6 address in brackets.
    private static final Pattern ADDRESS =
            Pattern.compile("(?<=\\[)[0-9A-Fa-f:]+(?=])|(?<![\\w.])\\d+(?:\\.\\d+){3}");

    @Override
    public String id() {
        return "daemonStart";
    }

    @Override
    public boolean needsAsking(ClusterImage image, String member) {
        return false;
    }

    @Override
    public ServiceAnswer ask(ClusterImage image, String member, HostInquiry hosts) {
        return without(image, List.of(member))
                .orElse(ServiceAnswer.of(State.YES, "services.start.fine", member));
    }

    @Override
    public Optional<ServiceAnswer> without(ClusterImage image, Collection<String> away) {
        var found =
                away.stream()
                        .filter(name ->
                                image.member(name).filter(one -> !one.isSilent()).isPresent())
                        .flatMap(name -> new Review(image, name).findings().stream())
                        .sorted(Comparator.comparing(ServiceAnswer::state).reversed())
                        .toList();
        var grounds = new Phrase.Joined(" ", found.stream().map(ServiceAnswer::ground).toList());
        return found.stream()
                .findFirst()
                .map(worst -> new ServiceAnswer(worst.state(), grounds, List.of(), worst.at()));
    }

    /// An address on a managed bridge.
    ///
    /// @param own whether it is the bridge's own address, and not just one of its subnet
    private record OnBridge(String network, boolean own) {}

    private static final class Review {
        private final ClusterImage image;
        private final String member;
        private final Capabilities capabilities;
        private final boolean networksStop;
        private final List<ServiceAnswer> findings = new ArrayList<>();

        Review(ClusterImage image, String member) {
            this.image = image;
            this.member = member;
            capabilities = image.capabilities();
            networksStop = capabilities.networks().stopsNetworksInMaintenance();
        }

        List<ServiceAnswer> findings() {
            var settings = MemberConfigs.of(image, member);
            if (settings.isPresent()) {
                for (var kind : MemberKey.values()) {
                    kind.in(settings.get())
                            .forEach(one ->
                                    check(kind, one.getKey(), one.getValue(), settings.get()));
                }
            } else if (mayMatter()) {
                findings.add(ServiceAnswer.of(State.UNKNOWN, "services.start.unread", member));
            }
            if (networksStop
                    && image.server().environment().serverName().equals(member)
                    && image.link() instanceof Link.Connected(var endpoint, _)) {
                find(endpoint)
                        .filter(OnBridge::own)
                        .ifPresent(on -> add(State.INTERRUPTS, "console", endpoint, on.network()));
            }
            return findings;
        }

        /// Returns whether any value of a member's key could be an obstacle in this cluster.
        private boolean mayMatter() {
            return !capabilities.cluster().startsDespiteMemberKeys()
                    && (subnets().findAny().isPresent()
                            || image.definitions().poolNames().stream()
                                    .anyMatch(pool -> state(pool) != Availability.State.AVAILABLE));
        }

        private void check(MemberKey kind, String key, String value, Map<String, String> all) {
            if (capabilities.cluster().startsDespiteMemberKeys()) {
                return;
            }
            var setting = key + "=" + value;
            var bridge = find(value);
            var stopped = bridge.filter(_ -> networksStop);
            switch (kind) {
                case EARLY_LISTENER -> bridge.ifPresent(on -> fatal("early", setting, on));
                case BGP_LISTENER ->
                        stopped.filter(_ -> all.containsKey("core.bgp_routerid"))
                                .filter(_ -> image.server().config().containsKey("core.bgp_asn"))
                                .ifPresent(on -> fatal("early", setting, on));
                case LISTENER -> stopped.ifPresent(on -> fatal("listener", setting, on));
                case CLIENT_LISTENER ->
                        stopped.ifPresent(
                                on -> add(State.INTERRUPTS, "clients", setting, on.network()));
                case OPTIONAL_ADDRESS ->
                        stopped.ifPresent(on -> add(State.YES, "optional", setting, on.network()));
                case VOLUME -> volume(setting, value.replaceFirst("/.*", ""));
                case PLAIN, POOL, NETWORK -> {
                    // The daemon starts whatever their value is.
                }
            }
        }

        /// Another address of the subnet may belong to a host interface that stays up.
        private void fatal(String text, String setting, OnBridge on) {
            add(
                    on.own() ? State.NO : State.UNKNOWN,
                    on.own() ? text : "subnet",
                    setting,
                    on.network());
        }

        private void volume(String setting, String pool) {
            switch (state(pool)) {
                case UNAVAILABLE, MISSING -> add(State.NO, "pool", setting, pool);
                case UNKNOWN -> add(State.UNKNOWN, "pool.unknown", setting, pool);
                // Pools are mounted before the networks and the instances start.
                case AVAILABLE ->
                        image.definitions().pool(pool).stream()
                                .flatMap(one -> one.config().values().stream())
                                .flatMap(value -> find(value).stream())
                                .findFirst()
                                .ifPresent(
                                        on -> add(State.NO, "pool.behind", setting, on.network()));
            }
        }

        private Availability.State state(String pool) {
            return new Availability.Lookup(image).ofPool(member, pool);
        }

        private void add(State state, String text, String setting, String cause) {
            findings.add(ServiceAnswer.of(state, "services.start." + text, member, setting, cause));
        }

        /// Finds the managed bridge whose subnet holds an address that a value names.
        private Optional<OnBridge> find(String value) {
            return Stream.concat(
                            Stream.of(value),
                            ADDRESS.matcher(value).results().map(one -> one.group()))
                    .flatMap(text -> IpLiterals.parse(text).stream())
                    .flatMap(this::bridgesWith)
                    .max(Comparator.comparing(OnBridge::own));
        }

        private Stream<OnBridge> bridgesWith(InetAddress address) {
            return subnets()
                    .filter(one -> one.getValue().contains(address))
                    .map(one ->
                            new OnBridge(one.getKey(), one.getValue().address().equals(address)));
        }

        private Stream<Map.Entry<String, Subnet>> subnets() {
            return image.definitions().networks().stream()
                    .filter(network -> network.type().equals("bridge"))
                    .flatMap(network ->
                            Stream.of("ipv4.address", "ipv6.address")
                                    .map(key -> network.config().getOrDefault(key, ""))
                                    .flatMap(cidr -> Subnet.parsePadded(cidr).stream())
                                    .map(subnet -> Map.entry(network.name(), subnet)));
        }
    }
}
