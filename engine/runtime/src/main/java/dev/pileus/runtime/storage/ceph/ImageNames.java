package dev.pileus.runtime.storage.ceph;

import dev.pileus.domain.storage.VolumeName;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Names RBD images and snapshots as Incus does: `container_NAME`, `custom_PROJECT_NAME`,
/// `image_FINGERPRINT_FILESYSTEM` and `@snapshot_NAME`. Bytes that `rbd` could misread are
/// percent-encoded.
///
/// @param filesystem the pool's default, which the volumes of images have
record ImageNames(String filesystem) {
    /// The name prefix of the short-lived RBD clones through which snapshots are read.
    static final String VIEW = "pileus_view_";

    /// The name of the RBD snapshot of an unpacked instance image, from which instances are cloned.
    static final String READONLY = "readonly";

    /// The name of the RBD snapshot that exists while an unmounted file system is resized.
    static final String RESIZING = "resizing";

    private static final String SNAPSHOT = "snapshot_";
    private static final Pattern ENCODED = Pattern.compile("([\\w.:+=,~-]|%[0-9A-F]{2})+");

    String image(VolumeName volume) {
        return prefix(volume.kind()) + encode(volume.name()) + suffix(volume.kind());
    }

    /// Returns the name of the volume that an RBD image holds; empty unless the RBD image is named
    /// for the given volume kind (container, custom or image).
    Optional<String> volume(VolumeName.Kind kind, String image) {
        return between(prefix(kind), image, suffix(kind));
    }

    /// Returns the volume that an image holds, whatever its kind and file system.
    static Optional<VolumeName> volume(String image) {
        var names = new ImageNames(image.substring(image.lastIndexOf('_') + 1));
        return Stream.of(VolumeName.Kind.values())
                .flatMap(kind ->
                        names.volume(kind, image).map(name -> new VolumeName(kind, name)).stream())
                .findFirst();
    }

    static String snapshot(String name) {
        return SNAPSHOT + encode(name);
    }

    /// Returns the name that users know a snapshot by; empty for the driver's own snapshots.
    static Optional<String> snapshotName(String snapshot) {
        return between(SNAPSHOT, snapshot, "");
    }

    /// Returns whether an image has a name that Incus, LXD or the engine give to volumes.
    static boolean isVolume(String image) {
        return image.matches("(zombie_)?(container|custom|image|virtual-machine)_.*");
    }

    /// Returns whether an RBD image holds no user data: it is a clone for reading a snapshot, a
    /// cached instance image, or a temporary volume named `.incoming.*` or `.snapshot.*`.
    static boolean isDisposable(String image) {
        return image.startsWith(VIEW)
                || image.matches(
                        "image_(\\p{XDigit}{64}|\\.[a-z]+\\.\\d+)_\\w+|(container|custom)_\\.(incoming|snapshot)\\.\\d+");
    }

    private static String prefix(VolumeName.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT) + "_";
    }

    private String suffix(VolumeName.Kind kind) {
        return kind == VolumeName.Kind.IMAGE ? "_" + filesystem : "";
    }

    private static Optional<String> between(String prefix, String text, String suffix) {
        if (text.length() <= prefix.length() + suffix.length()
                || !text.startsWith(prefix)
                || !text.endsWith(suffix)) {
            return Optional.empty();
        }
        return Optional.of(text.substring(prefix.length(), text.length() - suffix.length()))
                .filter(ENCODED.asMatchPredicate())
                .map(encoded ->
                        URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.UTF_8));
    }

    private static String encode(String name) {
        var encoded = new StringBuilder();
        for (var octet : name.getBytes(StandardCharsets.UTF_8)) {
            var plain = Character.toString(octet & 0xff);
            encoded.append(ENCODED.matcher(plain).matches() ? plain : "%%%02X".formatted(octet));
        }
        return encoded.toString();
    }
}
