package dev.pileus.model.resources.edits;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// Reads and writes the keys that a network or pool has on single members. All methods block.
public final class MemberKeys {
    private MemberKeys() {}

    /// Returns the configuration as one member has it, the cluster-wide keys included.
    public static SharedConfig read(ServerApi server, Subject subject, String member) {
        return SharedConfig.of(get(server, subject, member).value());
    }

    /// Writes the changes of one member, unless one of their keys has changed meanwhile.
    static void write(ServerApi server, Subject subject, String member, List<FieldChange> changes) {
        var present = get(server, subject, member);
        var fields = SharedConfig.of(present.value());
        var own =
                changes.stream()
                        .filter(one -> one.field().member().equals(member))
                        .map(one ->
                                new FieldChange(
                                        SharedConfig.Field.ofKey(one.field().key()),
                                        one.before(),
                                        one.after()))
                        .toList();
        if (own.stream().anyMatch(one -> one.conflictsWith(fields))) {
            throw new StepPlan.FailedException(Phrase.of("config.shared.conflict", member));
        }
        server.collections()
                .at(member)
                .update(
                        path(subject),
                        subject.project(),
                        fields.with(own).asConfigUpdate(),
                        present.etag());
    }

    private static Versioned<ConfigUpdate> get(ServerApi server, Subject subject, String member) {
        return server.collections()
                .at(member)
                .get(path(subject), subject.project(), ConfigUpdate.class);
    }

    private static List<String> path(Subject subject) {
        return List.of(
                ResourceKinds.of(subject).orElseThrow().descriptor().collection(), subject.name());
    }
}
