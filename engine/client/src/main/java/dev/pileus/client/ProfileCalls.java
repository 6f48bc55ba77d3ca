package dev.pileus.client;

import dev.pileus.api.Profile;
import dev.pileus.api.Profile.NewProfile;
import dev.pileus.api.Profile.ProfileUpdate;
import java.util.List;

/// `/1.0/profiles`, of one project.
public final class ProfileCalls {
    private final Calls calls;

    ProfileCalls(Calls calls) {
        this.calls = calls;
    }

    public List<Profile> list(String project) {
        return calls.send(profiles("GET", project).query("recursion", "1")).listOf(Profile.class);
    }

    /// Of all projects; of the default one alone where a server cannot tell them all (LXD 5.0).
    public List<Profile> listAll() {
        return calls.send(
                        ApiRequest.of("GET", "profiles")
                                .query("recursion", "1")
                                .query("all-projects", "true"))
                .listOf(Profile.class);
    }

    public void create(String project, NewProfile profile) {
        calls.change(profiles("POST", project).body(profile));
    }

    public Versioned<Profile> get(String project, String name) {
        return calls.send(profile("GET", project, name)).versioned(Profile.class);
    }

    /// Replaces the writable part.
    ///
    /// @param etag of what the update was made from; empty to overwrite whatever is there
    public void update(String project, String name, ProfileUpdate update, String etag) {
        calls.changeOnHosts(profile("PUT", project, name).body(update).ifMatch(etag));
    }

    /// Changes what is not empty in `changes`, also single keys, and leaves the rest.
    public void change(String project, String name, ProfileUpdate changes) {
        calls.changeOnHosts(profile("PATCH", project, name).changes(changes));
    }

    public void delete(String project, String name) {
        calls.change(profile("DELETE", project, name));
    }

    private static ApiRequest profile(String method, String project, String name) {
        return ApiRequest.of(method, "profiles", name).query("project", project);
    }

    private static ApiRequest profiles(String method, String project) {
        return ApiRequest.of(method, "profiles").query("project", project);
    }
}
