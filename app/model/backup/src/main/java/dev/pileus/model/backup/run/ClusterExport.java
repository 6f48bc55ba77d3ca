package dev.pileus.model.backup.run;

import dev.pileus.api.Image;
import dev.pileus.api.Json;
import dev.pileus.base.Sha256;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.store.BackupAttachment;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.backup.store.SavedSettings;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;

/// Attaches the settings and images of a whole cluster to a draft. Each image ends as files or as
/// an omission.
///
/// @param reads receives the omissions
record ClusterExport(
        ServerApi api,
        BackupSurvey survey,
        DraftFiles draft,
        SurveyReads reads,
        Progress progress) {
    private static final int BUFFER = 1 << 16;

    /// Blocks until the files are on the disk. Writes none for a part of a cluster.
    void run() throws IOException {
        if (!survey.inventory().scope().isEverything()) {
            return;
        }
        var exported = new HashMap<String, Boolean>();
        var stored = new ArrayList<Image>();
        for (var image : survey.settings().images()) {
            if (!exported.containsKey(image.fingerprint())) {
                exported.put(image.fingerprint(), export(image));
            }
            if (exported.getOrDefault(image.fingerprint(), false)) {
                stored.add(image);
            }
        }
        var json =
                Json.mapper()
                        .writerWithDefaultPrettyPrinter()
                        .writeValueAsBytes(survey.settings().withImages(stored));
        draft.attach(SavedSettings.FILE, output -> output.write(json));
    }

    /// Returns whether an image was stored; leaves no file if not.
    private boolean export(Image image) throws IOException {
        var subject = "/1.0/images/" + image.fingerprint();
        var files = new ArrayList<BackupAttachment>();
        try {
            download(image, files);
            return true;
        } catch (CancellationException cancelled) {
            reads.omit(Reason.CANCELLED, subject, "");
        } catch (ClientException failed) {
            boolean deleted = failed.isNotFound() && isDeleted(image);
            reads.omit(deleted ? Reason.DELETED : Reason.FAILED, subject, failed.reason());
        } catch (UncheckedIOException failed) {
            var cause = Objects.requireNonNull(failed.getCause());
            reads.omit(Reason.FAILED, subject, String.valueOf(cause.getMessage()));
        }
        for (var file : files) {
            draft.detach(file);
        }
        return false;
    }

    /// Asks again, since servers also answer 404 for an image whose file they have lost.
    private boolean isDeleted(Image image) {
        return Reads.attempt(() -> api.images().list(image.project()))
                .filter(all ->
                        all.stream()
                                .noneMatch(one -> one.fingerprint().equals(image.fingerprint())))
                .isPresent();
    }

    private void download(Image image, List<BackupAttachment> files) {
        requireRunning();
        progress.tell(Phrase.of("backupsettings.progress", SavedSettings.title(image)), -1);
        var whole = Sha256.newDigest();
        api.images()
                .download(
                        image.project(),
                        image.fingerprint(),
                        (part, content) -> files.add(save(fileFor(image, part), content, whole)));
        // An OCI image has the fingerprint that its registry gave it.
        boolean intact =
                HexFormat.of().formatHex(whole.digest()).equals(image.fingerprint())
                        || ("oci".equals(image.properties().get("type"))
                                && files.stream().mapToLong(BackupAttachment::bytes).sum()
                                        == image.size());
        if (!intact) {
            throw new UncheckedIOException(
                    new IOException("The download does not match the fingerprint"));
        }
    }

    private static String fileFor(Image image, String part) {
        return SavedSettings.filePrefix(image)
                + switch (part) {
                    case "rootfs" -> "rootfs";
                    case "rootfs.img" -> "qcow2";
                    default -> "image";
                };
    }

    private BackupAttachment save(String name, InputStream content, MessageDigest whole) {
        try {
            return draft.attach(
                    name,
                    output -> {
                        var buffer = new byte[BUFFER];
                        for (int count = content.read(buffer);
                                count >= 0;
                                count = content.read(buffer)) {
                            requireRunning();
                            output.write(buffer, 0, count);
                            whole.update(buffer, 0, count);
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void requireRunning() {
        if (progress.isStopped() || Thread.currentThread().isInterrupted()) {
            throw new CancellationException();
        }
    }
}
