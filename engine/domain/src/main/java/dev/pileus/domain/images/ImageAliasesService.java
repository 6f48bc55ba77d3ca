package dev.pileus.domain.images;

import dev.pileus.api.ApiException;
import dev.pileus.api.ImageAlias;
import dev.pileus.api.ImageAlias.ImageAliasUpdate;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import java.util.List;
import java.util.function.UnaryOperator;

/// Manages image aliases (contract 17). Methods take the request's project and resolve the project
/// that owns its images. Errors are thrown as [ApiException]. Thread-safe.
public final class ImageAliasesService {
    private static final int LONGEST = 200;

    private final Database database;
    private final EventHub events;

    public ImageAliasesService(Database database, EventHub events) {
        this.database = database;
        this.events = events;
    }

    /// Returns the aliases visible in a project, sorted by name.
    public List<ImageAlias> list(String project) {
        return database.read(reader ->
                AliasesRepository.all(reader, ImageSelection.owner(reader, project)).stream()
                        .map(AliasesRepository.Stored::alias)
                        .toList());
    }

    /// Returns the named alias.
    ///
    /// @throws ApiException 404 if it does not exist
    public ImageAlias get(String project, String name) {
        return database.read(
                reader -> known(reader, ImageSelection.owner(reader, project), name).alias());
    }

    /// Creates an alias.
    ///
    /// @throws ApiException 400 if the name is invalid, 409 if it is taken, 404 if the target image
    ///   does not exist
    public void create(String project, ImageAlias wanted) {
        checkName(wanted.name());
        var owner =
                database.decide(reader -> {
                    var home = ImageSelection.owner(reader, project);
                    requireFree(reader, home, wanted.name());
                    var target = target(reader, project, wanted.target());
                    return new Decision<>(
                            AliasesRepository.insert(
                                    home,
                                    target.fingerprint(),
                                    wanted.name(),
                                    wanted.description()),
                            home);
                });
        events.publish(event("image-alias-created", owner, wanted.name()));
    }

    /// Changes an alias's target image and description.
    ///
    /// @param edit may throw to reject the update; runs again after a conflicting write
    /// @throws ApiException 404 if the alias or the target image does not exist
    public void update(String project, String name, UnaryOperator<ImageAliasUpdate> edit) {
        var owner =
                database.decide(reader -> {
                    var home = ImageSelection.owner(reader, project);
                    var alias = known(reader, home, name);
                    var wanted = edit.apply(alias.alias().writable());
                    var target = target(reader, project, wanted.target());
                    return new Decision<>(
                            AliasesRepository.update(alias, target, wanted.description()), home);
                });
        events.publish(event("image-alias-updated", owner, name));
    }

    /// Renames an alias.
    ///
    /// @throws ApiException 400 if the new name is invalid, 409 if it is taken, 404 if the alias
    ///   does not exist
    public void rename(String project, String name, String newName) {
        checkName(newName);
        var owner =
                database.decide(reader -> {
                    var home = ImageSelection.owner(reader, project);
                    var alias = known(reader, home, name);
                    requireFree(reader, home, newName);
                    return new Decision<>(AliasesRepository.rename(alias, newName), home);
                });
        events.publish(event("image-alias-renamed", owner, newName).with("old_name", name));
    }

    /// Deletes an alias.
    ///
    /// @throws ApiException 404 if it does not exist
    public void delete(String project, String name) {
        var owner =
                database.decide(reader -> {
                    var home = ImageSelection.owner(reader, project);
                    return new Decision<>(
                            AliasesRepository.delete(known(reader, home, name)), home);
                });
        events.publish(event("image-alias-deleted", owner, name));
    }

    static void requireFree(Reader reader, String owner, String name) {
        if (AliasesRepository.find(reader, owner, name).isPresent()) {
            throw new ApiException(409, "Alias \"%s\" already exists".formatted(name));
        }
    }

    static void checkName(String name) {
        if (name.isBlank()) {
            throw new ApiException(400, "Alias name can't be empty");
        }
        if (name.length() > LONGEST) {
            throw new ApiException(400, "The alias name is too long");
        }
        if (name.chars().anyMatch(Character::isISOControl)) {
            throw new ApiException(400, "Invalid alias name \"%s\"".formatted(name.strip()));
        }
    }

    private static StoredImage target(Reader reader, String project, String prefix) {
        return ImageSelection.find(ImageSelection.in(reader, project), prefix)
                .orElseThrow(() -> new ApiException(404, "Image not found"));
    }

    private static AliasesRepository.Stored known(Reader reader, String owner, String name) {
        return AliasesRepository.find(reader, owner, name)
                .orElseThrow(() -> new ApiException(404, "Image alias not found"));
    }

    static LifecycleEvent event(String action, String owner, String alias) {
        return LifecycleEvent.of(action, Urls.in(owner, "images", "aliases", alias)).in(owner);
    }
}
