package dev.pileus.model.backup.restore;

import dev.pileus.api.Image;
import dev.pileus.api.ImageAlias;
import dev.pileus.model.backup.restore.RestoreDraft.Phase;
import dev.pileus.model.backup.store.BackupAttachment;
import dev.pileus.model.backup.store.SavedSettings;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.resources.stored.Stored;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// Plans the images of a restore, with their aliases and properties.
///
/// @param planned the projects and profiles that the target will have
record ImageSteps(SettingsRestore settings, ClusterDefinitions planned, RestoreDraft draft) {
    private static final Duration TIMEOUT = Duration.ofHours(6);

    void add() {
        var present = settings.present().images();
        var named = new HashMap<List<String>, String>();
        present.forEach(one ->
                one.aliases()
                        .forEach(alias ->
                                named.put(
                                        List.of(one.project(), alias.name()), one.fingerprint())));
        var uploaded = new HashSet<List<String>>();
        var taken = new ArrayList<String>();
        for (var saved : settings.saved().images()) {
            var image = saved.in(planned.home(saved.project(), "features.images"));
            var aliases = new ArrayList<Image.Alias>();
            for (var alias : image.aliases()) {
                var owner =
                        named.putIfAbsent(
                                List.of(image.project(), alias.name()), image.fingerprint());
                if (owner == null) {
                    aliases.add(alias);
                } else if (!owner.equals(image.fingerprint())) {
                    taken.add(alias.name());
                }
            }
            var existing =
                    present.stream()
                            .filter(one ->
                                    one.project().equals(image.project())
                                            && one.fingerprint().equals(image.fingerprint()))
                            .findFirst();
            existing.ifPresent(one ->
                    draft.keep(
                            "restore.kept.resource",
                            title(image),
                            ConfigDifference.of(image.properties(), one.properties())));
            if (existing.isEmpty() && uploaded.add(List.of(image.project(), image.fingerprint()))) {
                upload(image, aliases);
            } else if (!aliases.isEmpty()) {
                add(image, "aliases", aliases, new Name(image, image.fingerprint(), aliases));
            }
        }
        if (!taken.isEmpty()) {
            draft.add(Remark.caution("backupsettings.left.aliases", RestoreDraft.some(taken)));
        }
    }

    private void upload(Image image, List<Image.Alias> aliases) {
        var home = planned.home(image.project(), ProjectFeatures.PROFILES);
        var profiles = new ArrayList<>(image.profiles());
        var lost =
                profiles.stream()
                        .filter(one ->
                                !one.equals("default") && planned.profile(home, one).isEmpty())
                        .toList();
        if (profiles.removeAll(lost)) {
            draft.add(
                    Remark.caution(
                            "backupsettings.left.profiles", title(image), RestoreDraft.some(lost)));
        }
        var files = SavedSettings.files(settings.backup(), SavedSettings.filePrefix(image));
        if (files.isEmpty()) {
            draft.omit(title(image), Phrase.of("backup.file.missing", image.fingerprint()));
        } else {
            add(
                    image,
                    "image",
                    aliases,
                    new Upload(settings.backup(), files, image, profiles, aliases));
        }
    }

    private void add(Image image, String action, List<Image.Alias> aliases, Task task) {
        draft.add(
                Phase.IMAGES,
                new Step(
                        title(image),
                        Phrase.of("backupsettings.step." + action),
                        RestoreDraft.some(aliases.stream().map(Image.Alias::name).toList()),
                        "",
                        task));
    }

    private static String title(Image image) {
        return new InstanceKey(image.project(), SavedSettings.title(image)).title();
    }

    /// Checks an image's one or two files, uploads them, and gives it its properties and aliases.
    private record Upload(
            StoredBackup backup,
            List<BackupAttachment> files,
            Image image,
            List<String> profiles,
            List<Image.Alias> aliases)
            implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var server = context.server();
            var verified = files.stream().map(one -> SavedSettings.verified(backup, one)).toList();
            LongConsumer progress =
                    done ->
                            context.share()
                                    .accept(Math.min(1, (double) done / Math.max(1, image.size())));
            var images = server.images();
            var project = image.project();
            var accepted = images.uploadFiles(project, verified, progress);
            var fingerprint =
                    context.finish(accepted, TIMEOUT)
                            .map(done -> done.text("fingerprint"))
                            .orElse(image.fingerprint());
            var update =
                    new Image.ImageUpdate(
                            false,
                            image.properties(),
                            image.isPublic(),
                            image.expiresAt(),
                            profiles);
            images.update(project, fingerprint, update, "");
            new Name(image, fingerprint, aliases).run(context);
        }

        @Override
        public List<Postcondition> postconditions() {
            return new Name(image, image.fingerprint(), aliases).postconditions();
        }
    }

    private record Name(Image image, String fingerprint, List<Image.Alias> aliases)
            implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            for (var one : aliases) {
                context.server()
                        .images()
                        .name(
                                image.project(),
                                new ImageAlias(
                                        one.name(), one.description(), fingerprint, image.type()));
            }
        }

        @Override
        public List<Postcondition> postconditions() {
            var project = image.project();
            return Stream.concat(
                            Stream.of(StoredObjects.image(new Entity.Image(project, fingerprint))),
                            aliases.stream().map(one -> StoredObjects.alias(project, one.name())))
                    .map(Stored::exists)
                    .toList();
        }
    }
}
