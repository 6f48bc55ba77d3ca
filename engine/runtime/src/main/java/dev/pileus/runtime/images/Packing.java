package dev.pileus.runtime.images;

import dev.pileus.domain.images.ImageFiles.ImageUpload;
import dev.pileus.domain.images.ImageManifest;
import dev.pileus.runtime.HostPipe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Packs instance directories as images with GNU tar, which preserves owners, device nodes, hard
/// links and extended attributes.
final class Packing {
    private static final String TEMPLATES = "templates";

    private Packing() {}

    /// Writes a unified tarball, with the metadata first so that readers find it quickly.
    ///
    /// @param algorithm a value of `images.compression_algorithm`
    static void unified(Path folder, ImageManifest manifest, String algorithm, ImageUpload upload) {
        var compression = Compression.named(algorithm);
        var packer = compression.packer(algorithm);
        compression.requireProgram();
        try {
            Files.writeString(
                    upload.folder().resolve(Manifests.FILE),
                    Manifests.write(manifest, BesideRootfs.manifest(folder)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var command =
                new ArrayList<>(
                        List.of(
                                "tar",
                                "--create",
                                "--file=" + upload.metadata(),
                                "--numeric-owner",
                                "--xattrs",
                                "--sparse"));
        packer.ifPresent(line -> command.add("--use-compress-program=" + line));
        command.addAll(
                List.of(
                        "--directory=" + upload.folder(),
                        Manifests.FILE,
                        "--directory=" + folder,
                        "rootfs"));
        if (Files.isDirectory(folder.resolve(TEMPLATES))) {
            command.add(TEMPLATES);
        }
        HostPipe.run(command);
    }

    /// Reads the image files stored next to an instance's root file system. They are untrusted, so
    /// symbolic links are not followed and oversized files are treated as missing.
    static final class BesideRootfs {
        private static final String TEMPLATES = "templates";

        private BesideRootfs() {}

        /// Returns the content of `metadata.yaml`.
        static Optional<byte[]> manifest(Path folder) throws IOException {
            return read(folder.resolve(Manifests.FILE), Manifests.LARGEST);
        }

        static Optional<String> template(Path folder, String name) throws IOException {
            var templates = folder.resolve(TEMPLATES);
            return name.isEmpty()
                            || name.contains("/")
                            || name.startsWith(".")
                            || !Files.isDirectory(templates, LinkOption.NOFOLLOW_LINKS)
                    ? Optional.empty()
                    : read(templates.resolve(name), TemplateLanguage.LONGEST)
                            .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
        }

        private static Optional<byte[]> read(Path file, int most) throws IOException {
            return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.size(file) <= most
                    ? Optional.of(Files.readAllBytes(file))
                    : Optional.empty();
        }
    }
}
