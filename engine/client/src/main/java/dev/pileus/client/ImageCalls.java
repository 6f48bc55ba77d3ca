package dev.pileus.client;

import dev.pileus.api.Image;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.api.ImageAlias;
import dev.pileus.api.NewImage;
import dev.pileus.api.Project;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import okhttp3.MultipartBody;
import okhttp3.MultipartReader;
import okhttp3.RequestBody;
import org.jspecify.annotations.Nullable;

/// Manages images and their aliases through `/1.0/images`.
public final class ImageCalls {
    /// The timeout of an image upload; long because images can have gigabytes, and networks may be
    /// slow.
    private static final Duration UPLOAD = Duration.ofHours(6);

    private static final Pattern PART_NAME = Pattern.compile("\\bname=\"?([\\w.]+)");

    private final Calls calls;

    ImageCalls(Calls calls) {
        this.calls = calls;
    }

    public List<Image> list() {
        return list(Project.DEFAULT);
    }

    public List<Image> list(String project) {
        return calls.send(
                        ApiRequest.of("GET", "images")
                                .query("project", project)
                                .query("recursion", "1"))
                .listOf(Image.class);
    }

    /// Lists the images of all projects; only those of the default project on servers without
    /// `all-projects` support (LXD 5.0).
    public List<Image> listAll() {
        return new AllProjects(calls).list("images", Image.class, this::listByProject);
    }

    /// Lists the images of all projects that the client may see, with one request per project.
    public List<Image> listByProject() {
        return new AllProjects(calls)
                .shared(
                        "features.images",
                        (asked, owner) -> list(asked).stream().map(one -> one.in(owner)).toList(),
                        Image::fingerprint);
    }

    /// Returns the members that store each image, by fingerprint. Needs `image_locations`.
    public Map<String, List<String>> locations() {
        var request =
                ApiRequest.of("GET", "images")
                        .query("recursion", "1")
                        .query("all-projects", "true");
        return calls.send(request).listOf(Located.class).stream()
                .collect(
                        Collectors.toMap(
                                Located::fingerprint, Located::members, (first, _) -> first));
    }

    private record Located(String fingerprint, @Nullable List<String> locations) {
        List<String> members() {
            return locations == null ? List.of() : locations.stream().sorted().toList();
        }
    }

    /// Lists the aliases of the default project.
    public List<ImageAlias> aliases() {
        return calls.send(ApiRequest.of("GET", "images", "aliases").query("recursion", "1"))
                .listOf(ImageAlias.class);
    }

    /// Uploads a unified image to the default project. The operation's metadata holds its
    /// `fingerprint`.
    ///
    /// @param tarball `metadata.yaml` and `rootfs` in one file
    public Accepted upload(Path tarball) {
        return upload(Project.DEFAULT, tarball, _ -> {});
    }

    /// Uploads a unified image to a project.
    ///
    /// @param progress receives the number of bytes sent so far
    public Accepted upload(String project, Path tarball, LongConsumer progress) {
        return creation(project).put(Transfer.file(tarball, progress), Map.of()).accepted();
    }

    /// Uploads a split image to a project.
    ///
    /// @param metadata an archive with `metadata.yaml`
    /// @param rootfs an archive or `squashfs`; the disk of a virtual machine ends in `.img` or
    ///   `.qcow2`
    /// @param progress receives the number of bytes sent so far, of both files together
    public Accepted upload(String project, Path metadata, Path rootfs, LongConsumer progress) {
        long first = metadata.toFile().length();
        return upload(
                project,
                String.valueOf(metadata.getFileName()),
                Transfer.file(metadata, progress),
                String.valueOf(rootfs.getFileName()),
                Transfer.file(rootfs, done -> progress.accept(first + done)));
    }

    /// Uploads the one or two files of an image, which need not be local.
    public Accepted uploadFiles(
            String project, List<? extends UploadSource> files, LongConsumer progress) {
        var first = files.getFirst();
        var start = Transfer.file(first, progress);
        if (files.size() == 1) {
            return creation(project).put(start, Map.of()).accepted();
        }
        var rootfs = Transfer.file(files.getLast(), done -> progress.accept(first.size() + done));
        return upload(project, fileName(first), start, fileName(files.getLast()), rootfs);
    }

