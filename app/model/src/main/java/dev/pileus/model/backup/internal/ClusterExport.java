package dev.pileus.model.backup.internal;

import dev.pileus.api.Image;
import dev.pileus.api.Json;
import dev.pileus.base.internal.Sha256;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.internal.BackupOmission.Reason;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;

/// Writes the settings and images of a whole cluster into a draft. Each image ends as files or as
/// an omission.
///
/// @param reads receives the omissions
record ClusterExport(
        ServerApi api, BackupSurvey survey, Path directory, SurveyReads reads, Progress progress) {
    private static final int BUFFER = 1 << 16;

    /// Blocks until the files are on the disk, and returns them; none for a part of a cluster.
    List<BackupFile> run() throws IOException {
        if (!survey.inventory().scope().isEverything()) {
            return List.of();
        }
        var byImage = new LinkedHashMap<String, List<BackupFile>>();
        var stored = new ArrayList<Image>();
        for (var image : survey.settings().images()) {
            if (!byImage.containsKey(image.fingerprint())) {
                byImage.put(image.fingerprint(), export(image));
            }
            if (!byImage.getOrDefault(image.fingerprint(), List.of()).isEmpty()) {
                stored.add(image);
            }
        }
        var json = Json.mapper().writerWithDefaultPrettyPrinter();
        var text = json.writeValueAsString(survey.settings().withImages(stored)) + "\n";
        OwnerFiles.write(directory.resolve(SavedSettings.FILE), text);
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        var files = new ArrayList<BackupFile>();
        files.add(new BackupFile(SavedSettings.FILE, bytes.length, Sha256.hex(bytes)));
        byImage.values().forEach(files::addAll);
        return files;
    }

    /// Returns the files of an image; none, and leaves none, if that fails.
    private List<BackupFile> export(Image image) throws IOException {
        var subject = "/1.0/images/" + image.fingerprint();
        var files = new ArrayList<BackupFile>();
        try {
            download(image, files);
            return files;
        } catch (CancellationException cancelled) {
            reads.omit(Reason.CANCELLED, subject, "");
        } catch (ClientException failed) {
            boolean deleted = failed.isNotFound() && isDeleted(image);
            reads.omit(deleted ? Reason.DELETED : Reason.SETTINGS_UNREAD, subject, failed.reason());
        } catch (UncheckedIOException failed) {
            var cause = Objects.requireNonNull(failed.getCause());
            reads.omit(Reason.SETTINGS_UNREAD, subject, String.valueOf(cause.getMessage()));
        }
        for (var part : List.of("metadata", "rootfs", "rootfs.img")) {
            Files.deleteIfExists(directory.resolve(fileFor(image, part)));
        }
        return List.of();
    }

    /// Asks again, since servers also answer 404 for an image whose file they have lost.
    private boolean isDeleted(Image image) {
        return SurveyReads.optional(() -> api.images().list(image.project()))
                .filter(all ->
                        all.stream()
                                .noneMatch(one -> one.fingerprint().equals(image.fingerprint())))
                .isPresent();
    }

    private void download(Image image, List<BackupFile> files) {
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
                hex(whole).equals(image.fingerprint())
                        || ("oci".equals(image.properties().get("type"))
                                && files.stream().mapToLong(BackupFile::bytes).sum()
                                        == image.size());
        if (!intact) {
            throw new UncheckedIOException(
                    new IOException("The download does not match the fingerprint"));
        }
    }

    private static String fileFor(Image image, String part) {
        if (!image.fingerprint().matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException("Not a fingerprint: " + image.fingerprint());
        }
        return SavedSettings.filePrefix(image)
                + switch (part) {
                    case "rootfs" -> "rootfs";
                    case "rootfs.img" -> "qcow2";
                    default -> "image";
                };
    }

    private BackupFile save(String name, InputStream content, MessageDigest whole) {
        var file = directory.resolve(name);
        var digest = Sha256.newDigest();
        try (var output = OwnerFiles.open(file)) {
            var buffer = new byte[BUFFER];
            for (int count = content.read(buffer); count >= 0; count = content.read(buffer)) {
                requireRunning();
                output.write(buffer, 0, count);
                digest.update(buffer, 0, count);
                whole.update(buffer, 0, count);
            }
            OwnerFiles.sync(file);
            return new BackupFile(name, Files.size(file), hex(digest));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void requireRunning() {
        if (progress.isStopped() || Thread.currentThread().isInterrupted()) {
            throw new CancellationException();
        }
    }

    private static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }
}
