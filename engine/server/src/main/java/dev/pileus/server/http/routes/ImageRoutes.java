package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.api.Image;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.api.NewImage;
import dev.pileus.domain.Urls;
import dev.pileus.domain.images.ImageFiles.ImageFile;
import dev.pileus.domain.images.ImagePublishing;
import dev.pileus.domain.images.ImageSecrets;
import dev.pileus.domain.images.ImageUpdates;
import dev.pileus.domain.images.ImagesService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;

/// `/1.0/images`. Untrusted clients see public images, and those whose secret they present.
public final class ImageRoutes implements Routes {
    static final String IMAGES = "/1.0/images";
    private static final String IMAGE = IMAGES + "/{fingerprint}";

    private final ImagesService images;
    private final ImageSecrets secrets;
    private final ImageUploads uploads;
    private final ImageUpdates updates;

    public ImageRoutes(
            ImagesService images,
            ImageSecrets secrets,
            ImageUploads uploads,
            ImageUpdates updates) {
        this.updates = updates;
        this.images = images;
        this.secrets = secrets;
        this.uploads = uploads;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(IMAGES, Access.PUBLIC, this::list)
                .post(IMAGES, Access.PROJECT, this::create)
                .get(IMAGE, Access.PUBLIC, this::show)
                .putAndPatch(IMAGE, Access.PROJECT, this::update)
                .delete(IMAGE, Access.PROJECT, this::delete)
                .get(IMAGE + "/export", Access.PUBLIC, this::export)
                .post(IMAGE + "/secret", Access.PROJECT, this::secret)
                .post(IMAGE + "/refresh", Access.PROJECT, this::refresh);
    }

    private ApiResponse list(Request request) {
        var all = request.allProjects() && request.caller().isUnrestricted();
        var seen =
                (all ? images.listAll() : in(request))
                        .stream().filter(image -> all || maySee(request, image)).toList();
        return Listing.of(request, seen, ImageRoutes::url);
    }

    /// Treats an unknown project as empty for untrusted clients, so as not to reveal which exist.
    private List<Image> in(Request request) {
        return request.caller().isTrusted() || images.isProject(request.project())
                ? images.list(request.project())
                : List.of();
    }

    private ApiResponse create(Request request) {
        request.requireAccessTo(images::owner);
        return uploads.begin(request);
    }

    private ApiResponse show(Request request) {
        var image = visible(request);
        return ApiResponse.editable(image, image.writable());
    }

    private ApiResponse update(Request request) {
        request.requireAccessTo(images::owner);
        images.update(
                request.project(),
                request.parameter("fingerprint"),
                request.edit(ImageUpdate.class));
        return ApiResponse.done();
    }

    private ApiResponse delete(Request request) {
        request.requireAccessTo(images::owner);
        return ApiResponse.accepted(
                images.delete(request.project(), request.parameter("fingerprint")));
    }

    private ApiResponse export(Request request) {
        var image = visible(request);
        if (!maySee(request, image) && !secrets.use(image, request.query("secret"))) {
            throw unknown(request);
        }
        var files = images.files(image.fingerprint());
        images.tellRetrieved(image);
        return ImageDownload.of(files);
    }

    private ApiResponse secret(Request request) {
        request.requireAccessTo(images::owner);
        return ApiResponse.accepted(
                secrets.issue(images.get(request.project(), request.parameter("fingerprint"))));
    }

    private ApiResponse refresh(Request request) {
        request.requireAccessTo(images::owner);
        var image = images.get(request.project(), request.parameter("fingerprint"));
        return ApiResponse.accepted(updates.refresh(image.project(), image.fingerprint()));
    }

    /// Returns the requested image; 404 both if it is missing and if the caller may not see it.
    private Image visible(Request request) {
        if (!request.caller().isTrusted() && !images.isProject(request.project())) {
            throw unknown(request);
        }
        var image = images.get(request.project(), request.parameter("fingerprint"));
        if (!maySee(request, image) && !secrets.opens(image, request.query("secret"))) {
            throw unknown(request);
        }
        return image;
    }

    private static boolean maySee(Request request, Image image) {
        return image.isPublic() || request.caller().mayUse(request.project());
    }

    private static ApiException unknown(Request request) {
        return new ApiException(
                404, "Image \"%s\" not found".formatted(request.parameter("fingerprint")));
    }

    private static String url(Image image) {
        return Urls.in(image.project(), "images", image.fingerprint());
    }

    /// Builds the export response: a unified image as a plain file, a split image as a multipart
    /// form.
    private static final class ImageDownload {
        private static final String FILE = "application/octet-stream";

        private ImageDownload() {}

        static ApiResponse of(List<ImageFile> files) {
            return files.size() == 1 ? unified(files.getFirst()) : split(files);
        }

        static ApiResponse unified(ImageFile file) {
            return new ApiResponse.Stream(
                    200,
                    Map.of(
                            "Content-Type",
                            FILE,
                            "Content-Length",
                            Long.toString(file.size()),
                            "Content-Disposition",
                            "inline;filename=" + file.name()),
                    output -> Files.copy(file.path(), output));
        }

        private static ApiResponse split(List<ImageFile> files) {
            // Uses the image's fingerprint as the multipart boundary, since the image's own files
            // cannot contain it.
            var boundary = "image-" + files.getFirst().path().getFileName();
            return new ApiResponse.Stream(
                    200,
                    Map.of("Content-Type", "multipart/form-data; boundary=" + boundary),
                    output -> {
                        for (var file : files) {
                            text(
                                    output,
                                    """
                                    --%s\r
                                    Content-Disposition: form-data; name="%s"; filename="%s"\r
                                    Content-Type: %s\r
                                    \r
                                    """
                                            .formatted(boundary, file.part(), file.name(), FILE));
                            Files.copy(file.path(), output);
                            text(output, "\r\n");
                        }
                        text(output, "--" + boundary + "--\r\n");
                    });
        }

        private static void text(OutputStream output, String text) throws IOException {
            output.write(text.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /// Handles `POST /1.0/images` with an instance as the source, on the member that hosts it.
    public static final class PublishedInstances {
        private final ImagePublishing publishing;
        private final Forwarder forwarder;

        public PublishedInstances(ImagePublishing publishing, Forwarder forwarder) {
            this.publishing = publishing;
            this.forwarder = forwarder;
        }

        /// Starts publishing the instance locally, or sends the request to the member that hosts
        /// it.
        public ApiResponse publish(Request request, NewImage wanted) {
            var instance = publishing.source(request.project(), wanted);
            if (publishing.isHere(instance)) {
                return ApiResponse.accepted(publishing.publish(instance, wanted));
            }
            var path = ImageRoutes.IMAGES + "?project=" + Urls.encode(request.project());
            return forwarder.commission(request, instance.location(), path, wanted);
        }
    }
}
