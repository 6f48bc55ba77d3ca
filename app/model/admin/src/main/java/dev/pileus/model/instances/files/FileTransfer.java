package dev.pileus.model.instances.files;

import dev.pileus.client.FileCalls;
import dev.pileus.client.FileCalls.Entry;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// Copies files and folders between this computer and an instance, and deletes them in the
/// instance. All transfers block.
public final class FileTransfer {
    private final FileCalls files;
    private final BiFunction<String, OptionalLong, LongConsumer> progress;

    /// Creates a transfer helper for the files of one instance.
    ///
    /// @param progress given a file's name and size, returns the listener for the number of bytes
    ///   transferred so far
    public FileTransfer(FileCalls files, BiFunction<String, OptionalLong, LongConsumer> progress) {
        this.files = files;
        this.progress = progress;
    }

    /// Joins a folder path in an instance and a file name.
    public static String within(String folder, String name) {
        return folder.endsWith("/") ? folder + name : folder + "/" + name;
    }

    /// Returns the paths at which an instance's disks other than the root disk are mounted.
    public static List<String> disks(ClusterImage image, InstanceKey instance) {
        return image.instance(instance).stream()
                .flatMap(found -> found.expandedDevices().values().stream())
                .filter(device -> "disk".equals(device.get("type")))
                .map(device -> device.getOrDefault("path", "/"))
                .filter(path -> !path.equals("/"))
                .toList();
    }

    /// The result of an upload.
    ///
    /// @param refused whether nothing was sent
    /// @param remark the reason for the refusal, or the omitted files; empty if everything was sent
    public record Uploaded(boolean refused, Optional<Phrase> remark) {
        static Uploaded refused(Phrase why) {
            return new Uploaded(true, Optional.of(why));
        }
    }

    /// Uploads files, and folders recursively. Skips symbolic links and special files inside
    /// folders.
    ///
    /// @param sure whether existing files may be replaced
    public Uploaded upload(List<Path> sources, String folder, boolean sure) throws IOException {
        var replaced = new ArrayList<String>();
        for (var source : sources) {
            var target = within(folder, name(source));
            var present = files.stat(files.follow(target));
            if (present.filter(there -> there.isFolder() != Files.isDirectory(source))
                    .isPresent()) {
                return Uploaded.refused(
                        Phrase.of(
                                present.get().isFolder()
                                        ? "instances.files.folder"
                                        : "instances.files.file",
                                target));
            }
            present.ifPresent(_ -> replaced.add(target));
        }
        if (!replaced.isEmpty() && !sure) {
            return Uploaded.refused(
                    Phrase.of(
                            "instances.files.replace",
                            Phrase.firstOf(replaced, 10, ", "),
                            replaced.size()));
        }
        var omitted = new ArrayList<String>();
        for (var source : sources) {
            upload(source, within(folder, name(source)), omitted);
        }
        var remark =
                Phrase.of("instances.files.uploaded.without", Phrase.firstOf(omitted, 5, ", "));
        return new Uploaded(false, omitted.isEmpty() ? Optional.empty() : Optional.of(remark));
    }

    private void upload(Path source, String wanted, List<String> omitted) throws IOException {
        var target = files.follow(wanted);
        var present = files.stat(target);
        if (present.filter(there -> there.isFolder() != Files.isDirectory(source)).isPresent()) {
            throw new FileAlreadyExistsException(target);
        }
        if (!Files.isDirectory(source)) {
            files.upload(
                    source,
                    target,
                    progress.apply(name(source), OptionalLong.of(source.toFile().length())));
            return;
        }
        if (present.isEmpty()) {
            files.makeFolder(target, source);
        }
        try (var inside = Files.list(source)) {
            for (var each : inside.sorted().toList()) {
                if (isFileOrFolder(each)) {
                    upload(each, within(target, name(each)), omitted);
                } else {
                    omitted.add(within(target, name(each)));
                }
            }
        }
    }

