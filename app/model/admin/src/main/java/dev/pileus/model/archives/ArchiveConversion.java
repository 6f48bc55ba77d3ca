package dev.pileus.model.archives;

import dev.pileus.api.backups.BackupMetadata;
import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.base.tar.TarEditor;
import dev.pileus.base.tar.TarEntry;
import dev.pileus.base.tar.TarReader;
import dev.pileus.base.tar.TarRewriter;
import dev.pileus.client.BackupCalls.ArchiveWriter;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/// Brings an archive into the form that every server imports, while it is uploaded. LXD 6.4 and
/// later describe its content in format 2, and current releases of 5.21 and 6 leave out
/// `backup.yaml`. Incus and LXD 5.0 need that file, and format 1.
public final class ArchiveConversion {
    public static final String INDEX = "backup/index.yaml";

    private static final Set<String> CONFIG_FILES =
            Set.of("backup/container/backup.yaml", "backup/virtual-machine/backup.yaml");

    private ArchiveConversion() {}

    /// Returns the text of the index, which is the first entry; empty if that is another file.
    public static String index(ArchiveSource file) throws IOException {
        try (var bytes = file.open();
                var plain = Decompression.of(bytes)) {
            var tar = new TarReader(plain);
            var first = tar.next().filter(entry -> entry.name().equals(INDEX));
            return first.isPresent() ? TarEditor.text(tar, first.get()) : "";
        }
    }

    /// Returns whether an archive comes from LXD 5.21 or later, which give each volume a UUID.
    /// False if this computer cannot read its index. Blocks.
    public static boolean isOfNewerLxd(ArchiveSource file) {
        try {
            var config = BackupMetadata.inFormatOne(YamlReader.read(index(file)).get("config"));
            return !config.get("volume").get("config").get("volatile.uuid").isNull();
        } catch (IOException | FailedException | YamlException unreadable) {
            return false;
        }
    }

    /// Returns the writer of the converted archive.
    ///
    /// @param progress receives the number of bytes read from the file
    /// @param edit changes the texts of `index.yaml` and `backup.yaml`, once they have format 1
    public static ArchiveWriter writer(
            ArchiveSource file, LongConsumer progress, UnaryOperator<String> edit) {
        return upload -> {
            try (var bytes = file.open();
                    var plain = Decompression.of(ArchiveTransfer.reporting(bytes, progress));
                    var packed = new FastGzip(upload)) {
                copy(new TarRewriter(plain, packed), edit);
                // Reads to the end, where gzip verifies its checksum.
                plain.transferTo(OutputStream.nullOutputStream());
            } catch (YamlException invalid) {
                throw new FailedException(
                        Phrase.of("restore.import.invalid", ErrorTexts.of(invalid)));
            }
        };
    }

    private static void copy(TarRewriter tar, UnaryOperator<String> edit) throws IOException {
        var missing = new HashMap<String, YamlNode>();
        for (var next = tar.next(); next.isPresent(); next = tar.next()) {
            var name = next.get().type() == TarEntry.Type.FILE ? next.get().name() : "";
            if (name.equals(INDEX)) {
                var index = YamlReader.read(tar.text(next.get()));
                var converted = new LinkedHashMap<>(index.entries());
                converted.computeIfPresent("config", (_, old) -> BackupMetadata.inFormatOne(old));
                tar.add(name, edit.apply(YamlWriter.write(converted)));
                var configFile = "backup/" + index.get("type").text() + "/backup.yaml";
                if (CONFIG_FILES.contains(configFile) && index.get("config").isMap()) {
                    missing.put(configFile, index.get("config"));
                }
            } else if (CONFIG_FILES.contains(name)) {
                tar.add(name, configText(YamlReader.read(tar.text(next.get())), edit));
                missing.remove(name);
            } else {
                tar.copy();
            }
        }
        for (var file : missing.entrySet()) {
            tar.add(file.getKey(), configText(file.getValue(), edit));
        }
        tar.finish();
    }

    private static String configText(YamlNode config, UnaryOperator<String> edit) {
        return edit.apply(YamlWriter.write(BackupMetadata.inFormatOne(config)));
    }

    /// Compresses again, since servers store the upload on their system disk before they unpack it.
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream output) throws IOException {
            super(output, Decompression.BUFFER);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
