package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.api.Image;
import dev.pileus.api.NewImage;
import dev.pileus.base.TimeSlice;
import dev.pileus.domain.images.ImageFiles.ImageUpload;
import dev.pileus.domain.images.ImageImportService;
import dev.pileus.domain.images.ImageRequest;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.Request.UploadedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;

/// `POST /1.0/images`: accepts a unified image file, a split image as a multipart form, or a JSON
/// document that names a source. An upload's metadata comes in `X-Incus-…` or `X-LXD-…` headers.
public final class ImageUploads {
    private static final String FORM = "multipart/form-data";
    private static final String FILE = "application/octet-stream";
    private static final String JSON = "application/json";

    /// How many leading bytes of a body are checked to tell an image from JSON: the length of a tar
    /// header, which always holds a NUL byte.
    private static final int HEAD = 512;

    /// The size in bytes below which a body is not taken for an image if its `Content-Type` does
    /// not tell; any compressed archive with a `metadata.yaml` is larger.
    private static final int SMALLEST_IMAGE = 32;

    private final ImageImportService intake;
    private final Map<String, BiFunction<Request, NewImage, ApiResponse>> sources;

    /// Creates the handler.
    ///
    /// @param sources the handlers of JSON requests by source type, such as `instance`
    public ImageUploads(
            ImageImportService intake,
            Map<String, BiFunction<Request, NewImage, ApiResponse>> sources) {
        this.intake = intake;
        this.sources = Map.copyOf(sources);
    }

    ApiResponse begin(Request request) {
        var type = request.header("Content-Type").toLowerCase(Locale.ROOT);
        if (isUpload(request, type)) {
            var wish = parseHeaders(request);
            return ApiResponse.accepted(
                    intake.begin(request.project(), receiveUpload(request, type), wish));
        }
        var wanted = request.document(NewImage.class);
        var source = sources.get(wanted.source().type());
        if (source == null) {
            throw new ApiException(
                    400, "Invalid image source type \"%s\"".formatted(wanted.source().type()));
        }
        return source.apply(request, wanted);
    }

    /// Returns whether the body is an image file rather than JSON. Decides by its first bytes if
    /// `Content-Type` does not tell: pylxd sends files without a type, Ansible sends JSON without
    /// one, and curl labels both as a form.
    private static boolean isUpload(Request request, String type) {
        if (type.startsWith(FORM) || type.startsWith(FILE)) {
            return true;
        }
        if (type.startsWith(JSON)) {
            return false;
        }
        // every image format has control characters in its first block, and JSON has none
        var head = new String(request.peek(HEAD), StandardCharsets.ISO_8859_1);
        return head.length() >= SMALLEST_IMAGE
                && head.chars().anyMatch(code -> code < ' ' && "\t\n\r".indexOf(code) < 0);
    }

    private ImageUpload receiveUpload(Request request, String type) {
        var upload = intake.expect();
        try {
            if (type.startsWith(FORM)) {
                return split(upload, request.files(upload.folder()));
            }
            try (var body = request.body()) {
                var size = Files.copy(TimeSlice.reading(body), upload.metadata());
                if (size == 0) {
                    throw new ApiException(400, "Invalid request: it has no body");
                }
            }
            return upload;
        } catch (IOException e) {
            intake.giveUp(upload);
            throw new UncheckedIOException(e);
        } catch (RuntimeException e) {
            intake.giveUp(upload);
            throw e;
        }
    }

    /// Stores the parts of a split image. Metadata must come first, since the fingerprint hashes
    /// them in that order.
    private static ImageUpload split(ImageUpload upload, List<UploadedFile> files)
            throws IOException {
        if (files.size() != 2 || !files.getFirst().part().equals("metadata")) {
            throw new ApiException(400, "Invalid multipart image");
        }
        switch (files.getLast().part()) {
            case "rootfs" -> {
                Files.move(files.getFirst().path(), upload.metadata());
                Files.move(files.getLast().path(), upload.rootfs());
            }
            case "rootfs.img" ->
                    throw new ApiException(400, "Images of virtual machines are not supported");
            default -> throw new ApiException(400, "Invalid multipart image");
        }
        return upload.with(true);
    }

    private static ImageRequest parseHeaders(Request request) {
        var properties = new LinkedHashMap<String, String>();
        parameters(request, "properties")
                .forEach((key, values) -> properties.put(key, values.getFirst()));
        return new ImageRequest(
                header(request, "fingerprint"),
                header(request, "filename"),
                List.of("1", "true").contains(header(request, "public")),
                false,
                properties,
                aliases(request),
                Image.NEVER,
                profiles(request));
    }

    /// Parses the aliases header, whose entries are `alias=NAME` or bare names.
    private static List<Image.Alias> aliases(Request request) {
        var parameters = parameters(request, "aliases");
        var names =
                parameters.containsKey("alias")
                        ? parameters.get("alias")
                        : parameters.entrySet().stream()
                                .filter(entry -> entry.getValue().equals(List.of("")))
                                .map(Map.Entry::getKey)
                                .toList();
        return names.stream().map(name -> new Image.Alias(name, "")).toList();
    }

    private static List<String> profiles(Request request) {
        return header(request, "profiles").isEmpty()
                ? ImageRequest.plain().profiles()
                : parameters(request, "profiles").getOrDefault("profile", List.of());
    }

    private static Map<String, List<String>> parameters(Request request, String name) {
        var parameters = request.parameters("X-Incus-" + name);
        return parameters.isEmpty() ? request.parameters("X-LXD-" + name) : parameters;
    }

    private static String header(Request request, String name) {
        var value = request.header("X-Incus-" + name);
        return value.isEmpty() ? request.header("X-LXD-" + name) : value;
    }
}
