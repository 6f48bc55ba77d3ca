package dev.pileus.model.backup.internal;

import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.client.internal.exports.ExportSource;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// The expected sizes of a backup's archives, and the free space for them in the folder and on the
/// members. What cannot be found out is absent, and is reported as unknown.
///
/// @param sizes in bytes, by label
/// @param staged by member, the labels of the archives that it stores before their download
/// @param memberFree by member, the free bytes where it stores them
record BackupRoom(
        Map<String, Long> sizes,
        int unsized,
        OptionalLong folderFree,
        Map<String, List<String>> staged,
        Map<String, Long> memberFree) {
    private static final int NAMED = 5;

    static BackupRoom read(ServerApi api, BackupSurvey survey, BackupSettings settings) {
        var previous = previous(survey, settings.folder());
        var sizes = new HashMap<String, Long>();
        SurveyReads.byKey(
                        survey.candidates(),
                        one ->
                                Optional.ofNullable(previous.get(one.label()))
                                        .filter(item ->
                                                item.file()
                                                        .endsWith(one.format(settings).extension()))
                                        .map(BackupItem::bytes)
                                        .or(() -> usage(api, one)))
                .forEach((one, size) -> sizes.put(one.label(), size));
        // The member that is asked exports the volumes of shared pools.
        var asked = survey.server().environment().serverName();
        var staged =
                survey.candidates().stream()
                        .filter(one -> !survey.streams(one.format(settings)))
                        .collect(
                                Collectors.groupingBy(
                                        one -> one.member().isEmpty() ? asked : one.member(),
                                        TreeMap::new,
                                        Collectors.mapping(
                                                BackupCandidate::label, Collectors.toList())));
        var memberFree =
                SurveyReads.byKey(
                        staged.keySet(),
                        member ->
                                stagingFree(api, survey, survey.members().isEmpty() ? "" : member));
        return new BackupRoom(
                sizes,
                survey.candidates().size() - sizes.size(),
                free(settings.folder()),
                staged,
                memberFree);
    }

    /// Returns the free bytes of a folder, or else of its parent. Some shares report no capacity.
    static OptionalLong free(Path folder) {
        var existing = (Files.exists(folder) ? folder : folder.resolveSibling("")).toFile();
        return existing.getTotalSpace() > 0
                ? OptionalLong.of(existing.getUsableSpace())
                : OptionalLong.empty();
    }

    /// Returns the items of the cluster's last complete backup, by label.
    private static Map<String, BackupItem> previous(BackupSurvey survey, Path folder) {
        if (!Files.isDirectory(folder) || !Files.isReadable(folder)) {
            return Map.of();
        }
        var certificate = survey.server().environment().certificateFingerprint();
        return new BackupFolder(folder)
                .stream()
                        .filter(StoredBackup::isComplete)
                        .flatMap(one -> one.manifest().stream())
                        .filter(one -> one.cluster().certificate().equals(certificate))
                        .limit(1)
                        .flatMap(one -> one.items().stream())
                        .collect(
                                Collectors.toMap(
                                        BackupItem::label,
                                        Function.identity(),
                                        (first, _) -> first));
    }

    private static Optional<Long> usage(ServerApi api, BackupCandidate one) {
        var source = one.source();
        return SurveyReads.optional(() ->
                        api.collections()
                                .at(source.member())
                                .get(source.path("state"), one.project(), JsonNode.class)
                                .value())
                .map(state ->
                        state.at(one.volume() == null ? "/disk/root/usage" : "/usage/used")
                                .asLong(0))
                .filter(bytes -> bytes > 0);
    }

    /// Asks for the free space of the volume for exports, or else of a `dir` pool in the daemon's
    /// directory. No request tells that of the directory itself.
    private static Optional<Long> stagingFree(ServerApi api, BackupSurvey survey, String member) {
        var volume =
                survey.reachable()
                        .getOrDefault(member, Map.of())
                        .getOrDefault(BackupSurvey.STAGING_VOLUME, "")
                        .split("/", 2);
        if (volume.length == 2) {
            var path =
                    new ExportSource(Project.DEFAULT, volume[0], member, volume[1]).path("state");
            return SurveyReads.optional(() ->
                            api.collections()
                                    .at(member)
                                    .get(path, Project.DEFAULT, JsonNode.class)
                                    .value()
                                    .path("usage"))
                    .flatMap(usage -> {
                        long quota = usage.path("total").asLong(0);
                        long left =
                                quota > 0 ? quota - usage.path("used").asLong(0) : Long.MAX_VALUE;
                        return poolFree(api, member, volume[0]).map(free -> Math.min(free, left));
                    });
        }
        return survey.inventory().pools().stream()
                .filter(pool -> pool.driver().equals("dir"))
                .map(StoragePool::name)
                .filter(pool ->
                        SurveyReads.optional(() -> api.storagePools().getAt(member, pool))
                                .filter(own ->
                                        own.config()
                                                .getOrDefault("source", "")
                                                .endsWith("/storage-pools/" + pool))
                                .isPresent())
                .findFirst()
                .flatMap(pool -> poolFree(api, member, pool));
    }

    private static Optional<Long> poolFree(ServerApi api, String member, String pool) {
        return SurveyReads.optional(() -> api.storagePools().usage(member, pool).space())
                .filter(space -> space.total() > 0)
                .map(space -> space.total() - space.used());
    }

    /// Returns the verdicts on both sides. A shortage is a caution, since sizes are estimates.
    List<Remark> remarks() {
        return Stream.concat(Stream.of(inFolder()), onMembers()).toList();
    }

    private Remark inFolder() {
        if (folderFree.isEmpty()) {
            return Remark.neutral("backup.room.folder.unknown");
        }
        var needed = new Phrase.Bytes(sizes.values().stream().mapToLong(Long::longValue).sum());
        var free = new Phrase.Bytes(folderFree.getAsLong());
        if (needed.amount() > free.amount()) {
            return Remark.caution("backup.room.folder.short", needed, free);
        }
        return unsized > 0
                ? Remark.neutral("backup.room.folder.unsized", unsized, free)
                : Remark.neutral("backup.room.folder.fits", needed, free);
    }

    private Stream<Remark> onMembers() {
        var remarks = new ArrayList<Remark>();
        var unknown = new ArrayList<String>();
        staged.forEach((member, labels) -> {
            long needed =
                    labels.stream()
                            .map(label -> sizes.getOrDefault(label, 0L))
                            .sorted(Comparator.reverseOrder())
                            .limit(ExportQueue.PER_MEMBER)
                            .mapToLong(Long::longValue)
                            .sum();
            var free = memberFree.get(member);
            if (free != null && needed > free) {
                remarks.add(
                        Remark.caution(
                                "backup.room.member.short",
                                member,
                                new Phrase.Bytes(needed),
                                new Phrase.Bytes(free)));
            } else if (free == null || !sizes.keySet().containsAll(labels)) {
                unknown.add(member);
            }
        });
        if (!unknown.isEmpty()) {
            remarks.add(
                    Remark.neutral(
                            "backup.room.member.unknown", Phrase.firstOf(unknown, NAMED, ", ")));
        }
        return remarks.isEmpty()
                ? Stream.of(
                        Remark.neutral(
                                staged.isEmpty()
                                        ? "backup.room.member.none"
                                        : "backup.room.member.fits"))
                : remarks.stream();
    }
}
