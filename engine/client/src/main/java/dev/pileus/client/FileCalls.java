package dev.pileus.client;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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
import java.util.function.LongConsumer;
import okhttp3.RequestBody;
import okhttp3.Response;

/// `/1.0/instances/NAME/files`: what an instance has in its files, whether it runs or not. Files go
/// through in pieces, whatever their size.
public final class FileCalls {
    private static final int NOT_FOUND = 404;

    /// As Linux itself follows.
    private static final int MOST_LINKS = 40;

    /// Lookups at the same time.
    private static final int AT_ONCE = 16;

    private static final List<String> PRODUCTS = List.of("X-Incus-", "X-LXD-");
    private static final Entry UNKNOWN =
            new Entry("", "", "", "", Instant.EPOCH, OptionalLong.empty());
    private static final Entry FOLDER = ownedByRoot("directory", "0755");

    /// `2026-11-20 15:43:53 +0000 UTC`, as Go writes it.
    private static final DateTimeFormatter MODIFIED =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss Z", Locale.ROOT);

    private final Calls calls;
    private final String project;
    private final String instance;

    FileCalls(Calls calls, String project, String instance) {
        this.calls = calls;
        this.project = project;
        this.instance = instance;
    }

    /// What a path is.
    ///
    /// @param type `file`, `directory` or `symlink`
    /// @param mode as `0644`
    /// @param modified the epoch where the server does not tell
    /// @param size of a regular file in bytes; empty where the server does not tell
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

    /// What is in a folder, by name. What cannot be looked at has no type.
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

    /// Empty when there is nothing of that name.
    public Optional<Entry> stat(String path) {
        try (var response = new Transfer(calls, file("HEAD", path)).send(null, Map.of())) {
            return response.code() == NOT_FOUND
                    ? Optional.empty()
                    : Optional.of(
                            new Entry(
                                    header(response, "type"),
                                    header(response, "mode"),
                                    header(response, "uid"),
                                    header(response, "gid"),
                                    modified(header(response, "modified")),
                                    size(response)));
        }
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

    /// Incus and LXD call them differently.
    private static String header(Response response, String name) {
        return PRODUCTS.stream()
                .map(product -> response.header(product + name))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("");
    }

    /// Where a path leads in the end.
    ///
    /// @return the path itself unless it is a symbolic link
    public String follow(String path) {
        var place = path;
        for (int links = 0; links < MOST_LINKS; links++) {
            if (stat(place).filter(entry -> entry.type().equals("symlink")).isEmpty()) {
                return place;
            }
            var target = new ByteArrayOutputStream();
            new Transfer(calls, file("GET", place)).fetch(target, _ -> {});
            place = resolved(place, target.toString(StandardCharsets.UTF_8));
        }
        return place;
    }

    /// Where a link leads that stands at `place`.
    private static String resolved(String place, String target) {
        var parts = new ArrayDeque<String>();
        var whole = target.startsWith("/") ? target : place + "/../" + target;
        for (var part : whole.split("/", -1)) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.addLast(part);
            }
        }
        return "/" + String.join("/", parts);
    }

    /// Fetches a file.
    ///
    /// @param progress hears how many bytes have arrived
    /// @throws UncheckedIOException when it cannot be written
    public void download(String path, Path target, LongConsumer progress) {
        try (var to = Files.newOutputStream(target)) {
            new Transfer(calls, file("GET", path)).fetch(to, progress);
        } catch (UncheckedIOException full) {
            throw Transfer.disk(target, Objects.requireNonNull(full.getCause()));
        } catch (IOException e) {
            throw Transfer.disk(target, e);
        }
    }

    /// Brings a file, in the place of one that may be there, whose owner and rights it then gets. A
    /// new one belongs to root and keeps its rights.
    ///
    /// @param progress hears how many bytes have left
    /// @throws UncheckedIOException when it cannot be read
    public void upload(Path source, String path, LongConsumer progress) {
        new Transfer(calls, file("POST", path))
                .put(
                        Transfer.file(source, progress),
                        headers(stat(path).orElseGet(() -> ownedByRoot("file", mode(source)))));
    }

    /// Windows has no such rights.
    private static String mode(Path source) {
        if (!source.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return "0644";
        }
        try {
            return "%04o".formatted((int) Files.getAttribute(source, "unix:mode") & 0777);
        } catch (IOException e) {
            throw Transfer.disk(source, e);
        }
    }

    /// Makes a folder in one that exists.
    public void makeFolder(String path) {
        new Transfer(calls, file("POST", path))
                .put(RequestBody.create(new byte[0], Transfer.OCTETS), headers(FOLDER));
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
