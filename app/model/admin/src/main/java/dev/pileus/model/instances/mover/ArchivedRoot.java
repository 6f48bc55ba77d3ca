package dev.pileus.model.instances.mover;

import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.text.Phrase;

/// Exports a stopped instance, and imports it on the target under a temporary name. The archive
/// holds the original's definition, which is parked by then.
record ArchivedRoot(MoveMark mark, String pool, MemberUpload upload) implements Carrier {
    @Override
    public void copyRest(StepContext context) {
        var key = mark.instance();
        var export =
                new MoveExport(context, mark, ExportSource.instance(key.project(), key.name()));
        upload.send(
                context.server(),
                key.project(),
                mark.to(),
                receiver ->
                        export.send(archive ->
                                receiver.backups()
                                        .importInstance(
                                                key.project(),
                                                mark.copy().name(),
                                                pool,
                                                mark.to(),
                                                archive)));
        var work = new InstanceWork(context);
        var member = work.read(mark.copy()).location();
        if (!member.equals(mark.to())) {
            throw new FailedException(Phrase.of("move.files.unreachable", mark.to()));
        }
        new Replacement(work, mark).verifySnapshots();
    }

    @Override
    public void switchOver(StepContext context) {
        new Replacement(new InstanceWork(context.uncancellable()), mark).swap();
    }
}
