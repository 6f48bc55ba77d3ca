package dev.pileus.client;

import dev.pileus.client.sftp.FileOverwrite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import okhttp3.RequestBody;
import okhttp3.Response;

/// `/1.0/instances/NAME/files`: the file system of a running or stopped instance. Files of any size
/// are streamed.
public final class FileCalls {
    private static final int NOT_FOUND = 404;

    /// Maximum number of symbolic links followed in one path, as in Linux.
    private static final int MOST_LINKS = 40;

    /// Maximum number of concurrent stat requests.
    private static final int AT_ONCE = 16;

    private static final int PROBE_SIZE = 1 << 16;

    private static final List<String> PRODUCTS = List.of("X-Incus-", "X-LXD-");
    private static final Entry UNKNOWN =
            new Entry("", "", "", "", Instant.EPOCH, OptionalLong.empty());

    /// The Unicode replacement character, which stands for bytes that are not UTF-8. A file whose
    /// listed name contains it cannot be looked up.
    private static final String NOT_UTF_8 = "\uFFFD";

    private static final RequestBody EMPTY = RequestBody.create(new byte[0], Transfer.OCTETS);

    /// Matches the errors of a directory that allows no new files, such as `/proc`, `/sys` or a
    /// read-only one. On these errors an upload overwrites the target without a safety copy. A full
    /// disk must not match, since overwriting would then destroy the old file.
    private static final Pattern CLOSED_FOLDER =
            Pattern.compile("(?i)not found|not exist|no such file|permi(ssion|tted)|read-only");

    /// The format of a file's modification time in response headers, as Go writes it: `2026-11-20
    /// 15:43:53 +0000 UTC`.
    private static final DateTimeFormatter MODIFIED =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss Z", Locale.ROOT);

    private final Calls calls;
    private final String project;
    private final String instance;
    private final InstanceSftp sftp;

    FileCalls(Calls calls, String project, String instance) {
        this.calls = calls;
        this.project = project;
        this.instance = instance;
        this.sftp = new InstanceSftp(calls, project, instance);
    }

    /// The metadata of a file, directory or symbolic link.
    ///
    /// @param type `file`, `directory` or `symlink`
    /// @param mode as `0644`
    /// @param modified the epoch if the server does not report it
    /// @param size of a regular file in bytes; empty if the server does not report it
    public record Entry(
            String type,
            String mode,
            String owner,
            String group,
            Instant modified,
            OptionalLong size) {
        public boolean isFolder() {
            return type.equals("directory");
        }
    }

