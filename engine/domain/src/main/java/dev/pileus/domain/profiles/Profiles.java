package dev.pileus.domain.profiles;

import dev.pileus.api.ApiException;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.database.Reader;
import dev.pileus.domain.projects.StoredProject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/// Looks up profiles for other features, within their own queries and transactions.
public final class Profiles {
    private Profiles() {}

    /// Returns the contents of the given profiles, by id. Loads only those, since all profiles
    /// together can be large.
    public static Map<Long, ProfileUpdate> contents(Reader reader, Collection<Long> ids) {
        var contents = new HashMap<Long, ProfileUpdate>();
        ProfilesRepository.of(reader, new HashSet<>(ids))
                .forEach(profile -> contents.put(profile.id(), profile.writable()));
        return contents;
    }

    public static boolean exists(Reader reader, StoredProject owner, String name) {
        return ProfilesRepository.id(reader, owner.id(), name).isPresent();
    }

    /// Returns the ids of the named profiles, in the same order.
    ///
    /// @param owner the project that owns the profiles
    /// @throws ApiException 404 if there is no such profile, 400 if one is named twice
    public static List<Long> ids(Reader reader, StoredProject owner, List<String> names) {
        var ids = new ArrayList<Long>();
        for (var name : names) {
            var id =
                    ProfilesRepository.id(reader, owner.id(), name)
                            .orElseThrow(() ->
                                    new ApiException(
                                            404,
                                            "Profile \"%s\" not found for project \"%s\""
                                                    .formatted(name, owner.name())));
            if (ids.contains(id)) {
                throw new ApiException(400, "Duplicate profile found in request");
            }
            ids.add(id);
        }
        return ids;
    }
}
