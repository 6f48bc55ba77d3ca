package dev.pileus.desktop.instances;

import dev.pileus.desktop.backup.BackupChooser;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.files.FileTransfer;
import dev.pileus.model.text.Phrase;

/// Connects a [FilesPane] to an instance, for its page and for the separate window.
final class InstanceFilePanes {
    private InstanceFilePanes() {}

    static FilesPane open(ClusterContext context, InstanceKey instance, Lifetime shown) {
        var files =
                new FilesPane(
                        context.server().instances().files(instance.project(), instance.name()),
                        () -> FileTransfer.disks(context.image(), instance),
                        context.tasks(),
                        context.shell().messages().get(),
                        shown,
                        context.lifetime(),
                        context::report,
                        new FileQuestion.Guards(
                                context.plans()::refuseIfUnauthorized,
                                context.plans()::productionQuestion));
        new BackupChooser(context, files.browser(), instance, shown).install();
        var reported = context.lifetime().child();
        context.shell()
                .unfinished()
                .add(
                        Phrase.of("instances.files.unfinished", instance.title()),
                        files::isBusy,
                        reported);
        shown.atEnd(() -> {
            // A transfer outlives its pane.
            if (!files.isBusy()) {
                reported.close();
            }
        });
        return files;
    }
}
