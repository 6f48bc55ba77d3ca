package dev.pileus.api;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// A storage pool (contract 13).
///
/// @param config without the keys that differ per member, unless one member was asked for
/// @param usedBy URLs of the entities that are stored on the pool or refer to it
/// @param status `Pending`, `Created`, `Errored` or `Unknown`
/// @param locations members where it is defined; `none` on a standalone server
public record StoragePool(
        Map<String, String> config,
        String description,
        String name,
        String driver,
        List<String> usedBy,
        String status,
        List<String> locations) {
    public static final String CREATED = "Created";

    /// Drivers of remote storage, which all members share.
    private static final Set<String> SHARED =
            Set.of(
                    "ceph",
                    "cephfs",
                    "cephobject",
                    "lvmcluster",
                    "linstor",
                    "truenas",
                    "powerflex",
                    "pure",
                    "alletra");

    /// Returns a copy without config, for restricted clients.
    public StoragePool withoutConfig() {
        return new StoragePool(Map.of(), description, name, driver, usedBy, status, locations);
    }

    public StoragePool {
        config = Absent.map(config);
        description = Absent.text(description);
        name = Absent.text(name);
        driver = Absent.text(driver);
        usedBy = Absent.list(usedBy);
        status = Absent.text(status);
        locations = Absent.list(locations);
    }

    /// Returns whether the pool is remote storage shared by all members, rather than local to each.
    public boolean isShared() {
        return SHARED.contains(driver);
    }

    /// Returns a copy with the given `used_by` URLs.
    public StoragePool usedBy(List<String> urls) {
        return new StoragePool(config, description, name, driver, urls, status, locations);
    }

    /// Returns the writable fields of the pool, as the body of a `PUT`.
    public ConfigUpdate writable() {
        return new ConfigUpdate(description, config);
    }

    /// The body of `POST /1.0/storage-pools`. With `?target=` it defines the member-specific
    /// config.
    public record NewStoragePool(
            String name, String driver, String description, Map<String, String> config) {
        public NewStoragePool {
            name = Absent.text(name);
            driver = Absent.text(driver);
            description = Absent.text(description);
            config = Absent.map(config);
        }
    }
}
