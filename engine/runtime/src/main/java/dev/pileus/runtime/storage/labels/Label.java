package dev.pileus.runtime.storage.labels;

import dev.pileus.api.ApiException;
import dev.pileus.domain.storage.VolumeName;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/// Records which volume or snapshot a ZFS dataset or LVM logical volume holds. Its text is stored
/// in a ZFS user property or an LVM tag, and has only characters that both accept.
public sealed interface Label {
    /// The version of the label format, which begins each label's text.
    String VERSION = "v1";

    Label UNUSED = new Unused();

    String text();

    /// The label of the dataset or logical volume that holds a volume's current files.
    ///
    /// @param volumeId stays the same when the volume is renamed or gets other files
    /// @param generation increases when the volume's storage is replaced; if several labels have
    ///   the same volume ID, the highest generation is the valid one
    record Volume(VolumeName name, String volumeId, long generation) implements Label {
        @Override
        public String text() {
            var kind = name.kind().name().toLowerCase(Locale.ROOT);
            return String.join(
                    "/", VERSION, kind, escape(name.name()), volumeId, Long.toString(generation));
        }
    }

    /// The label of a snapshot of the volume with the ID `volumeId`.
    ///
    /// @param generation of a volume's snapshots with one name, only the highest is valid
    record Snapshot(String name, String volumeId, long generation) implements Label {
        @Override
        public String text() {
            return String.join(
                    "/", VERSION, "snapshot", escape(name), volumeId, Long.toString(generation));
        }
    }

    /// The label of a dataset or logical volume that is a temporary working copy, or is deleted but
    /// not yet destroyed.
    record Unused() implements Label {
        @Override
        public String text() {
            return VERSION + "/unused";
        }
    }

    /// Parses a label from its stored text, as written by [#text].
    ///
    /// @throws ApiException 500 for any other text, since ignoring it would hide a volume
    static Label parse(String text) {
        if (text.equals(UNUSED.text())) {
            return UNUSED;
        }
        var parts = List.of(text.split("/", -1));
        if (parts.size() != 5 || !parts.getFirst().equals(VERSION)) {
            throw unknown(text);
        }
        try {
            var name = URLDecoder.decode(parts.get(2).replace('#', '%'), StandardCharsets.UTF_8);
            var generation = Long.parseLong(parts.get(4));
            if (parts.get(1).equals("snapshot")) {
                return new Snapshot(name, parts.get(3), generation);
            }
            var kind = VolumeName.Kind.valueOf(parts.get(1).toUpperCase(Locale.ROOT));
            return new Volume(new VolumeName(kind, name), parts.get(3), generation);
        } catch (IllegalArgumentException e) {
            throw unknown(text);
        }
    }

    private static ApiException unknown(String text) {
        return new ApiException(
                500,
                "The volume label \"%s\" is damaged, or a later version wrote it".formatted(text));
    }

    /// Writes each byte but ASCII letters, digits and `_.-` as `#` and two hex digits.
    private static String escape(String name) {
        var text = new StringBuilder();
        for (var next : name.getBytes(StandardCharsets.UTF_8)) {
            if (next > 0 && (Character.isLetterOrDigit(next) || "_.-".indexOf(next) >= 0)) {
                text.append((char) next);
            } else {
                text.append('#').append(HexFormat.of().toHexDigits(next));
            }
        }
        return text.toString();
    }
}
