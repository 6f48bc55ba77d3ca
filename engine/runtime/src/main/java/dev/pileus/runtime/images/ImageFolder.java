package dev.pileus.runtime.images;

import dev.pileus.api.ApiException;
import dev.pileus.base.DirectoryTree;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.Sha256;
import dev.pileus.base.TimeSlice;
import dev.pileus.domain.images.ImageFiles;
import dev.pileus.domain.images.ImageFiles.ImageFile;
import dev.pileus.domain.images.ImageFiles.ImageUpload;
import dev.pileus.domain.images.ImageFiles.InspectedImage;
import dev.pileus.domain.images.ImageManifest;
import dev.pileus.runtime.FileModes;
import dev.pileus.runtime.LinuxOnly;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Stores images in a directory as `FINGERPRINT`, plus `FINGERPRINT.rootfs` for a split image.
/// Uploads are staged in subdirectories, on the same file system, so that a rename commits them.
public final class ImageFolder implements ImageFiles {
    private static final String ROOTFS = ".rootfs";
    private static final String INCOMING = "incoming-";
    private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{64}");

    private final Path folder;

    private ImageFolder(Path folder) {
        this.folder = folder;
    }

    /// Opens the image store in a directory, which is created on first use. Deletes uploads that an
    /// earlier daemon left unfinished.
    public static ImageFolder in(Path folder) {
        var images = new ImageFolder(folder.toAbsolutePath());
        images.names().stream()
                .filter(name -> name.startsWith(INCOMING))
                .forEach(name -> DirectoryTree.deleteUnchecked(images.folder.resolve(name)));
        return images;
    }

    @Override
    public ImageUpload expect() {
        LinuxOnly.require("Storing an image");
        var owner =
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
        try {
            if (!Files.isDirectory(folder)) {
                FileModes.createDirectory(folder, "rwx------");
            }
            return new ImageUpload(Files.createTempDirectory(folder, INCOMING, owner), false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void giveUp(ImageUpload upload) {
        DirectoryTree.deleteUnchecked(upload.folder());
    }

    @Override
    public InspectedImage inspect(ImageUpload upload, Consumer<String> progress) {
        var hash = Hashing.of(files(upload), progress);
        progress.accept("Checking the image");
        var manifest = upload.split() ? checkSplit(upload) : checkUnified(upload);
        return new InspectedImage(
                hash.fingerprint(),
                hash.size(),
                Compression.of(upload.metadata()).suffix(),
                manifest);
    }

    private static ImageManifest checkUnified(ImageUpload upload) {
        var content = checkMetadata(upload);
        var manifest = manifest(content);
        if (!content.top().contains("rootfs")) {
            throw new ApiException(400, "The image has no root file system");
        }
        return manifest;
    }

    private static ImageManifest checkSplit(ImageUpload upload) {
        var content = checkMetadata(upload);
        if (content.top().contains("rootfs")) {
            throw new ApiException(400, "The image has two root file systems");
        }
        TarCheck.of(upload.rootfs(), Compression.of(upload.rootfs()));
        return manifest(content);
    }

    private static TarCheck.Content checkMetadata(ImageUpload upload) {
        var compression = Compression.of(upload.metadata());
        if (compression == Compression.SQUASHFS) {
            throw new ApiException(
                    400, "An image in one file must be a tarball, not a squashfs file system");
        }
        return TarCheck.of(upload.metadata(), compression);
    }

    private static ImageManifest manifest(TarCheck.Content content) {
        return content.manifest()
                .map(Manifests::parse)
                .orElseThrow(
                        () -> new ApiException(400, "Metadata tarball is missing metadata.yaml"));
    }

    @Override
    public String fingerprint(ImageUpload upload) {
        return Hashing.of(files(upload), text -> {}).fingerprint();
    }

    private static List<Path> files(ImageUpload upload) {
        return upload.split()
                ? List.of(upload.metadata(), upload.rootfs())
                : List.of(upload.metadata());
    }

    /// Moves an upload's files into the image store. The metadata file goes last, since its
    /// presence marks the image as complete.
    @Override
    public void keep(ImageUpload upload, String fingerprint) {
        try {
            if (upload.split()) {
                move(upload.rootfs(), rootfs(fingerprint));
            } else {
                Files.deleteIfExists(rootfs(fingerprint));
            }
            move(upload.metadata(), metadata(fingerprint));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void move(Path from, Path to) throws IOException {
        FileModes.set(from, "rw-------");
        DurableFiles.replace(from, to);
    }

    @Override
    public boolean has(String fingerprint) {
        return Files.isRegularFile(metadata(fingerprint));
    }

    @Override
    public List<ImageFile> files(String fingerprint) {
        var files = new ArrayList<ImageFile>();
        files.add(file("metadata", fingerprint, metadata(fingerprint)));
        if (Files.exists(rootfs(fingerprint))) {
            files.add(file("rootfs", fingerprint, rootfs(fingerprint)));
        }
        return files;
    }

    private static ImageFile file(String part, String fingerprint, Path path) {
        try {
            var name = fingerprint + Compression.of(path).suffix();
            return new ImageFile(part, name, path, Files.size(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void unpack(String fingerprint, Path target) {
        if (Files.exists(rootfs(fingerprint))) {
            Unpacking.split(metadata(fingerprint), rootfs(fingerprint), target);
        } else {
            Unpacking.unified(metadata(fingerprint), target);
        }
    }

    @Override
    public void pack(Path from, ImageManifest manifest, String algorithm, ImageUpload upload) {
        Packing.unified(from, manifest, algorithm, upload);
    }

    @Override
    public void delete(String fingerprint) {
        try {
            Files.deleteIfExists(metadata(fingerprint));
            Files.deleteIfExists(rootfs(fingerprint));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Set<String> fingerprints() {
        return names().stream()
                .map(name -> name.replace(ROOTFS, ""))
                .filter(FINGERPRINT.asMatchPredicate())
                .collect(Collectors.toSet());
    }

    private List<String> names() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path metadata(String fingerprint) {
        if (!FINGERPRINT.matcher(fingerprint).matches()) {
            throw new ApiException(404, "Image not found");
        }
        return folder.resolve(fingerprint);
    }

    private Path rootfs(String fingerprint) {
        return folder.resolve(metadata(fingerprint).getFileName() + ROOTFS);
    }

    /// The fingerprint and total size of an image's files.
    ///
    /// @param fingerprint SHA-256 of their concatenated bytes, in hexadecimal
    /// @param size in bytes
    record Hashing(String fingerprint, long size) {
        private static final int BUFFER = 1 << 16;
        private static final int PERCENT = 100;

        /// Computes the SHA-256 and the total size of an image's files.
        ///
        /// @param progress receives a message each time the percentage increases
        static Hashing of(List<Path> files, Consumer<String> progress) {
            try {
                var digest = Sha256.newDigest();
                var total = 0L;
                for (var file : files) {
                    total += Files.size(file);
                }
                var told = -1L;
                var read = 0L;
                var buffer = new byte[BUFFER];
                for (var file : files) {
                    try (var stream = TimeSlice.reading(Files.newInputStream(file))) {
                        for (var count = stream.read(buffer);
                                count >= 0;
                                count = stream.read(buffer)) {
                            digest.update(buffer, 0, count);
                            read += count;
                            var percent = read * PERCENT / total;
                            if (percent > told && total > BUFFER) {
                                told = percent;
                                progress.accept("Reading the image: " + percent + "%");
                            }
                        }
                    }
                }
                return new Hashing(HexFormat.of().formatHex(digest.digest()), total);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
