package dev.pileus.model.join.run;

import dev.pileus.model.backup.restore.BackupChoice;
import dev.pileus.model.backup.restore.RestoreMapping;
import dev.pileus.model.backup.restore.RestoreRequest;
import dev.pileus.model.backup.restore.RestoreSelection;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.DataReturn;
import dev.pileus.model.join.server.ServerSurvey;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;

/// Restores from a backup what no disk holds. The restore is planned only now, since it needs the
/// new member, and the names that the removal has freed.
public record ArchiveReturn(JoinRun run, DataItem item, DataReturn.Archive archive)
        implements Task {

    /// Reads the whole archive; blocks.
    ///
    /// @throws FailedException if it is missing or damaged
    public void verify(StepContext context) {
        var backup = BackupChoice.find(archive.backup(), run.sources());
        var saved =
                backup.items().stream()
                        .filter(listed -> listed.sha256().equals(archive.sha256()))
                        .findFirst()
                        .orElseThrow(() -> new FailedException(Phrase.of("joining.run.changed")));
        var fault = BackupVerifier.verify(backup, saved, _ -> context.share().accept(0));
        if (fault.isPresent()) {
            throw new FailedException(fault.get());
        }
    }

    @Override
    public void run(StepContext context) {
        var sources = run.sources();
        var selection =
                item.type() == DataItem.Type.INSTANCE
                        ? RestoreSelection.instance(item.project(), item.name())
                        : RestoreSelection.volume(
                                item.project(), archive.pool(), item.name(), archive.member());
        var mapping =
                new RestoreMapping(
                        changed(archive.pool(), item.pool()),
                        Map.of(),
                        changed(archive.member(), run.name()));
        var plan =
                new RestoreRequest(archive.backup(), selection, mapping, "", false, false)
                        .read(sources, ServerSurvey.freshImage(context.server(), sources.clock()));
        if (!plan.existsAlready()) {
            // The user has agreed to this restore with the replacement.
            PlanRunner.of(sources.connection()).runOrThrow(plan, Consent.to(plan).onProduction());
            plan.differences().forEach(remark -> context.readBack().note(remark.sentences()));
        }
        new EmptyVolumes(run.intent().emptyVolumes(true)).holdAutostart(context, item);
        var stored =
                item.type() == DataItem.Type.INSTANCE
                        ? StoredObjects.instance(item.key())
                        : StoredObjects.volume(
                                new Entity.Volume(
                                        item.pool(), item.project(), item.name(), run.name()));
        context.readBack().expect(List.of(stored.exists()));
    }

    private static Map<String, String> changed(String then, String now) {
        return then.isEmpty() || then.equals(now) ? Map.of() : Map.of(then, now);
    }
}
