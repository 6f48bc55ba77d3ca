package dev.pileus.model.settings;

import dev.pileus.api.Server;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.state.ClusterKeys;
import dev.pileus.model.resources.stored.Stored;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Writes keys of one scope in one request, unless one of them has changed meanwhile.
///
/// @param member empty for the cluster-wide keys
record SettingsWrite(String member, List<SettingChange> changes) implements Task, Expecting {

    private static final int ATTEMPTS = 3;
    private static final int PRECONDITION_FAILED = 412;

    SettingsWrite {
        changes = List.copyOf(changes);
    }

    /// Writes the keys, and rereads and retries after a 412, since a concurrent change of another
    /// key is no conflict.
    @Override
    public void run(StepContext context) {
        Retry.immediately(ATTEMPTS)
                .run(
                        () -> write(context.server()),
                        ClientException.class,
                        SettingsWrite::isOutdated);
    }

    private void write(ServerApi server) {
        var present = server.server().get(member);
        var config = ClusterKeys.complete(server, present.value()).server().config();
        var wanted = unmasked(config);
        for (var change : changes) {
            if (change.conflictsWith(config)) {
                throw new StepPlan.FailedException(
                        SettingObstacles.conflict(change, config).sentences());
            }
            wanted.put(change.key(), SettingSpelling.toSend(change));
        }
        if (changes.stream().allMatch(change -> change.isMadeIn(config))) {
            return;
        }
        try {
            server.server().patch(member, wanted, present.etag());
        } catch (ClientException refusal) {
            throw withoutSecrets(refusal, wanted);
        }
    }

    /// Returns the current keys, except masked secrets, to resend with the change: when Incus up to
    /// 6.0.5 refuses a request, it unsets every key that the request lacks, including the member's
    /// addresses.
    private static Map<String, String> unmasked(Map<String, String> config) {
        var kept = new HashMap<>(config);
        kept.entrySet().removeIf(entry -> SecretValues.isMasked(entry.getKey(), entry.getValue()));
        return kept;
    }

    /// Masks any secret value quoted in the server's error, so that neither the window nor the log
    /// shows it.
    private static RuntimeException withoutSecrets(
            ClientException refusal, Map<String, String> sent) {
        var reason = refusal.reason();
        for (var entry : sent.entrySet()) {
            if (SecretValues.isSecret(entry.getKey(), entry.getValue())) {
                reason = reason.replace(entry.getValue(), "***");
            }
        }
        return reason.equals(refusal.reason())
                ? refusal
                : new StepPlan.FailedException(Phrase.verbatim(reason));
    }

    private static boolean isOutdated(ClientException refusal) {
        return refusal.failure() instanceof Failure.Refused refused
                && refused.status() == PRECONDITION_FAILED;
    }

    @Override
    public List<Postcondition> postconditions() {
        var sent = new HashMap<String, String>();
        changes.forEach(change -> sent.put(change.key(), change.after()));
        var name =
                member.isEmpty()
                        ? Phrase.of("stored.server")
                        : Phrase.of("stored.serverOf", member);
        var saved =
                new Stored(
                                name,
                                now ->
                                        Optional.of(
                                                SettingSpelling.asSent(
                                                        now.server(), read(now), sent)))
                        .has(sent);
        var cutOff = ResultFinding.unchecked(saved.expected(), Phrase.of("stored.cutOff"));
        // A server answers a client that it no longer trusts without any keys.
        var trusted =
                new Stored.Check(
                        saved.expected(), now -> read(now).isTrusted() ? saved.check(now) : cutOff);
        return List.of(
                changes.stream().map(SettingChange::key).anyMatch(KeyCautions::canLockOut)
                        ? Stored.ifUnread(trusted, _ -> Optional.of(cutOff.soFar()))
                        : trusted);
    }

    private Server read(Reading now) {
        return now.shared(server -> ClusterKeys.read(server, member).server(), member);
    }
}
