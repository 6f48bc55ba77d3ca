package dev.pileus.model.backup.putback;

import dev.pileus.client.sftp.FileAttributes;
import dev.pileus.model.backup.files.FileIndex;
import dev.pileus.model.backup.files.ItemArchive;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Plans to put files back into `web` without a server.
public final class PutBackSamples {
    private PutBackSamples() {}

    public static PutBackRequest request(ItemArchive archive, String... paths) {
        return new PutBackRequest(
                BackupLocation.of(archive.backup().store(), archive.backup().name()),
                archive.item().label(),
                new InstanceKey("default", "web"),
                List.of(paths));
    }

    /// Returns the facts for an instance that has the given files and disks.
    public static PlanFacts facts(
            PutBackRequest request,
            ItemArchive archive,
            ClusterImage image,
            Map<String, FileAttributes> present,
            List<String> disks)
            throws IOException {
        var index = FileIndex.scan(archive, _ -> {});
        var comparison = request.comparison(index, disks);
        var changes = comparison.compare(path -> Optional.ofNullable(present.get(path)));
        return PlanFacts.of(image, "")
                .with(
                        request,
                        new PutBackTask(request.instance(), index, comparison, changes, List.of()));
    }
}
