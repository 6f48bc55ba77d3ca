package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.api.Network;
import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.options.Options;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sets a network up on this member's host when it is created, and removes it when it is deleted
/// (decision 0016).
final class NetworkSetup {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkSetup.class);
    private static final Pattern LOOPBACK =
            Pattern.compile("(127\\.[\\d.]+|\\[[0:]+1]|localhost):\\d+");

    private final Database database;
    private final ThisMember self;
    private final HostInterfaces host;
    private final List<NetworkDriver> drivers;

    NetworkSetup(
            Database database, ThisMember self, HostInterfaces host, List<NetworkDriver> drivers) {
        this.database = database;
        this.self = self;
        this.host = host;
        this.drivers = List.copyOf(drivers);
    }

    List<NetworkDriver> drivers() {
        return drivers;
    }

    /// Returns the driver of a network type.
    ///
    /// @throws ApiException 400 if there is none
    NetworkDriver driver(String type) {
        return drivers.stream()
                .filter(driver -> driver.type().equals(type))
                .findFirst()
                .orElseThrow(() ->
                        new ApiException(
                                400, "Network type \"%s\" is not available".formatted(type)));
    }

    /// Returns whether this member's cluster address is on loopback, so that all members share its
    /// host.
    boolean sharesHost() {
        return self.isClustered()
                && database.read(reader -> MembersReader.address(reader, self.id()))
                        .filter(LOOPBACK.asMatchPredicate())
                        .isPresent();
    }

    /// Returns whether networks are brought up on the host as soon as they are created, rather than
    /// when an instance first needs them.
    boolean isImmediate() {
        return host.isConfigurable() && !sharesHost();
    }

    /// Rejects invalid member-specific keys, and a network that cannot be set up on this host.
    /// Exempts the global and the ignored keys, which may come from an earlier release.
    ///
    /// @throws ApiException 400
    void check(String type, LocalNetwork network) {
        var driver = driver(type);
        var exempt =
                Options.only(
                        network.config(),
                        key ->
                                !NetworkKeys.isMemberSpecific(key)
                                        || driver.ignores(key, network.setting(key)));
        NetworkKeys.check(driver, network, exempt);
        driver.checkHost(network);
    }

    /// Checks a new network against the host and brings it up, unless that is deferred until an
    /// instance needs it. Tears a partial setup down again if it fails.
    void create(String type, LocalNetwork network) {
        var driver = driver(type);
        driver.checkHost(network);
        if (!isImmediate()) {
            return;
        }
        driver.obstacle()
                .ifPresent(obstacle -> {
                    throw new ApiException(
                            500, "Network \"%s\": %s".formatted(network.name(), obstacle));
                });
        try {
            driver.bringUp(network);
        } catch (ApiException e) {
            driver.tearDown(network.name());
            throw e;
        }
    }

    /// Applies this member's forwards, or those of all members if they share its host.
    ///
    /// @return false if this member has not set the network up
    synchronized boolean forward(Network network) {
        var driver = driver(network.type());
        if (!driver.isActive(network.name())) {
            return false;
        }
        var servesAll = sharesHost();
        var rules = new ArrayList<ForwardRule>();
        for (var forward : database.read(reader -> ForwardsRepository.of(reader, network.name()))) {
            try {
                if (servesAll || forward.location().equals(self.name())) {
                    rules.addAll(ForwardRules.of(forward, network.config()));
                }
            } catch (ApiException e) {
                // Skips a forward that is invalid because the network's subnet changed while it was
                // being created.
                LOG.warn("The forward for {} has no effect: {}", forward.listenAddress(), e.text());
            }
        }
        driver.forward(LocalNetwork.of(network), rules);
        return true;
    }

    /// Runs a reconciliation under the lock that network deletion takes, since it could otherwise
    /// bring a deleted network up again.
    synchronized void exclusively(Runnable reconciliation) {
        reconciliation.run();
    }

    synchronized void delete(String type, String name) {
        driver(type).tearDown(name);
    }

    /// Removes all networks from the host, when this member leaves its cluster.
    synchronized void deleteAll() {
        drivers.forEach(driver -> driver.active().forEach(driver::tearDown));
    }
}
