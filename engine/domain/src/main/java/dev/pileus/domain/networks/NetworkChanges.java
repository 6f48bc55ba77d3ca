package dev.pileus.domain.networks;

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
import java.util.TreeMap;

/// Rejects a change of a network, before it is stored, that a member could not carry out.
final class NetworkChanges {

    private final ThisMember self;
    private final Peers peers;
    private final NetworkSetup setup;

    NetworkChanges(ThisMember self, Peers peers, NetworkSetup setup) {

        this.self = self;
        this.peers = peers;
        this.setup = setup;
    }

    /// Asks a member whether its host can carry changed member-specific keys.
    ///
    /// @param wanted all keys that the member is to have
    void checkOn(Definition network, DefinitionPart part, Map<String, String> wanted) {
        var config = Options.present(wanted);
        var own = new TreeMap<>(config);
        own.keySet().removeIf(key -> !NetworkKeys.isMemberSpecific(key));
        if (part.stage() != DefinitionStage.CREATED || own.equals(part.config())) {
            return;
        }
        var question = new CheckHost(network.type(), new LocalNetwork(network.name(), config));
        if (part.location().id() == self.id()) {
            check(question);
        } else {
            peers.ask(part.location(), question);
        }
    }

    private Done check(CheckHost question) {
        setup.check(question.type(), question.network());
        return new Done();
    }

    void answer(MessageHandlers handlers) {
        handlers.on(CheckHost.class, (question, stream) -> check(question));
    }

    /// Asks a member to run [NetworkDriver#checkHost].
    record CheckHost(String type, LocalNetwork network) implements Message<Done> {
        @Override
        public Class<Done> answer() {
            return Done.class;
        }
    }
}
