package dev.pileus.desktop.resources;

import dev.pileus.api.Profile;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/// Shows profiles.
final class ProfileResourceView extends ResourceView<Profile> {
    ProfileResourceView() {
        super(ResourceKinds.PROFILE, View.Place.PROFILES, MaterialDesignF.FILE_COG_OUTLINE);
    }

    @Override
    public Table<Profile, ?> table() {
        return Table.of(
                "project:default",
                "profile.create",
                List.of(
                        Column.of("name", Profile::name),
                        Column.number("users", profile -> profile.usedBy().size()),
                        Column.of(
                                "devices",
                                profile -> String.join(", ", profile.devices().keySet())),
                        Column.of("project", Profile::project),
                        Column.of("description", Profile::description)));
    }

    @Override
    public PlainPage page(Profile profile, ClusterImage cluster) {
        return new PlainPage(
                Phrase.verbatim(profile.name()),
                Tone.NEUTRAL,
                Phrase.of("inspector.profile.status", profile.project()),
                List.of(
                        Fact.of(
                                "views.column.devices",
                                PlainPage.sorted(profile.devices().keySet())),
                        UsedByLines.fact(profile.usedBy()),
                        Fact.of("inspector.description", profile.description())));
    }

    @Override
    public String detail(Profile profile) {
        return profile.project();
    }
}
