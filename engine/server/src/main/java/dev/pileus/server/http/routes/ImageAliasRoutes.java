package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.api.ImageAlias;
import dev.pileus.api.ImageAlias.ImageAliasUpdate;
import dev.pileus.domain.Urls;
import dev.pileus.domain.images.ImageAliasesService;
import dev.pileus.domain.images.ImagesService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import java.util.List;

/// `/1.0/images/aliases`. Untrusted clients see the aliases of public images.
public final class ImageAliasRoutes implements Routes {
    private static final String ALIASES = ImageRoutes.IMAGES + "/aliases";
    private static final String ALIAS = ALIASES + "/{name}";

    private final ImageAliasesService aliases;
    private final ImagesService images;

    public ImageAliasRoutes(ImageAliasesService aliases, ImagesService images) {
        this.aliases = aliases;
        this.images = images;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(ALIASES, Access.PUBLIC, this::list)
                .post(ALIASES, Access.PROJECT, this::create)
                .get(ALIAS, Access.PUBLIC, this::show)
                .putAndPatch(ALIAS, Access.PROJECT, this::update)
                .post(ALIAS, Access.PROJECT, this::rename)
                .delete(ALIAS, Access.PROJECT, this::delete);
    }

    private ApiResponse list(Request request) {
        var all = isHidden(request) ? List.<ImageAlias>of() : aliases.list(request.project());
        var seen = all.stream().filter(alias -> maySee(request, alias)).toList();
        return Listing.of(request, seen, alias -> url(request, alias.name()));
    }

    /// Treats an unknown project as empty for untrusted clients, so as not to reveal which exist.
    private boolean isHidden(Request request) {
        return !request.caller().isTrusted() && !images.isProject(request.project());
    }

    private ApiResponse create(Request request) {
        request.requireAccessTo(images::owner);
        var wanted = request.document(ImageAlias.class);
        aliases.create(request.project(), wanted);
        return ApiResponse.created(url(request, wanted.name()));
    }

    private ApiResponse show(Request request) {
        if (isHidden(request)) {
            throw unknown();
        }
        var alias = aliases.get(request.project(), request.parameter("name"));
        if (!maySee(request, alias)) {
            throw unknown();
        }
        return ApiResponse.editable(alias, alias.writable());
    }

    private static ApiException unknown() {
        return new ApiException(404, "Image alias not found");
    }

    private ApiResponse update(Request request) {
        request.requireAccessTo(images::owner);
        aliases.update(
                request.project(), request.parameter("name"), request.edit(ImageAliasUpdate.class));
        return ApiResponse.done();
    }

    private ApiResponse rename(Request request) {
        request.requireAccessTo(images::owner);
        var name = request.document(NewName.class).text();
        aliases.rename(request.project(), request.parameter("name"), name);
        return ApiResponse.created(url(request, name));
    }

    private ApiResponse delete(Request request) {
        request.requireAccessTo(images::owner);
        aliases.delete(request.project(), request.parameter("name"));
        return ApiResponse.done();
    }

    private boolean maySee(Request request, ImageAlias alias) {
        return request.caller().mayUse(request.project())
                || images.get(request.project(), alias.target()).isPublic();
    }

    private static String url(Request request, String alias) {
        return Urls.in(request.project(), "images", "aliases", alias);
    }
}
