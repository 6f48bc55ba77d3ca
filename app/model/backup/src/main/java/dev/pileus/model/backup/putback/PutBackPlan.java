package dev.pileus.model.backup.putback;

import dev.pileus.api.Instance;
import dev.pileus.client.sftp.FileAttributes;
import dev.pileus.model.backup.files.ArchivedFile;
import dev.pileus.model.backup.putback.FileComparison.Action;
import dev.pileus.model.backup.putback.FileComparison.Change;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Shows what putting files back creates, overwrites and leaves out. Its only step is a
/// [PutBackTask].
///
/// @param target empty if the instance is gone
record PutBackPlan(
        PutBackRequest request, PutBackTask task, Optional<DataIdentity> target, boolean running)
        implements StepPlan {
    private static final int ROWS = 500;
    private static final int NAMED = 5;

    static PutBackPlan of(PutBackRequest request, PutBackTask task, ClusterImage image) {
        var instance = image.instance(request.instance());
        return new PutBackPlan(
                request,
                task,
                instance.map(DataIdentity::of),
                instance.filter(Instance::isUp).isPresent());
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return listed().filter(change -> change.action().writes())
                .map(PutBackPlan::effect)
                .toList();
    }

    private static Effect effect(Change change) {
        var file = Affected.Type.FILE.named(change.file().path());
        return change.action() == Action.OVERWRITE
                ? Effect.overwritten(file)
                : Effect.of(Effect.Kind.DATA_CHANGED, file, "putback.effect.written");
    }

    @Override
    public String key() {
        return "putback.plan.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(
                request.instance().title(),
                Phrase.firstOf(request.paths(), 3, ", "),
                new Phrase.FullMoment(task.archive().backup().startedAt()),
                count(Action.CREATE),
                count(Action.OVERWRITE));
    }

    @Override
    public List<Step> steps() {
        var none = Phrase.verbatim("");
        return List.of(new Step(request.instance().title(), text("run"), none, "", task));
    }

    @Override
    public String effectHead() {
        return "putback.plan.compared";
    }

    @Override
    public List<PlanSheet.Row> rows(Messages messages) {
        return listed().sorted(Comparator.comparing(Change::action))
                .limit(ROWS)
                .map(change -> row(change, messages))
                .toList();
    }

    private Stream<Change> listed() {
        return task.changes().stream().filter(change -> change.action() != Action.KEEP);
    }

    private static PlanSheet.Row row(Change change, Messages messages) {
        var saved = describe(FileComparison.attributes(change.file()));
        var compared =
                change.now()
                        .map(now -> Phrase.of("putback.plan.from", describe(now), saved))
                        .orElse(change.action().writes() ? saved : Phrase.verbatim(""));
        return new PlanSheet.Row(
                change.file().path(),
                change.file().path(),
                messages.text(change.action().words()),
                "",
                messages.text(compared),
                "",
                change.action() == Action.CREATE ? Tone.OK : Tone.CAUTION);
    }

    private static Phrase describe(FileAttributes file) {
        var access = "%d:%d %04o".formatted(file.uid(), file.gid(), file.permissions());
        return switch (file.type()) {
            case FileAttributes.FILE ->
                    Phrase.of(
                            "putback.plan.file",
                            new Phrase.Bytes(file.size()),
                            new Phrase.FullMoment(file.modified()),
                            access);
            case FileAttributes.FOLDER -> Phrase.of("putback.plan.folder", access);
            case FileAttributes.LINK -> Phrase.of("instances.files.type.symlink");
            default -> Phrase.of("instances.files.type.other");
        };
    }

    @Override
    public List<Remark> obstacles() {
        if (target.isEmpty()) {
            return List.of(Remark.danger("putback.plan.gone", request.instance().title()));
        }
        return listed().anyMatch(change -> change.action().writes())
                ? List.of()
                : List.of(Remark.danger("putback.plan.nothing"));
    }

    @Override
    public List<Remark> cautions() {
        var archive = task.archive();
        var all = new ArrayList<>(task.failedTests());
        if (target.filter(InstanceCopy.of(archive.backup(), archive.item())::isOf).isEmpty()) {
            all.add(Remark.caution("putback.plan.namesake", request.archive()));
        }
        if (running) {
            all.add(Remark.caution("putback.plan.running", request.instance().title()));
        }
        all.addAll(archive.cautions());
        leftOut().ifPresent(names -> all.add(Remark.caution("putback.plan.leftOut", names)));
        names(Change::isNarrowed)
                .ifPresent(names -> all.add(Remark.caution("putback.plan.acl", names)));
        names(change -> change.action().writes() && !change.file().attributes().isEmpty())
                .ifPresent(names -> all.add(Remark.caution("putback.plan.attributes", names)));
        names(one -> one.action().writes() && isForeignLink(one.file()))
                .ifPresent(names -> all.add(Remark.caution("putback.plan.links", names)));
        long unlisted = listed().count() - ROWS;
        if (unlisted > 0) {
            all.add(Remark.caution("putback.plan.unlisted", unlisted));
        }
        all.add(Remark.neutral("putback.plan.limits"));
        return all;
    }

    private static boolean isForeignLink(ArchivedFile file) {
        return file.type() == ArchivedFile.Type.LINK && (file.uid() != 0 || file.gid() != 0);
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return task.failedTests().isEmpty()
                ? Optional.empty()
                : Optional.of(Phrase.of("proof.accept"));
    }

    @Override
    public Remark result() {
        return leftOut()
                .map(names ->
                        new Remark(
                                Tone.CAUTION,
                                text("partly"),
                                Phrase.of("putback.plan.leftOut", names)))
                .orElseGet(StepPlan.super::result);
    }

    @Override
    public Optional<Remark> leftBehind(Set<Step> done) {
        return Optional.of(
                Remark.neutral(task.hasBegun() ? "putback.plan.begun" : "putback.plan.unchanged"));
    }

    @Override
    public List<String> identities() {
        return List.of(request.archive() + " " + task.archive().item().sha256());
    }

    private int count(Action action) {
        return (int) listed().filter(change -> change.action() == action).count();
    }

    private Optional<Phrase> leftOut() {
        return names(change -> change.action().isLeftOut());
    }

    private Optional<Phrase> names(Predicate<Change> wanted) {
        return Optional.of(listed().filter(wanted).map(one -> one.file().path()).toList())
                .filter(paths -> !paths.isEmpty())
                .map(paths -> Phrase.firstOf(paths, NAMED, ", "));
    }
}
