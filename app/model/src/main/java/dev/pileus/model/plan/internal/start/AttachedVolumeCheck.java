package dev.pileus.model.plan.internal.start;

import dev.pileus.api.Project;
import dev.pileus.model.plan.internal.start.Arrival.Device;
import dev.pileus.model.plan.internal.start.StartRisk.Cause;
import dev.pileus.model.store.ClusterImage;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Finds the volumes of local pools that an instance needs and its target lacks. A volume of the
/// same name on the target satisfies the server.
record AttachedVolumeCheck(ClusterImage image) implements StartCheck {
    private static final String CUSTOM = "/volumes/custom/";

    @Override
    public boolean coversCopy() {
        return image.capabilities().checksVolumesBeforeMove();
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        return arrival.devices("disk")
                .filter(disk -> arrival.moves() && !disk.migrates() && isMissing(arrival, disk))
                .map(disk ->
                        Cause.certain("plan.start.volume", disk.get("pool") + "/" + volume(disk)))
                .map(cause -> coversCopy() ? cause.duringCopy() : cause);
    }

    private boolean isMissing(Arrival arrival, Device disk) {
        var project =
                image.definitions().home(arrival.instance().project(), "features.storage.volumes");
        return image.definitions()
                .pool(disk.get("pool"))
                .filter(pool -> !image.capabilities().isShared(pool))
                .filter(pool ->
                        pool.usedBy().stream()
                                .noneMatch(
                                        url -> names(url, project, volume(disk), arrival.target())))
                .isPresent();
    }

    private static boolean names(String url, String project, String volume, String member) {
        if (!url.contains(CUSTOM)) {
            return false;
        }
        try {
            var uri = URI.create(url);
            var query = List.of(Objects.requireNonNullElse(uri.getQuery(), "").split("&", -1));
            var owner =
                    query.stream()
                            .filter(one -> one.startsWith("project="))
                            .findFirst()
                            .orElse("project=" + Project.DEFAULT);
            return String.valueOf(uri.getPath()).endsWith(CUSTOM + volume)
                    && query.contains("target=" + member)
                    && owner.equals("project=" + project);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /// Returns the volume's name, without the path inside it that a source may add.
    private static String volume(Device disk) {
        return disk.get("source").split("/", -1)[0];
    }
}