    private static String fileName(UploadSource file) {
        return file.name().substring(file.name().lastIndexOf('/') + 1);
    }

    private Accepted upload(
            String project,
            String metadataName,
            RequestBody metadata,
            String name,
            RequestBody rootfs) {
        var body =
                new MultipartBody.Builder()
                        .setType(MultipartBody.FORM)
                        .addFormDataPart("metadata", metadataName, metadata)
                        .addFormDataPart(
                                name.matches(".*\\.(img|qcow2)") ? "rootfs.img" : "rootfs",
                                name,
                                rootfs)
                        .build();
        return creation(project).put(body, Map.of()).accepted();
    }

    private Transfer creation(String project) {
        return new Transfer(
                calls.withMinimumTimeout(UPLOAD),
                ApiRequest.of("POST", "images").query("project", project));
    }

    /// Copies an image from another server, streaming it through this client without storing it.
    ///
    /// @param progress receives the number of bytes relayed so far
    public Accepted copy(ImageCalls from, Image image, String project, LongConsumer progress) {
        var source = export(image.project(), image.fingerprint());
        try (var response = new Transfer(from.calls, source).get()) {
            return creation(project)
                    .put(Transfer.relayBody(response, progress), Map.of())
                    .accepted();
        }
    }

    /// Downloads the file of a unified image, or the two of a split one.
    ///
    /// @param reader receives each file's content with its name: `metadata` and then `rootfs` or
    ///   `rootfs.img` for a split image, and an empty one for a unified image
    public void download(
            String project, String fingerprint, BiConsumer<String, InputStream> reader) {
        var transfer = new Transfer(calls, export(project, fingerprint));
        try (var response = transfer.get()) {
            var type = response.body().contentType();
            if (type == null || !type.type().equals("multipart")) {
                reader.accept("", response.body().byteStream());
                return;
            }
            var parts = new MultipartReader(response.body());
            for (var part = parts.nextPart(); part != null; part = parts.nextPart()) {
                var name =
                        PART_NAME.matcher(
                                String.valueOf(part.headers().get("Content-Disposition")));
                reader.accept(name.find() ? name.group(1) : "", part.body().inputStream());
            }
        } catch (IOException e) {
            throw transfer.lost(e);
        }
    }

    private static ApiRequest export(String project, String fingerprint) {
        return ApiRequest.of("GET", "images", fingerprint, "export").query("project", project);
    }

    /// Asks the server to download an image from a remote source, or to create one from an
    /// instance.
    public Accepted create(String project, NewImage image) {
        return calls.send(ApiRequest.of("POST", "images").query("project", project).body(image))
                .accepted();
    }

    public Versioned<Image> get(String project, String fingerprint) {
        return calls.send(image("GET", project, fingerprint)).versioned(Image.class);
    }

    /// Replaces the writable fields of an image.
    ///
    /// @param etag from the preceding read; empty to overwrite unconditionally
    public void update(String project, String fingerprint, ImageUpdate update, String etag) {
        calls.change(image("PUT", project, fingerprint).body(update).ifMatch(etag));
    }

    /// Deletes an image and its aliases; instances created from it are unaffected.
    public void delete(String project, String fingerprint) {
        calls.change(image("DELETE", project, fingerprint));
    }

    private static ApiRequest image(String method, String project, String fingerprint) {
        return ApiRequest.of(method, "images", fingerprint).query("project", project);
    }

    /// Creates an image alias in the default project.
    public void name(ImageAlias alias) {
        name(Project.DEFAULT, alias);
    }

    /// Creates an image alias in a project.
    public void name(String project, ImageAlias alias) {
        calls.change(
                ApiRequest.of("POST", "images", "aliases").query("project", project).body(alias));
    }

    /// Deletes an alias, but not its image.
    public void unname(String project, String alias) {
        calls.change(ApiRequest.of("DELETE", "images", "aliases", alias).query("project", project));
    }
}
