package dev.pileus.model.settings.access;

import dev.pileus.api.Flags;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.settings.ServerKeys;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Removes a client from the trust store.
///
/// @param own whether this console is connected with that certificate
public record ClientRevocation(
        String fingerprint,
        String name,
        boolean own,
        List<Remark> cautions,
        List<Remark> obstacles,
        StockCommands commands)
        implements StepPlan {

    public ClientRevocation {
        cautions = List.copyOf(cautions);
        obstacles = List.copyOf(obstacles);
    }

    public static ClientRevocation of(
            ClusterImage image, String fingerprint, StockCommands commands) {
        var client = TrustedClient.find(image, fingerprint);
        boolean own = client.filter(TrustedClient::own).isPresent();
        var cautions = new ArrayList<Remark>();
        if (own) {
            cautions.add(AccessTexts.remark(Tone.DANGER, "ownRevoked"));
        }
        cautions.addAll(bypasses(image, true));
        return new ClientRevocation(
                fingerprint,
                client.map(TrustedClient::name).orElse(TrustedClient.shorten(fingerprint)),
                own,
                cautions,
                TrustedClient.obstacles(image, fingerprint),
                commands);
    }

    /// Returns a caution for each server setting by which a client could keep or regain the access
    /// that it loses: `core.trust_ca_certificates` and `core.trust_password`.
    static List<Remark> bypasses(ClusterImage image, boolean losesAccess) {
        var bypasses = new ArrayList<Remark>();
        if (losesAccess && Flags.isOn(ServerKeys.valueIn(image, "core.trust_ca_certificates"))) {
            bypasses.add(AccessTexts.remark(Tone.CAUTION, "authority"));
        }
        if (losesAccess && !ServerKeys.valueIn(image, "core.trust_password").isEmpty()) {
            bypasses.add(AccessTexts.remark(Tone.CAUTION, "password"));
        }
        return bypasses;
    }

    @Override
    public String key() {
        return "access.revoke.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(name, TrustedClient.shorten(fingerprint));
    }

    @Override
    public List<Step> steps() {
        return List.of(
                new Step(
                        name,
                        text("action"),
                        Phrase.verbatim(""),
                        commands.of("config trust remove", fingerprint, ""),
                        new Delete(fingerprint, own)));
    }

    /// The amber cautions name the ways in which the client can keep its access.
    @Override
    public List<Effect> effects(ClusterImage image) {
        boolean certain = cautions.stream().noneMatch(remark -> remark.tone() == Tone.CAUTION);
        return List.of(Effect.cutOff(name).certainIf(certain));
    }

    @Override
    public boolean isDestructive() {
        return true;
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return own ? Optional.of(Phrase.of("access.own.revoke")) : Optional.empty();
    }

    private record Delete(String fingerprint, boolean own) implements Task, Expecting {

        @Override
        public void run(StepContext context) {
            context.server().certificates().delete(fingerprint);
        }

        @Override
        public List<Postcondition> postconditions() {
            var gone = StoredTrust.entry(fingerprint).isGone();
            return List.of(own ? StoredTrust.orRefused(gone) : gone);
        }
    }
}
