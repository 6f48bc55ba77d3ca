package dev.pileus.domain;

import dev.pileus.database.migration.Migrations;
import java.util.List;

/// The tables of the replicated and of the local database. Each change is a file of its own that is
/// never edited once it has been released.
public final class Schema {
    private static final List<String> FILES =
            List.of(
                    "V001__members.sql",
                    "V002__config.sql",
                    "V003__certificates.sql",
                    "V004__operations.sql",
                    "V005__projects.sql",
                    "V006__storage.sql",
                    "V007__networks.sql",
                    "V008__warnings.sql",
                    "V009__images.sql",
                    "V010__volumes.sql",
                    "V011__instances.sql",
                    "V012__moves.sql",
                    "V013__revisions.sql",
                    "V014__whole_volumes.sql",
                    "V015__followed_images.sql",
                    "V016__removals.sql",
                    "V017__image_origins.sql",
                    "V018__member_starts.sql",
                    "V019__shared_pools.sql",
                    "V020__backups.sql",
                    "V021__network_forwards.sql",
                    "V022__fans.sql");

    private Schema() {}

    /// Returns the schema version of the replicated database that this program requires.
    public static int version() {
        return FILES.size();
    }

    /// Returns the migrations of the replicated database.
    public static Migrations migrations() {
        return Migrations.resources(Schema.class, "schema", FILES);
    }

    /// Returns the migrations of a member's local database, which is not replicated.
    public static Migrations local() {
        return Migrations.resources(
                Schema.class,
                "schema/local",
                List.of("V001__local.sql", "V002__edited_addresses.sql"));
    }
}
