package dev.pileus.model.transfer;

import dev.pileus.api.StorageVolume;
import dev.pileus.client.BackupCalls;
import dev.pileus.client.exports.DownloadReader;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.archives.ArchiveExport;
import dev.pileus.model.archives.IdMap;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.text.Phrase;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// An instance or a custom volume whose files are read through an export.
///
/// @param shifts by the directory of the archive to which each applies
record Exportable(ExportSource source, boolean isIso, Map<String, IdMap> shifts) {
    private static final String VOLUME = "volume";
    private static final Pattern SHIFTED =
            Pattern.compile("backup/(?:(container|snapshots/[^/]+)/rootfs(?:/|$)|volume)");

    static Exportable of(InstanceReading reading) {
        var instance = reading.instance();
        var shifts = new HashMap<>(Map.of("container", IdMap.of(instance.config())));
        reading.snapshots()
                .forEach(one -> shifts.put("snapshots/" + one.name(), IdMap.of(one.config())));
        return new Exportable(
                ExportSource.instance(instance.project(), instance.name()), false, shifts);
    }

    static Exportable of(VolumeReading reading) {
        var place = reading.entity();
        return new Exportable(
                ExportSource.volume(place.project(), place.pool(), place.location(), place.name()),
                reading.volume().contentType().equals(StorageVolume.ISO),
                Map.of(VOLUME, IdMap.of(reading.volume().config())));
    }

    Exportable renamed(UnaryOperator<String> naming) {
        var name = naming.apply(source.name());
        return new Exportable(
                new ExportSource(
                        source.project(), source.pool(), source.member(), name, source.bucket()),
                isIso,
                shifts);
    }

    boolean isShifted() {
        return shifts.values().stream().anyMatch(IdMap::shifts);
    }

    /// Reads an export without storing it on this computer; blocks. A server that cannot stream it
    /// stores it meanwhile.
    ///
    /// @throws FailedException if it is incomplete, or the user cancels
    ExportTree export(StepContext context) {
        return export(context, true);
    }

    /// Works as [#export], without the snapshots.
    ExportTree present(StepContext context) {
        return export(context, false);
    }

    private ExportTree export(StepContext context, boolean withSnapshots) {
        var options = new BackupCalls.ExportOptions(withSnapshots, isIso ? "none" : "gzip");
        var server = context.server();
        DownloadReader<ExportTree> reader = (content, _) -> read(content, context.stopped());
        boolean streams =
                !isIso && Capabilities.of(server.server().get()).archives().streamsExports();
        try {
            return new ArchiveExport(server, source, options).read(streams, reader);
        } catch (IOException truncated) {
            throw new FailedException(Phrase.of("backup.truncated"));
        }
    }

    /// Reads an export to its end.
    ExportTree read(InputStream export, BooleanSupplier stopped) throws IOException {
        var cancellable =
                new FilterInputStream(export) {
                    @Override
                    public int read(byte[] buffer, int offset, int length) throws IOException {
                        if (stopped.getAsBoolean()) {
                            throw new FailedException(Phrase.of("plan.stopped"));
                        }
                        return super.read(buffer, offset, length);
                    }
                };
        return isIso
                ? ExportTree.ofIso(cancellable)
                : ExportTree.ofArchive(cancellable, this::shift);
    }

    private IdMap shift(String name) {
        var tree = SHIFTED.matcher(name);
        return tree.lookingAt()
                ? shifts.getOrDefault(tree.group(1) == null ? VOLUME : tree.group(1), IdMap.NONE)
                : IdMap.NONE;
    }
}
