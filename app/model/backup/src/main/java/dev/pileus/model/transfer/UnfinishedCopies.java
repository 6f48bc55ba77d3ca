package dev.pileus.model.transfer;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.StorageVolume;
import dev.pileus.base.Sha256;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Names, marks and deletes the instances and volumes that wait to become one copy. A name tells
/// the copy and the begin of its run, so that a later run can delete what a killed one has left.
/// Methods that change something block.
record UnfinishedCopies(TransferSurvey survey, ServerApi target, Instant begun) {
    /// Holds the temporary name, so that a renamed instance or volume does not count as marked.
    static final String KEY = "user.pileus.incoming";

    private static final Logger LOG = LoggerFactory.getLogger(UnfinishedCopies.class);

    /// Returns the instance of this run. The names of its volumes add `-NUMBER`.
    InstanceKey own() {
        return new InstanceKey(survey.options().copy().project(), prefix() + begun.toEpochMilli());
    }

    private String prefix() {
        var hash = Sha256.hex(survey.options().copy().title().getBytes(StandardCharsets.UTF_8));
        return "pileus-incoming-" + hash.substring(0, 8) + "-";
    }

    void mark(Entity.Volume volume) {
        set(volume, volume.name());
    }

    void unmark(Entity.Volume volume) {
        set(volume, "");
    }

    private void set(Entity.Volume volume, String mark) {
        // A patch without the description would erase it.
        var description = VolumeReading.read(target, volume).volume().description();
        target.volumes()
                .change(
                        volume.project(),
                        volume.pool(),
                        volume.location(),
                        volume.name(),
                        new ConfigUpdate(description, Map.of(KEY, mark)));
    }

    /// Deletes what this run has made; returns false if something may remain.
    boolean deleteOwn() {
        var name = own().name();
        return delete(List.of(own()), volume -> volume.name().startsWith(name + "-"));
    }

    /// Deletes what runs that began some time before this one have left, unless it was used.
    void deleteOlder(Duration age) {
        var instances =
                survey.target().image().instances().stream()
                        .filter(left -> left.project().equals(own().project()) && !left.isUp())
                        .filter(left -> isLeft(left.name(), left.config(), age, left.lastUsedAt()))
                        .map(InstanceKey::of)
                        .toList();
        delete(instances, left -> isLeft(left.name(), left.config(), age, Instant.EPOCH));
    }

    /// Returns whether an earlier run has made and marked something that has not run since. An
    /// import has the last start of its original.
    private boolean isLeft(String name, Map<String, String> config, Duration age, Instant started) {
        var parts = Pattern.compile(prefix() + "(\\d{1,15})(-\\d+)?").matcher(name);
        if (!parts.matches() || !name.equals(config.get(KEY))) {
            return false;
        }
        var made = Instant.ofEpochMilli(Long.parseLong(parts.group(1)));
        return made.plus(age).toEpochMilli() < begun.toEpochMilli() && started.isBefore(made);
    }

    private boolean delete(List<InstanceKey> instances, Predicate<StorageVolume> volumes) {
        try {
            for (var key : instances) {
                if (InstanceReading.find(target, key).isPresent()) {
                    CopySwap.delete(StepContext.detached(target), key);
                }
            }
            for (var volume : survey.volumes()) {
                var place = volume.place();
                target.volumes().list(place.project(), place.pool()).stream()
                        .filter(left -> volumes.test(left) && left.usedBy().isEmpty())
                        .map(left -> VolumeReading.inProject(left, place.project()))
                        .forEach(left -> target.volumes().delete(place.pool(), left));
            }
            return true;
        } catch (ClientException | FailedException failure) {
            LOG.warn("Cannot delete the unfinished copies {}*", prefix(), failure);
            return false;
        }
    }
}
