package dev.pileus.server.http.routes;

import dev.pileus.api.Profile;
import dev.pileus.api.Profile.NewProfile;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.domain.Urls;
import dev.pileus.domain.profiles.ProfilesService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.UsedBy;

/// Serves `/1.0/profiles`: lists, creates, edits, renames and deletes profiles.
public final class ProfileRoutes implements Routes {
    private static final String PROFILES = "/1.0/profiles";
    private static final String PROFILE = PROFILES + "/{name}";

    private final ProfilesService profiles;

    public ProfileRoutes(ProfilesService profiles) {
        this.profiles = profiles;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(PROFILES, Access.PROJECT, this::list)
                .post(PROFILES, Access.PROJECT, this::create)
                .get(PROFILE, Access.PROJECT, this::show)
                .putAndPatch(PROFILE, Access.PROJECT, this::update)
                .post(PROFILE, Access.PROJECT, this::rename)
                .delete(PROFILE, Access.PROJECT, this::delete);
    }

    private ApiResponse list(Request request) {
        var all =
                request.allProjects() && request.caller().isUnrestricted()
                        ? profiles.listAll()
                        : profiles.list(request.project());
        return Listing.of(
                request,
                all.stream().map(profile -> shown(request, profile)).toList(),
                ProfileRoutes::url);
    }

    private ApiResponse create(Request request) {
        request.requireAccessTo(profiles::owner);
        var wanted = request.document(NewProfile.class);
        profiles.create(request.project(), wanted);
        return ApiResponse.created(Urls.in(request.project(), "profiles", wanted.name()));
    }

    private ApiResponse show(Request request) {
        var profile = profiles.get(request.project(), request.parameter("name"));
        return ApiResponse.editable(shown(request, profile), profile.writable());
    }

    private static Profile shown(Request request, Profile profile) {
        return profile.usedBy(UsedBy.shown(request, profile.usedBy()));
    }

    private ApiResponse update(Request request) {
        request.requireAccessTo(profiles::owner);
        profiles.update(
                request.project(), request.parameter("name"), request.edit(ProfileUpdate.class));
        return ApiResponse.done();
    }

    private ApiResponse rename(Request request) {
        request.requireAccessTo(profiles::owner);
        var name = request.document(NewName.class).text();
        profiles.rename(request.project(), request.parameter("name"), name);
        return ApiResponse.created(Urls.in(request.project(), "profiles", name));
    }

    private ApiResponse delete(Request request) {
        request.requireAccessTo(profiles::owner);
        profiles.delete(request.project(), request.parameter("name"));
        return ApiResponse.done();
    }

    private static String url(Profile profile) {
        return Urls.in(profile.project(), "profiles", profile.name());
    }
}
