package dev.pileus.domain.storage;

import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/// Names a volume within its pool.
///
/// @param name an instance's or custom volume's name with its project prefix, if any; an image's
///   fingerprint; or a temporary name of the form `.PURPOSE.ROW`. Up to 255 bytes of any characters
///   but slashes and white space.
public record VolumeName(Kind kind, String name) {
    private static final Pattern TEMPORARY = Pattern.compile("\\.[a-z]+\\.(\\d{1,18})");

    /// The types of volumes. Each has its own set of names.
    public enum Kind {
        CONTAINER,
        CUSTOM,
        IMAGE
    }

    /// Why a volume or snapshot has a temporary name.
    public enum Purpose {
        /// Marks a volume that is being filled, and may be incomplete, or a copy that is being
        /// sent.
        INCOMING,
        /// Marks a complete copy whose files are to replace those of the original volume.
        RESTORED,
        /// Marks a clone of a volume that receives the differences of a `copy --refresh`.
        REFRESH,
        /// Marks a volume or snapshot that is being renamed, moved or deleted.
        MOVING,
        /// Marks a temporary snapshot that is being exported. Also marks the empty marker volume
        /// that exists while an instance is frozen for a snapshot or copy, so that crash recovery
        /// unfreezes the instance.
        SNAPSHOT,
        /// Marks a volume that holds the files from before a restore. Only earlier releases create
        /// it.
        ASIDE,

        /// Marks the empty volume that holds a root disk's own quota while that is raised for a
        /// start.
        QUOTA,
        /// Marks a volume whose deletion has been committed.
        DISCARDED;

        /// Returns the temporary name `.PURPOSE.ROW`. It holds the database row ID of the instance,
        /// volume or snapshot, so that it is still found after a rename.
        public String of(long row) {
            return prefix() + row;
        }

        /// Returns whether a name is a temporary one of this purpose.
        public boolean marks(String name) {
            return name.startsWith(prefix()) && TEMPORARY.matcher(name).matches();
        }

        private String prefix() {
            return "." + name().toLowerCase(Locale.ROOT) + ".";
        }
    }

    public static VolumeName container(String handle) {
        return new VolumeName(Kind.CONTAINER, handle);
    }

    /// Returns the name of a custom volume.
    ///
    /// @param owner the project that owns the volume
    public static VolumeName custom(String owner, String volume) {
        return new VolumeName(Kind.CUSTOM, owner + "_" + volume);
    }

    /// Returns the row ID in a temporary name; empty for other names.
    public OptionalLong owner() {
        var match = TEMPORARY.matcher(name);
        return match.matches()
                ? OptionalLong.of(Long.parseLong(match.group(1)))
                : OptionalLong.empty();
    }

    public boolean isTemporary() {
        return owner().isPresent();
    }
}
