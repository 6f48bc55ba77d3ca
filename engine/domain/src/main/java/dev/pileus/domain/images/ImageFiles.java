package dev.pileus.domain.images;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Stores image files on this member's host. Errors are thrown as [dev.pileus.api.ApiException].
public interface ImageFiles {
    /// Creates an empty staging directory for an upload.
    ImageUpload expect();

    /// Deletes an upload's staging directory and any files left in it.
    void giveUp(ImageUpload upload);

    /// Reads and validates the whole upload. Rejects it if it is corrupt, is not an image, or has
    /// entries that would escape the directory that it is unpacked into.
    ///
    /// @param progress receives status messages for users
    InspectedImage inspect(ImageUpload upload, Consumer<String> progress);

    /// Returns the SHA-256 of the upload's concatenated files.
    String fingerprint(ImageUpload upload);

    /// Moves the upload's files from the staging directory into the image store.
    void keep(ImageUpload upload, String fingerprint);

    boolean has(String fingerprint);

    /// Returns the image's single file or, for a split image, its metadata and root file system
    /// files in that order.
    List<ImageFile> files(String fingerprint);

    /// Unpacks an image into an empty folder: `metadata.yaml`, `templates` if there are any, and
    /// `rootfs` with owners, modes, device nodes and extended attributes as they are in the image.
    void unpack(String fingerprint, Path folder);

    /// Packs a directory into an image; the inverse of [#unpack].
    ///
    /// @param folder contains `rootfs` and optionally `templates`
    /// @param algorithm a value of `images.compression_algorithm`
    /// @param upload an empty upload that receives the image
    void pack(Path folder, ImageManifest manifest, String algorithm, ImageUpload upload);

    /// Deletes an image's files, if they exist.
    void delete(String fingerprint);

    /// Returns the fingerprints of the images that are stored here, completely or in part.
    Set<String> fingerprints();

    /// One of an image's files, as it is exported to clients.
    ///
    /// @param part `metadata` or `rootfs`
    /// @param name the file name, whose suffix indicates the compression
    /// @param size in bytes
    record ImageFile(String part, String name, Path path, long size) {
        /// The name of the file part that holds a unified image, or the metadata of a split image.
        public static final String METADATA = "metadata";

        public static final String ROOTFS = "rootfs";
    }

    /// The result of reading and validating an upload.
    ///
    /// @param fingerprint SHA-256 in hexadecimal
    /// @param size of its files in bytes
    /// @param suffix such as `.tar.gz`, of the file that names the image
    record InspectedImage(String fingerprint, long size, String suffix, ImageManifest manifest) {}

    /// Received files that are not yet an image. They have their own staging directory, which is
    /// deleted if they are rejected.
    ///
    /// @param folder the staging directory, used by this upload only
    /// @param split whether the root file system is in a file of its own, apart from the metadata
    record ImageUpload(Path folder, boolean split) {
        /// Returns the path of the metadata file, or of the whole unified image.
        public Path metadata() {
            return folder.resolve("metadata");
        }

        /// Returns the path of the root file system, which only a split image has.
        public Path rootfs() {
            return folder.resolve("rootfs");
        }

        /// Returns this upload marked as split or unified, once the number of files is known.
        public ImageUpload with(boolean isSplit) {
            return new ImageUpload(folder, isSplit);
        }
    }

    /// Striped locks that make the database check and the file change for an image atomic. Images
    /// may share a lock, so a thread must never hold two.
    static final class ImageLocks {
        private static final int COUNT = 64;

        private final List<ReentrantLock> locks =
                IntStream.range(0, COUNT).mapToObj(number -> new ReentrantLock()).toList();

        void with(String fingerprint, Runnable work) {
            var lock = locks.get(Math.floorMod(fingerprint.hashCode(), COUNT));
            lock.lock();
            try {
                work.run();
            } finally {
                lock.unlock();
            }
        }
    }
}