    private static boolean isFileOrFolder(Path path) {
        return Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                || Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    /// Creates a folder. Checks first that the name is free, since Incus would report success for
    /// an existing one.
    public void makeFolder(String path) throws FileAlreadyExistsException {
        if (files.stat(path).isPresent()) {
            throw new FileAlreadyExistsException(path);
        }
        files.makeFolder(path);
    }

    /// The result of a download.
    ///
    /// @param missing the skipped paths: symbolic links, pipes, devices, and files that the server
    ///   refused
    /// @param renamed the local name by path in the instance, where the name could not be kept
    public record Downloaded(Path target, List<String> missing, Map<String, String> renamed) {
        private static final int NAMED = 5;

        public Downloaded {
            missing = List.copyOf(missing);
            renamed = Collections.unmodifiableMap(new TreeMap<>(renamed));
        }

        /// Returns whether everything arrived under its own name.
        public boolean isExact() {
            return missing.isEmpty() && renamed.isEmpty();
        }

        public Phrase summary() {
            var saved =
                    missing.isEmpty()
                            ? Phrase.of("instances.files.fetched", target.toString())
                            : Phrase.of(
                                    "instances.files.fetched.without",
                                    target.toString(),
                                    Phrase.firstOf(missing, NAMED, ", "));
            return renamed.isEmpty()
                    ? saved
                    : Phrase.of(
                            "instances.files.fetched.renamed",
                            saved,
                            Phrase.firstOf(renamings(), NAMED, ", "));
        }

        /// Returns a line for each skipped or renamed file.
        public List<Phrase> details() {

            return Stream.concat(
                            missing.stream()
                                    .map(path -> Phrase.of("instances.files.skipped", path)),
                            renamings().stream().map(Phrase::verbatim))
                    .toList();
        }

        private List<String> renamings() {
            return renamed.entrySet().stream()
                    .map(one -> one.getKey() + " → " + one.getValue())
                    .toList();
        }
    }

    /// Downloads a file, replacing an existing one, or a folder recursively. Works in a temporary
    /// directory, so that a failed download leaves nothing behind.
    ///
    /// @throws FileAlreadyExistsException if the target is a folder, or exists and the source is a
    ///   folder
    public Downloaded download(String wanted, Path target) throws IOException {
        return new FileDownload(files, progress).to(wanted, target, true);
    }

    /// Downloads several files or folders into an existing folder.
    ///
    /// @throws FileAlreadyExistsException before anything is downloaded, if one of the names is
    ///   taken
    public Downloaded downloadAll(List<String> wanted, Path folder) throws IOException {
        return new FileDownload(files, progress).into(wanted, folder);
    }

    /// Deletes files, and folders recursively, without following symbolic links. Deletes nothing if
    /// one of the folders is or contains a mount point.
    ///
    /// @param disks the paths at which volumes and host folders are mounted in the instance
    /// @return the reason why nothing was deleted; empty on success
    public Optional<Phrase> delete(List<String> wanted, List<String> disks) {
        var mounts = disks.stream().map(files::realPath).toList();
        for (var path : mounts.isEmpty() ? List.<String>of() : wanted) {
            if (files.stat(path).filter(Entry::isFolder).isPresent()) {
                var prefix = within(files.realPath(path), "");
                var mount = mounts.stream().filter(one -> (one + "/").startsWith(prefix)).findAny();
                if (mount.isPresent()) {
                    return Optional.of(Phrase.of("instances.files.mounted", mount.get()));
                }
            }
        }
        delete(wanted);
        return Optional.empty();
    }

    private void delete(List<String> wanted) {

        for (var path : wanted) {
            if (files.stat(path).filter(Entry::isFolder).isPresent()) {
                delete(files.list(path).keySet().stream().map(name -> within(path, name)).toList());
            }
            files.delete(path);
        }
    }
}
