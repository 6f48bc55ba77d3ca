package dev.pileus.model.backup.restore;

import dev.pileus.model.archives.twins.TwinDevices;
import dev.pileus.model.archives.twins.Twins;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.instances.copies.DeviceFilters;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/// Keeps what is restored apart from the instances and volumes that the target has already.
public final class RestoreNamesakes {
    static final String ON_OTHER_MEMBER = "transfer.volume.namesake";
    private static final String ON_SILENT = "restore.item.onSilent";
    private static final String OTHER_ARCHIVE = "restore.item.otherArchive";
    private static final String INTERRUPTED = "restore.item.otherInterrupted";

    private final TargetSurvey survey;

    RestoreNamesakes(TargetSurvey survey) {
        this.survey = survey;
    }

    /// Returns whether a remark is one of the cautions of this class.
    public static boolean isAdvice(Remark remark) {
        return remark.headline() instanceof Phrase.Keyed keyed
                && Set.of(ON_SILENT, ON_OTHER_MEMBER, OTHER_ARCHIVE, INTERRUPTED)
                        .contains(keyed.key());
    }

    /// Returns how a twin differs from its original.
    ///
    /// @param devices those that it would have otherwise, with those of its profiles
    static List<Remark> ofTwin(
            String title, ConfigRewrite.Twin twin, Map<String, Map<String, String>> devices) {
        var remarks = new ArrayList<Remark>();
        remarks.add(Remark.neutral("restore.note.identity", title));
        remarks.add(Remark.neutral("copies.twin.autostart", title));
        if (twin == ConfigRewrite.Twin.BESIDE) {
            TwinDevices.losses(title, devices).ifPresent(remarks::add);
            var disks = DeviceFilters.names(devices, ExternalDisks::isWritable);
            if (!disks.isEmpty()) {
                remarks.add(
                        Remark.caution("restore.note.readOnly", title, RestoreDraft.some(disks)));
            }
        }
        return remarks;
    }

    /// Returns a caution for each silent member that has instances of these names.
    List<Remark> onSilentMembers(List<BackupItem> instances) {
        var image = survey.image();
        var names = new TreeMap<String, List<String>>();
        for (var item : instances) {
            var key = new InstanceKey(item.project(), item.name());
            image.instance(key)
                    .flatMap(instance -> image.member(instance.location()))
                    .filter(MemberImage::isSilent)
                    .ifPresent(member ->
                            names.computeIfAbsent(member.name(), _ -> new ArrayList<>())
                                    .add(key.title()));
        }
        return names.entrySet().stream()
                .map(member ->
                        Remark.caution(
                                ON_SILENT, member.getKey(), RestoreDraft.some(member.getValue())))
                .toList();
    }

    /// Returns whether a restored instance is a twin. Its original may have been renamed since the
    /// backup, or replaced by another instance of its name.
    ConfigRewrite.Twin twin(BackupItem item, ImportTarget target) {
        var key = new InstanceKey(item.project(), item.name());
        var uuid = RestoreScope.instance(item).volatileKey(Twins.UUID_KEY);
        for (var present : survey.image().instances()) {
            boolean isOriginal =
                    InstanceKey.of(present).equals(key)
                            || (!uuid.isEmpty()
                                    && uuid.equals(present.volatileKey(Twins.UUID_KEY)));
            if (isOriginal && !InstanceKey.of(present).equals(target.key())) {
                return ConfigRewrite.Twin.BESIDE;
            }
        }
        return key.equals(target.key()) ? ConfigRewrite.Twin.NO : ConfigRewrite.Twin.APART;
    }

    /// Derives an unused UUID, so that planning again gives an equal plan.
    String unusedUuid(BackupItem item, ImportTarget target) {
        var used =
                survey.image().instances().stream()
                        .map(instance -> instance.volatileKey(Twins.UUID_KEY))
                        .toList();
        return Stream.iterate(item.sha256() + target.name(), seed -> seed + "+")
                .map(seed ->
                        UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8)).toString())
                .filter(uuid -> !used.contains(uuid))
                .findFirst()
                .orElseThrow();
    }

    /// Returns a caution if an unfinished restore has imported the volume from another archive. The
    /// entry of an interrupted import also matches any later volume of that name.
    Optional<Remark> fromOtherArchive(BackupItem volume, ImportTarget target) {
        return Optional.ofNullable(survey.earlier().get(ApiObject.of(volume.kind(), target)))
                .filter(entry -> !entry.archive().equals(volume.sha256()))
                .map(entry -> entry.done() ? OTHER_ARCHIVE : INTERRUPTED)
                .map(key -> Remark.caution(key, target.key().title()));
    }
}
