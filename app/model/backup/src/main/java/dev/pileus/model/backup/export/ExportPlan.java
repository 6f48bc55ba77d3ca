package dev.pileus.model.backup.export;

import dev.pileus.client.BackupCalls.ExportOptions;
import dev.pileus.model.archives.ArchiveExport;
import dev.pileus.model.archives.ExportFile;
import dev.pileus.model.backup.run.LiveExport;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Exports an instance or a custom volume to a file on this computer. The file gets its name only
/// when it is complete, and the server keeps no backup.
///
/// @param subject an instance or a volume
/// @param replaces whether an existing file may be overwritten
/// @param live present if a running instance writes to the subject
public record ExportPlan(
        Entity subject,
        Path file,
        boolean withSnapshots,
        boolean replaces,
        StockCommands commands,
        Optional<LiveExport> live)
        implements StepPlan {
    private static final Map<String, String> COMPRESSIONS =
            Map.of(
                    "tar", "none", "gz", "gzip", "tgz", "gzip", "xz", "xz", "zst", "zstd", "bz2",
                    "bzip2");

    @Override
    public List<Effect> effects(ClusterImage image) {
        var effects = new ArrayList<>(live.map(LiveExport::interruptions).orElse(List.of()));
        if (replaces) {
            effects.add(Effect.overwritten(Affected.Type.FILE.named(file.toString())));
        }
        return effects;
    }

    @Override
    public List<Remark> obstacles() {
        return live.map(export -> export.obstacles(compression())).orElse(List.of());
    }

    private String title() {
        return new InstanceKey(subject.project(), subject.name()).title();
    }

    @Override
    public String key() {
        return "exports.export.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(title(), file.toString());
    }

    @Override
    public boolean isNoticed() {
        return live.filter(export -> !export.interruptions().isEmpty()).isPresent();
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return Optional.of(Phrase.of("exports.export.replace", file.toString()))
                .filter(_ -> replaces);
    }

    @Override
    public String effectHead() {
        return "exports.file";
    }

    @Override
    public List<Step> steps() {
        var action = Phrase.of(withSnapshots ? "exports.export.with" : "exports.export.without");
        return List.of(
                new Step(
                        title(),
                        action,
                        Phrase.verbatim(file.toString()),
                        command(),
                        new Export(this)));
    }

    /// Returns the compression algorithm that matches the file's extension; empty for the server's
    /// default.
    private String compression() {
        var name = file.toString().toLowerCase(Locale.ROOT);
        return COMPRESSIONS.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "");
    }

    private String command() {
        var command =
                subject instanceof Entity.Volume volume
                        ? commands.command("storage volume export")
                                .arguments(
                                        commands.named(volume.pool()),
                                        volume.name(),
                                        file.toString())
                                .flag("--target", volume.location())
                        : commands.command("export")
                                .arguments(commands.named(subject.name()), file.toString());
        if (!withSnapshots) {
            command.flag(subject instanceof Entity.Volume ? "--volume-only" : "--instance-only");
        }
        return command.flag("--compression", compression()).project(subject.project()).line();
    }

    private void export(StepContext context) {
        var target = new ExportFile(file, replaces);
        if (live.isPresent()) {
            target.write(draft -> live.get().write(context, draft, compression(), withSnapshots));
        } else {
            var options = new ExportOptions(withSnapshots, compression());
            new ArchiveExport(context.server(), ArchiveExport.sourceOf(subject), options)
                    .save(target, context);
        }
    }

    private record Export(ExportPlan plan) implements Task {
        @Override
        public void run(StepContext context) {
            plan.export(context);
        }
    }
}
