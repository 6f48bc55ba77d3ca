package dev.pileus.model.backup.store;

import dev.pileus.api.Certificate;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Image;
import dev.pileus.api.Json;
import dev.pileus.api.LimitedParser;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.server.LocalKeys;
import dev.pileus.model.settings.KeyCautions;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Secrets;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/// The content of `settings.json`: what a cluster has beside its instances, volumes and their
/// definitions. It can hold secrets, and never prints them.
///
/// @param version of the format
/// @param config the cluster-wide server keys
/// @param memberConfig the server keys of each member; a standalone server has the name `""`
/// @param members empty for a standalone server
/// @param clients the trust store without the members' certificates
/// @param images those without an update source, under the project that owns them
public record SavedSettings(
        int version,
        Map<String, String> config,
        Map<String, Map<String, String>> memberConfig,
        List<ClusterMember> members,
        List<Certificate> clients,
        List<Image> images) {
    public static final int VERSION = 1;
    public static final String FILE = "settings.json";
    public static final SavedSettings NONE =
            new SavedSettings(VERSION, Map.of(), Map.of(), List.of(), List.of(), List.of());

    /// Stands for a secret that no restore applies, so that a restore can still name its key.
    private static final String NOT_SAVED = "(not saved)";

    private static final Pattern OF_OLD_SITE =
            Pattern.compile(
                    "(core|cluster)\\.\\w+_address|core\\.(bgp_routerid|proxy_.*)"
                            + "|(network\\.ov[ns]|storage\\.linstor|maas)\\..*");

    public SavedSettings {
        config = Collections.unmodifiableMap(new TreeMap<>(config));
        memberConfig = Collections.unmodifiableMap(new TreeMap<>(memberConfig));
        members = List.copyOf(members);
        clients = List.copyOf(clients);
        images = List.copyOf(images);
    }

    /// Returns whether a backup holds settings: it is of a whole cluster, and not of 92f43582.
    public static boolean isIn(StoredBackup backup) {
        return !files(backup, FILE).isEmpty();
    }

    /// Reads the settings of a backup that has them.
    ///
    /// @throws FailedException if they are damaged, or of a later format
    public static SavedSettings read(StoredBackup backup) {
        var file = verified(backup, files(backup, FILE).getFirst());
        try {
            var tree = LimitedParser.tree(file.files().readAll(FILE));
            int version = tree.path("version").asInt(0);
            if (version > VERSION) {
                throw new FailedException(Phrase.of("backupsettings.newer", version));
            }
            return Json.mapper().treeToValue(tree, SavedSettings.class);
        } catch (JacksonException e) {
            throw new FailedException(Phrase.of("backup.file.malformed", FILE));
        } catch (IOException e) {
            throw new FailedException(BackupVerifier.unreadable(file.name(), e));
        }
    }

    /// Returns the attachments whose path begins with a prefix, in the order of their download.
    public static List<BackupAttachment> files(StoredBackup backup, String prefix) {
        return backup.manifest().stream()
                .flatMap(one -> one.attachments().stream())
                .filter(one -> one.file().startsWith(prefix))
                .toList();
    }

    /// Reads an attachment, and returns it.
    ///
    /// @throws FailedException if it does not match its checksum
    public static StoredFile verified(StoredBackup backup, BackupAttachment attachment) {
        BackupVerifier.verify(backup.files(), attachment, _ -> {})
                .ifPresent(damage -> {
                    throw new FailedException(damage);
                });
        return new StoredFile(backup.files(), attachment.file(), attachment.bytes());
    }

    /// Returns whether a server key names the volume in which a member keeps images, exports or
    /// logs.
    public static boolean namesVolume(String key) {
        return key.matches("storage\\..+_volume");
    }

    /// Returns whether a server key names an address or a service of the site. None is restored.
    public static boolean isOfSite(String key) {
        return OF_OLD_SITE.matcher(key).matches();
    }

    /// Returns whether a server key could lock the user out, or admit clients that a plan cannot
    /// name. None is restored.
    public static boolean decidesAccess(String key) {
        return key.equals("core.trust_password") || KeyCautions.canLockOut(key);
    }

    /// Returns what a backup stores of a server key's value.
    public static String stored(String key, String value) {
        return (isOfSite(key) || decidesAccess(key)) && Secrets.isSecret(key, value)
                ? NOT_SAVED
                : value;
    }

    public static boolean isLocal(String key) {
        return LocalKeys.contains(key) || namesVolume(key);
    }

    /// Returns how the relative paths of an image's files begin.
    public static String filePrefix(Image image) {
        return "images/" + image.fingerprint() + ".";
    }

    /// Returns an image's first alias, or else the start of its fingerprint.
    public static String title(Image image) {
        return image.aliases().stream()
                .map(Image.Alias::name)
                .findFirst()
                .orElse(image.fingerprint().replaceFirst("(.{12}).*", "$1"));
    }

    public SavedSettings withImages(List<Image> others) {
        return new SavedSettings(version, config, memberConfig, members, clients, others);
    }

    @Override
    public String toString() {
        return "SavedSettings" + config.keySet();
    }
}
