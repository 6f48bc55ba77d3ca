package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.definitions.Definition;
import dev.pileus.domain.definitions.Definition.DefinitionPart;
import dev.pileus.domain.definitions.Definition.NewDefinition;
import dev.pileus.domain.definitions.Definition.Scope;
import dev.pileus.domain.definitions.DefinitionKind;
import dev.pileus.domain.definitions.DefinitionKind.DefinitionTables;
import dev.pileus.domain.definitions.DefinitionMessages;
import dev.pileus.domain.networks.NetworksService.NetworkUse;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.projects.Projects;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/// Supplies the network-specific behavior with which `DefinitionsService` creates, changes and
/// deletes networks: validation, the choice of subnets, and the calls to the network driver.
final class NetworkKind implements DefinitionKind {
    static final String ENTITY = "network";
    static final String BRIDGE = "bridge";

    static final DefinitionTables TABLES = new DefinitionTables("networks", "network_id", "type");
    private static final Pattern INTERFACE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]*");
    private static final int SHORTEST = 2;
    private static final int LONGEST = 15;

    private final RandomGenerator random;
    private final List<NetworkUse> uses;
    private final NetworkSetup setup;
    private final DefinitionMessages words = new NetworkMessages();

    NetworkKind(RandomGenerator random, List<NetworkUse> uses, NetworkSetup setup) {
        this.setup = setup;
        this.random = random;
        this.uses = List.copyOf(uses);
    }

    @Override
    public String entity() {
        return ENTITY;
    }

    @Override
    public DefinitionTables tables() {
        return TABLES;
    }

    @Override
    public DefinitionMessages words() {
        return words;
    }

    @Override
    public boolean isMemberSpecific(String key) {
        return NetworkKeys.isMemberSpecific(key);
    }

    @Override
    public void check(NewDefinition wanted) {
        check(wanted, Map.of());
        var complaint =
                setup.driver(wanted.type())
                        .complaint(
                                new LocalNetwork(wanted.name(), Options.present(wanted.config())));
        if (complaint.isPresent()) {
            throw new ApiException(400, complaint.get());
        }
    }

    @Override
    public void check(NewDefinition wanted, Map<String, String> stored) {
        checkName(wanted.name());
        NetworkKeys.check(
                setup.driver(wanted.type()),
                new LocalNetwork(wanted.name(), wanted.config()),
                stored);
    }

    @Override
    public Batch requireRoom(Reader reader, Scope scope) {
        var project = Projects.known(reader, scope.projectName());
        new ProjectNetworks().checkOneMore(reader, project);
        return project.claimRoom();
    }

    /// Validates a network name, which is also used as the name of a host interface.
    private static void checkName(String name) {
        refuseIf(name.isEmpty(), "No name provided");
        refuseIf(
                name.length() < SHORTEST,
                "Network interface is too short (minimum " + SHORTEST + " characters)");
        refuseIf(
                name.length() > LONGEST,
                "Network interface is too long (maximum " + LONGEST + " characters)");
        refuseIf(
                !INTERFACE.matcher(name).matches(),
                "Network interface contains invalid characters");
    }

    private static void refuseIf(boolean wrong, String text) {
        if (wrong) {
            throw new ApiException(400, text);
        }
    }

    @Override
    public void checkChange(DefinitionPart part, Map<String, String> wanted) {}

    @Override
    public Map<String, String> complete(Reader reader, NewDefinition wanted) {
        var config = new TreeMap<>(wanted.config());
        setup.driver(wanted.type()).defaults(wanted.config()).forEach(config::putIfAbsent);
        return completeChange(reader, Map.of(), config);
    }

    /// Replaces `auto` in a network's address keys with subnets. A network that already has a
    /// subnet keeps it, so that repeating a setup does not take the addresses of running instances
    /// away.
    @Override
    public Map<String, String> completeChange(
            Reader reader, Map<String, String> present, Map<String, String> wanted) {
        FanKeys.requireFreeOverlay(reader, present, wanted);
        var config = new TreeMap<>(FanKeys.complete(setup, present, wanted));
        for (var family : BridgeAddresses.Family.values()) {
            var key = family.key("address");
            var nat = family.key("nat");
            if (!BridgeAddresses.AUTO.equals(config.get(key))) {
                continue;
            }
            var subnet = present.getOrDefault(key, "");
            if (family.isCidr(subnet)) {
                config.put(key, subnet);
                config.computeIfAbsent(nat, present::get);
            } else {
                config.put(key, BridgeAddresses.random(family, random, taken(reader, key)));
                config.putIfAbsent(nat, "true");
            }
        }
        return config;
    }

    private static Set<String> taken(Reader reader, String key) {
        return new TreeSet<>(
                reader.select("SELECT value FROM networks_config WHERE key = ?", key)
                        .list(row -> row.text("value")));
    }

    @Override
    public List<String> usedBy(Reader reader, Scope scope, Definition network) {
        return usedBy(reader, scope.projectName(), network.name());
    }

    List<String> usedBy(Reader reader, String project, String network) {
        var owner = Projects.known(reader, project);
        return uses.stream()
                .flatMap(use -> use.urls(reader, owner, network).stream())
                .sorted()
                .toList();
    }

    @Override
    public Map<String, String> create(Definition network, Map<String, String> config) {
        setup.create(network.type(), new LocalNetwork(network.name(), config));
        return ofMember(config);
    }

    private static Map<String, String> ofMember(Map<String, String> config) {
        return Options.only(config, NetworkKeys::isMemberSpecific);
    }

    @Override
    public void delete(Definition network, Map<String, String> config) {
        setup.delete(network.type(), network.name());
    }

    /// The error messages for networks.
    private static final class NetworkMessages implements DefinitionMessages {
        @Override
        public String title() {
            return "Network";
        }

        @Override
        public String brief() {
            return "Network";
        }

        @Override
        public ApiException alreadyDefined(String name, String member) {
            return new ApiException(
                    409,
                    "Network \"%s\" is already defined on member \"%s\"".formatted(name, member));
        }

        @Override
        public ApiException alreadyCreated(String name) {
            return new ApiException(409, "Network \"%s\" already exists".formatted(name));
        }

        @Override
        public ApiException typeDiffers(String wanted, String present) {
            return new ApiException(
                    400, "Requested network type doesn't match type in existing database record");
        }
    }
}