    /// Lists a directory by name, with one request per entry. Entries whose metadata cannot be read
    /// have an empty type.
    public SortedMap<String, Entry> list(String folder) {
        var entries = new ConcurrentSkipListMap<String, Entry>();
        var names = calls.send(file("GET", folder)).listOf(String.class);
        var turns = new Semaphore(AT_ONCE);
        try (var looking = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var name : names) {
                looking.execute(() -> {
                    turns.acquireUninterruptibly();
                    try {
                        stat((folder.endsWith("/") ? folder : folder + "/") + name)
                                .or(() ->
                                        Optional.of(UNKNOWN).filter(_ -> name.contains(NOT_UTF_8)))
                                .ifPresent(entry -> entries.put(name, entry));
                    } catch (ClientException hidden) {
                        entries.put(name, UNKNOWN);
                    } finally {
                        turns.release();
                    }
                });
            }
        }
        return entries;
    }

    /// Returns the metadata of a path; empty if it does not exist.
    public Optional<Entry> stat(String path) {
        try (var response = new Transfer(calls, file("HEAD", path)).send(null, Map.of())) {
            if (response.code() == NOT_FOUND) {
                return Optional.empty();
            }
            if (response.isSuccessful()) {
                return Optional.of(entry(response));
            }
        }
        // a HEAD response has no body, so repeat with GET to obtain the error message
        try (var response = new Transfer(calls, file("GET", path)).get()) {
            return Optional.of(entry(response));
        }
    }

    private static Entry entry(Response response) {
        return new Entry(
                header(response, "type"),
                header(response, "mode"),
                header(response, "uid"),
                header(response, "gid"),
                modified(header(response, "modified")),
                size(response));
    }

    private static Entry ownedByRoot(String type, String mode) {
        return new Entry(type, mode, "0", "0", Instant.EPOCH, OptionalLong.empty());
    }

    private static OptionalLong size(Response response) {
        var length = Objects.requireNonNullElse(response.header("Content-Length"), "");
        return header(response, "type").equals("file") && length.matches("\\d{1,18}")
                ? OptionalLong.of(Long.parseLong(length))
                : OptionalLong.empty();
    }

    private static Instant modified(String said) {
        try {
            return MODIFIED.parse(said.replaceFirst(" [A-Z]+$", ""), Instant::from);
        } catch (DateTimeParseException unknown) {
            return Instant.EPOCH;
        }
    }

    /// Returns a header under its Incus or LXD prefix; empty if absent.
    private static String header(Response response, String name) {
        return PRODUCTS.stream()
                .map(product -> response.header(product + name))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("");
    }

    /// Resolves a symbolic link to its final target.
    ///
    /// @return the path itself unless it is a symbolic link
    public String follow(String path) {
        return isLink(path) ? realPath(path) : path;
    }

    /// Returns a path without symbolic links, `.` and `..`. It need not exist. Sends a request for
    /// each path component.
    public String realPath(String path) {
        var real = new ArrayDeque<String>();
        var rest = new ArrayDeque<>(names(path));
        int links = 0;
        while (!rest.isEmpty()) {
            var name = rest.removeFirst();
            if (name.equals("..")) {
                real.pollLast();
                continue;
            }
            real.addLast(name);
            var place = "/" + String.join("/", real);
            if (links < MOST_LINKS && isLink(place)) {
                links++;
                var target = readLink(place);
                real.removeLast();
                if (target.startsWith("/")) {
                    real.clear();
                }
                names(target).reversed().forEach(rest::addFirst);
            }
        }
        return "/" + String.join("/", real);
    }

    private static List<String> names(String path) {
        return Stream.of(path.split("/", -1))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
    }

    private boolean isLink(String path) {
        return stat(path).filter(entry -> entry.type().equals("symlink")).isPresent();
    }

    private String readLink(String path) {
        return new Transfer(calls, file("GET", path)).text();
    }

    /// Returns whether a path is a pipe, a device or a socket. Reading one may never end.
    ///
    /// @param entry the result of [#stat] for the path
    public boolean isSpecial(String path, Entry entry) {
        return entry.type().equals("file") && entry.size().orElse(0) <= 0 && sftp.isSpecial(path);
    }

    /// Downloads a file.
    ///
    /// @param progress receives the number of bytes downloaded so far
    /// @throws UncheckedIOException if the local file cannot be written
    public void download(String path, Path target, LongConsumer progress) {
        try (var to = Files.newOutputStream(target)) {
            new Transfer(calls, file("GET", path)).fetch(to, progress);
        } catch (UncheckedIOException full) {
            throw Transfer.disk(target, Objects.requireNonNull(full.getCause()));
        } catch (IOException e) {
            throw Transfer.disk(target, e);
        }
    }

    /// Uploads a file. A new one belongs to root and keeps its mode. One that exists keeps its
    /// owner, mode, ACL and hard links.
    ///
    /// The content goes to a safety copy first, so an upload that breaks off leaves the old file as
    /// it was; see [FileOverwrite]. A directory like `/proc` allows no such copy. Devices, pipes,
    /// and programs with the setuid or setgid bit are refused.
    ///
    /// @param progress receives the number of bytes sent so far
    /// @throws UncheckedIOException if the local file cannot be read
    public void upload(Path source, String path, LongConsumer progress) {
        var content = Transfer.file(source, progress);
        var present = stat(path);
        if (present.isEmpty()) {
            var entry = ownedByRoot("file", mode(source));
            create(path, entry);
            fill(path, content, entry);
            return;
        }
        var overwrite =
                new FileOverwrite(
                        path, source.toFile().length(), () -> Files.newInputStream(source));
        var secret = ownedByRoot("file", "0600");
        if (!present.get().type().equals("file")
                || !createIfAllowed(overwrite.safetyCopy(), secret)) {
            write(path, content, present.get());
            return;
        }
        fill(overwrite.safetyCopy(), content, secret);
        try {
            sftp.overwrite(path, overwrite);
        } finally {
            if (!overwrite.isIncomplete()) {
                discard(overwrite.safetyCopy());
            }
        }
    }

    /// Opens a connection to the instance's SFTP endpoint, hands it to `session`, and closes it. An
    /// `UncheckedIOException` of the session counts as a failure of the connection.
    public void overSftp(Consumer<Socket> session) {
        sftp.open(session);
    }

    /// Creates an empty file; returns false if the directory does not allow new files.
    private boolean createIfAllowed(String path, Entry entry) {
        try {
            create(path, entry);
            return true;
        } catch (ClientException failure) {
            // Matches the error text only after its last colon: Incus quotes the path first, which
            // could match too.
            if (failure.failure() instanceof Failure.Refused(var _, var text)
                    && CLOSED_FOLDER.matcher(text.substring(text.lastIndexOf(':') + 1)).find()) {
                return false;
            }
            throw failure;
        }
    }

    /// Creates an empty file with its final mode before the content is uploaded. Servers set the
    /// mode only after writing the content, which would be world-readable until then.
    private void create(String path, Entry entry) {
        fill(path, EMPTY, entry);
    }

    /// Uploads the content of a new file, and deletes the file if the upload fails.
    private void fill(String path, RequestBody content, Entry entry) {
        try {
            write(path, content, entry);
        } catch (RuntimeException incomplete) {
            var failure = explain(incomplete, path, entry);
            discard(path);
            throw failure;
        }
    }

    /// Finds the server's error behind an upload whose connection was lost. Incus and LXD
    /// disconnect when the disk is full, which loses the response, so this sends a small append to
    /// get the error again.
    private RuntimeException explain(RuntimeException failure, String path, Entry entry) {
        if (failure instanceof ClientException lost
                && lost.failure() instanceof Failure.ConnectionLost
                && !Thread.currentThread().isInterrupted()) {
            var headers = new HashMap<>(headers(entry));
            PRODUCTS.forEach(product -> headers.put(product + "write", "append"));
            try {
                var piece = RequestBody.create(new byte[PROBE_SIZE], Transfer.OCTETS);
                new Transfer(calls, file("POST", path)).put(piece, headers);
            } catch (ClientException again) {
                return again.failure() instanceof Failure.Refused ? again : failure;
            }
        }
        return failure;
    }

    private void write(String path, RequestBody content, Entry entry) {
        new Transfer(calls, file("POST", path)).put(content, headers(entry));
    }

    /// Deletes the incomplete or temporary file of an upload from the instance, ignoring failures.
    /// Suspends the thread's interrupt flag meanwhile, so that a cancelled upload is cleaned up
    /// too.
    private void discard(String path) {
        boolean interrupted = Thread.interrupted();
        try {
            delete(path);
        } catch (ClientException unreachable) {
            // Ignores a failed clean-up, so that the upload's original failure is reported.
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Returns the octal mode of a local file, or a default where there are no unix modes
    /// (Windows).
    private static String mode(Path source) {
        if (!source.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return Files.isDirectory(source) ? "0755" : "0644";
        }
        try {
            return "%04o".formatted((int) Files.getAttribute(source, "unix:mode") & 0777);
        } catch (IOException e) {
            throw Transfer.disk(source, e);
        }
    }

    /// Creates a directory owned by root with mode 0755. Its parent must exist.
    public void makeFolder(String path) {
        write(path, EMPTY, ownedByRoot("directory", "0755"));
    }

    /// Creates a directory owned by root with the mode of the local directory `model`.
    public void makeFolder(String path, Path model) {
        write(path, EMPTY, ownedByRoot("directory", mode(model)));
    }

    private static Map<String, String> headers(Entry entry) {
        var headers = new HashMap<String, String>();
        for (var product : PRODUCTS) {
            headers.put(product + "type", entry.type());
            headers.put(product + "mode", entry.mode());
            headers.put(product + "uid", entry.owner());
            headers.put(product + "gid", entry.group());
        }
        return headers;
    }

    /// Deletes a file, or an empty folder.
    public void delete(String path) {
        calls.change(file("DELETE", path));
    }

    private ApiRequest file(String method, String path) {
        return ApiRequest.of(method, "instances", instance, "files")
                .query("project", project)
                .query("path", path);
    }
}
