package dev.pileus.desktop.views;

import dev.pileus.api.Profile;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.UnreadPart;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/// Defines the table of the profiles of all projects.
final class ProfileTable implements TableDefinition<Profile> {
    @Override
    public View.Place place() {
        return View.Place.PROFILES;
    }

    @Override
    public Ikon icon() {
        return MaterialDesignF.FILE_COG_OUTLINE;
    }

    @Override
    public UnreadPart.Part part() {
        return UnreadPart.Part.PROFILES;
    }

    @Override
    public List<Column<Profile>> columns() {
        return List.of(
                Column.of("name", Profile::name),
                Column.number("users", profile -> profile.usedBy().size()),
                Column.of("devices", profile -> String.join(", ", profile.devices().keySet())),
                Column.of("project", Profile::project),
                Column.of("description", Profile::description));
    }

    @Override
    public String filter() {
        return "project:default";
    }

    @Override
    public List<Profile> rows(ClusterImage image) {
        return image.definitions().profiles();
    }

    @Override
    public Entity entity(Profile row) {
        return new Entity.Profile(row.project(), row.name());
    }

    @Override
    public Optional<String> adding() {
        return Optional.of("profile.create");
    }

    @Override
    public CountBadge badge(ClusterImage image) {
        return CountBadge.of(image.definitions().profiles().size());
    }

    @Override
    public CountBadge badge(ClusterImage image, String project) {
        var home = image.definitions().home(project, "features.profiles");
        var own = image.definitions().profiles().stream().filter(one -> one.project().equals(home));
        return CountBadge.of(own.count());
    }
}
