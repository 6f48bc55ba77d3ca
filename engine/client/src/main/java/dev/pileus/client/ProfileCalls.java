package dev.pileus.client;

import dev.pileus.api.Profile;
import dev.pileus.api.Profile.NewProfile;
import dev.pileus.api.Profile.ProfileUpdate;
import java.util.List;

/// Manages the profiles of a project through `/1.0/profiles`.
public final class ProfileCalls {
    private final Calls calls;

    ProfileCalls(Calls calls) {
        this.calls = calls;
    }

    public List<Profile> list(String project) {
        return calls.send(profiles("GET", project).query("recursion", "1")).listOf(Profile.class);
    }

    /// Lists the profiles of all projects; only those of the default project on servers without
    /// `all-projects` support (LXD 5.0).
    public List<Profile> listAll() {
        return new AllProjects(calls).list("profiles", Profile.class, this::listByProject);
    }

    /// Lists the profiles of all projects that the client may see, with one request per project.
    public List<Profile> listByProject() {
        return new AllProjects(calls)
                .shared(
                        "features.profiles",
                        (asked, owner) -> list(asked).stream().map(one -> one.in(owner)).toList(),
                        Profile::name);
    }

    public void create(String project, NewProfile profile) {
        calls.change(profiles("POST", project).body(profile));
    }

    public Versioned<Profile> get(String project, String name) {
        return calls.send(profile("GET", project, name)).versioned(Profile.class);
    }

    /// Replaces the description, config and devices of a profile.
    ///
    /// @param etag from the preceding read; empty to overwrite unconditionally
    public void update(String project, String name, ProfileUpdate update, String etag) {
        calls.changeOnHosts(profile("PUT", project, name).body(update).ifMatch(etag));
    }

    /// Patches the non-empty fields and the config keys in `changes`, keeping all others.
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
