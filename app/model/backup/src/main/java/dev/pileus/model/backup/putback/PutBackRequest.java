package dev.pileus.model.backup.putback;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.backup.files.ArchivedFile;
import dev.pileus.model.backup.files.FileIndex;
import dev.pileus.model.backup.restore.BackupChoice;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.instances.files.FileTransfer;
import java.util.ArrayList;
import java.util.List;

/// A request to put files and folders of a backup back into an instance, at their paths.
///
/// @param archive `PROJECT/NAME` of the instance in the backup
/// @param paths absolute, and below the root
@JsonTypeName("put-back")
public record PutBackRequest(
        BackupLocation from, String archive, InstanceKey instance, List<String> paths)
        implements PlanRequest, Need<PutBackTask> {
    public PutBackRequest {
        paths = List.copyOf(paths);
    }

    @Override
    public Subject subject() {
        return new Entity.Instance(instance.project(), instance.name());
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of(this);
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.FILES, subject()).onMembersOf(subject(), facts.image());
    }

    @Override
    public PlannedChange draft(PlanFacts facts) {
        return PutBackPlan.of(this, facts.get(this), facts.image());
    }

    @Override
    public boolean plansRemainder() {
        return false;
    }

    @Override
    public PutBackTask read(Sources sources, ClusterImage image) {
        var backup = BackupChoice.find(from, sources);
        var index = FileIndex.scan(InstanceCopy.archive(backup, archive), _ -> {});
        return read(index, sources, image);
    }

    /// Compares the instance with an archive whose index has been read; blocks.
    public PutBackTask read(FileIndex index, Sources sources, ClusterImage image) {
        var server = sources.connection().api();
        var files = server.instances().files(instance.project(), instance.name());
        var disks = FileTransfer.disks(image, instance).stream().map(files::realPath).toList();
        var comparison = comparison(index, disks);
        return new PutBackTask(
                instance,
                index,
                comparison,
                PutBackTask.overSftp(server, instance, sftp -> comparison.compare(sftp::lstat)),
                index.source().failedTests(sources.book().directory()));
    }

    FileComparison comparison(FileIndex index, List<String> disks) {
        var parents = new ArrayList<ArchivedFile>();
        var real = paths.stream().map(path -> index.find(path).path()).sorted().toList();
        var chosen = real.stream().flatMap(path -> index.tree(path).stream()).distinct().toList();
        for (var path : real) {
            for (int end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) {
                parents.add(index.find(path.substring(0, end)));
            }
        }
        return new FileComparison(
                parents.stream().distinct().filter(one -> !chosen.contains(one)).toList(),
                chosen,
                disks);
    }
}
