package dev.pileus.domain.networks;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.api.ConfigUpdate;
import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.definitions.Definition;
import dev.pileus.domain.definitions.Definition.DefinitionPart;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Rejects a change of a network, before it is stored, that a member could not carry out or that
/// would break a forward.
final class NetworkChanges {

    private final Database database;
    private final ThisMember self;
    private final Peers peers;
    private final NetworkSetup setup;

    NetworkChanges(Database database, ThisMember self, Peers peers, NetworkSetup setup) {

        this.database = database;
        this.self = self;
        this.peers = peers;
        this.setup = setup;
    }

    /// Checks a change of a network's cluster-wide configuration keys; on a standalone server, of
    /// all its keys.
    void check(Definition network, UnaryOperator<ConfigUpdate> edit) {
        var part = network.on(self.id()).filter(_ -> !self.isClustered());
        var stored = part.map(network::config).orElse(network.config());
        var config = edited(network, stored, edit);
        checkKeys(network, stored, config);
        part.ifPresent(own -> checkOn(network, own, edit));
        checkUnderlay(network, edit);
        var forwards = database.read(reader -> ForwardsRepository.of(reader, network.name()));
        if (forwards.isEmpty()) {
            return;
        }

        // Checks the forwards against the current subnet if `ipv4.address` or `ipv6.address` is
        // changed to `auto`, which keeps that subnet.
        config.replaceAll((key, value) ->
                value.equals(BridgeAddresses.AUTO)
                        ? network.config().getOrDefault(key, value)
                        : value);
        forwards.forEach(forward -> ForwardChecks.requireKept(forward, config));
    }

    /// Rejects invalid keys, and a change that takes a working network out of service. A network
    /// that is already unusable can be repaired one key at a time.
    private void checkKeys(
            Definition network, Map<String, String> stored, Map<String, String> config) {
        var driver = setup.driver(network.type());
        var wanted = new LocalNetwork(network.name(), config);
        NetworkKeys.check(driver, wanted, stored);
        var complaint = driver.complaint(wanted);
        if (complaint.isPresent()
                && driver.complaint(new LocalNetwork(network.name(), stored)).isEmpty()) {
            throw new ApiException(400, complaint.get());
        }
    }

    /// Asks a member whether its host can provide the network with the changed member-specific
    /// keys.
    void checkOn(Definition network, DefinitionPart part, UnaryOperator<ConfigUpdate> edit) {
        var config = edited(network, network.config(part), edit);
        var own = Options.only(config, NetworkKeys::isMemberSpecific);
        if (part.stage() != DefinitionStage.CREATED || own.equals(part.config())) {
            return;
        }
        var question = new CheckHost(network.type(), new LocalNetwork(network.name(), config));
        NetworkKeys.check(setup.driver(network.type()), question.network(), network.config(part));
        if (part.location().id() == self.id()) {
            check(question);
        } else {
            peers.ask(part.location(), question);
        }
    }

    /// Asks every member whether it has an address in the new underlay of a fan.
    private void checkUnderlay(Definition network, UnaryOperator<ConfigUpdate> edit) {
        var wanted = edited(network, network.config(), edit);
        if (!Fan.isFan(wanted) || network.stage() != DefinitionStage.CREATED) {
            return;
        }

        var config = FanKeys.complete(setup, network.config(), wanted);
        if (Objects.equals(config.get(Fan.UNDERLAY), network.config().get(Fan.UNDERLAY))) {
            return;
        }
        var question = new CheckHost(network.type(), new LocalNetwork(network.name(), config));
        for (var part : network.parts()) {
            var member = part.location();
            try {
                var _ = member.id() == self.id() ? check(question) : peers.ask(member, question);
            } catch (ApiException e) {
                throw self.isClustered()
                        ? new ApiException(
                                e.status(), "Member \"%s\": %s".formatted(member.name(), e.text()))
                        : e;
            }
        }
    }

    private static Map<String, String> edited(
            Definition network, Map<String, String> config, UnaryOperator<ConfigUpdate> edit) {
        return new TreeMap<>(
                Options.present(
                        edit.apply(new ConfigUpdate(network.description(), config)).config()));
    }

    private Done check(CheckHost question) {
        setup.check(question.type(), question.network());
        return new Done();
    }

    void answer(MessageHandlers handlers) {
        handlers.on(CheckHost.class, (question, stream) -> check(question));
    }

    /// Asks a member to run [NetworkDriver#checkHost].
    @JsonTypeName("NetworkChanges.CheckHost")
    record CheckHost(String type, LocalNetwork network) implements Message.Command {}
}
