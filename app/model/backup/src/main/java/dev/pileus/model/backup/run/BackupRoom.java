package dev.pileus.model.backup.run;

import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.store.ArchiveFormat;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupListing;
import dev.pileus.model.backup.store.BackupNames;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The expected sizes of a backup's archives, and the free space for them in the folder and on the
/// members. What cannot be found out is absent, and is reported as unknown.
///
/// @param sizes in bytes, by label; all images count as one
/// @param partial the labels of the archives that hold more than their size accounts for
/// @param required the bytes without which the folder is refused
/// @param deduplicated whether the store takes only what has changed, which is unknown
/// @param staged by member, the labels of the archives that it stores before their download
/// @param doubled the labels of those that it stores with a temporary snapshot
/// @param previous by label, the newest archive in the folder
/// @param memberFree by member, the space where it stores them
record BackupRoom(
        Map<String, Long> sizes,
        Set<String> partial,
        int unsized,
        long required,
        OptionalLong folderFree,
        boolean deduplicated,
        Map<String, List<String>> staged,
        Set<String> doubled,
        Map<String, BackupItem> previous,
        Map<String, StagingSpace> memberFree) {
    private static final int NAMED = 5;

    static BackupRoom read(
            ServerApi api,
            BackupSurvey survey,
            CapturePlan capture,
            BackupSettings settings,
            BackupListing stored) {
        var previous = previous(survey, settings, stored);
        boolean deduplicated = stored.store().deduplicates();
        var sizes = new HashMap<String, Long>();
        previous.forEach((label, item) -> sizes.put(label, item.bytes()));
        // The run first removes the draft of a killed one, which frees an unknown amount.
        long required =
                sizes.isEmpty()
                                || stored.names().stream()
                                        .anyMatch(name -> name.endsWith(BackupNames.PARTIAL))
                        ? 0
                        : sizes.values().stream().mapToLong(Long::longValue).sum()
                                + survey.imageBytes();
        var others =
                survey.candidates().stream()
                        .filter(one -> !sizes.containsKey(one.label()))
                        .toList();
        var partial = new HashSet<String>();
        Reads.byKey(others, new DiskSizes(api, survey.inventory())::estimate)
                .forEach((one, estimate) -> {
                    sizes.put(one.label(), estimate.bytes());
                    if (estimate.partial()) {
                        partial.add(one.label());
                    }
                });
        var staged =
                survey.candidates().stream()
                        .filter(one ->
                                !survey.streams(
                                        capture.takesSnapshot(one)
                                                        || one.isUnpackedFor(stored.store())
                                                ? ArchiveFormat.GZIP
                                                : one.format(settings)))
                        .collect(
                                Collectors.groupingBy(
                                        survey::exporter,
                                        TreeMap::new,
                                        Collectors.mapping(
                                                BackupCandidate::label, Collectors.toList())));
        var memberFree =
                Reads.byKey(
                        staged.keySet(),
                        member ->
                                StagingSpace.read(
                                        api, survey, survey.members().isEmpty() ? "" : member));
        int unsized = survey.candidates().size() - sizes.size();
        sizes.put("/1.0/images", survey.imageBytes());
        return new BackupRoom(
                sizes,
                partial,
                unsized,
                required,
                stored.store().free(),
                deduplicated,
                staged,
                survey.candidates().stream()
                        .filter(capture::takesSnapshot)
                        .map(BackupCandidate::label)
                        .collect(Collectors.toSet()),
                previous,
                memberFree);
    }

    /// Returns, by label, each candidate's newest archive of the same format.
    private static Map<String, BackupItem> previous(
            BackupSurvey survey, BackupSettings settings, BackupListing stored) {
        var items = new HashMap<String, BackupItem>();
        var extensions = new HashMap<DataIdentity, String>();
        survey.candidates()
                .forEach(one -> extensions.put(one.identity(), one.format(settings).extension()));
        var certificate = survey.server().environment().certificateFingerprint();
        stored.stream()
                .flatMap(one -> one.manifest().stream())
                .filter(one -> one.cluster().certificate().equals(certificate))
                // Each manifest of a repository takes long to read.
                .limit(stored.store().deduplicates() ? 1 : Long.MAX_VALUE)
                .takeWhile(_ -> items.size() < extensions.size())
                .flatMap(one -> one.items().stream())
                .forEach(item -> {
                    var extension = extensions.get(item.identity());
                    if (extension != null && item.file().endsWith(extension)) {
                        items.putIfAbsent(item.label(), item);
                    }
                });
        return items;
    }

    /// Refuses a folder that cannot even hold the archives whose size is known from earlier
    /// backups.
    Optional<Remark> obstacle() {
        return folderFree.stream()
                .filter(free -> !deduplicated && required > free)
                .mapToObj(free ->
                        Remark.danger(
                                "backup.room.folder.full",
                                new Phrase.Bytes(required),
                                new Phrase.Bytes(free)))
                .findFirst();
    }

    /// Returns, by label, why an export must not start: it would fill its member's disk.
    Map<String, Phrase> refused() {
        var refused = new TreeMap<String, Phrase>();
        memberFree.forEach((member, space) -> {
            for (var label : staged.getOrDefault(member, List.of())) {
                if (!space.holds(size(label))) {
                    refused.put(
                            label,
                            Phrase.of(
                                    "backup.room.member.short",
                                    member,
                                    new Phrase.Bytes(size(label)),
                                    new Phrase.Bytes(space.free())));
                }
            }
        });
        return refused;
    }

    /// Returns the labels of the exports that are [#refused] only because of their snapshot.
    Set<String> cramped() {
        var cramped = new HashSet<>(refused().keySet());
        memberFree.forEach((member, space) ->
                staged.getOrDefault(member, List.of()).stream()
                        .filter(label -> !space.holds(sizes.getOrDefault(label, 0L)))
                        .forEach(cramped::remove));
        return cramped;
    }

    /// Returns how many exports a member has room for at once.
    int exportsAtOnce(String member) {
        var space = memberFree.get(member);
        if (space == null) {
            return ExportQueue.PER_MEMBER;
        }
        long largest =
                staged.getOrDefault(member, List.of()).stream()
                        .map(this::size)
                        .filter(space::holds)
                        .sorted(Comparator.reverseOrder())
                        .limit(ExportQueue.PER_MEMBER)
                        .mapToLong(Long::longValue)
                        .sum();
        return space.holds(largest) ? ExportQueue.PER_MEMBER : 1;
    }

    private boolean isSized(String label) {
        return sizes.containsKey(label) && !partial.contains(label);
    }

    /// Returns the expected size of an archive, for the plan.
    Phrase sizeWords(String label) {
        if (!sizes.containsKey(label)) {
            return Phrase.of("backup.plan.size.unknown");
        }
        var bytes = new Phrase.Bytes(sizes.getOrDefault(label, 0L));
        return isSized(label) ? bytes : Phrase.of("backup.plan.size.least", bytes);
    }

    private long size(String label) {
        return sizes.getOrDefault(label, 0L) * (doubled.contains(label) ? 2 : 1);
    }

    /// Returns the best guess at the size of the files; 0 if there is none.
    long unpackedSize(String label) {
        var last = previous.get(label);
        return Math.max(sizes.getOrDefault(label, 0L), last == null ? 0 : last.unpackedBytes());
    }

    /// Returns the bytes that an export with its snapshot stores on the disk of a `dir` pool.
    ///
    /// @param files their size, which stands in for that of an archive that is not known
    long stagedBesidePool(String label, long files) {
        boolean beside =
                memberFree.entrySet().stream()
                        .filter(member -> member.getValue().inferred())
                        .anyMatch(member ->
                                staged.getOrDefault(member.getKey(), List.of()).contains(label));
        return beside ? 2 * sizes.getOrDefault(label, files) : 0;
    }

    /// Warns if the snapshots in a member's `dir` pool, which are copies, would fill it. Counts the
    /// largest group, as each deletes its snapshots before the next takes any; blocks.
    Optional<Remark> inPool(ServerApi api, String member, String pool, List<CaptureGroup> groups) {
        long need = 0;
        for (var group : groups) {
            long copies =
                    group.copied().stream()
                            .filter(disk ->
                                    disk.pool().equals(pool) && disk.member().equals(member))
                            .mapToLong(disk -> unpackedSize(disk.label()))
                            .sum();
            need = Math.max(need, copies);
        }
        long largest = need;
        var name = member.isEmpty() ? pool : pool + "@" + member;
        var needed = new Phrase.Bytes(need);
        return (need > 0 ? StagingSpace.poolFree(api, member, pool) : Optional.<Long>empty())
                .filter(free -> largest > free)
                .map(Phrase.Bytes::new)
                .map(free -> Remark.caution("backup.room.pool.short", name, needed, free));
    }

    /// Returns the verdicts on both sides, apart from the [#obstacle].
    List<Remark> remarks() {
        return Stream.concat(Stream.of(inFolder()).filter(_ -> obstacle().isEmpty()), onMembers())
                .toList();
    }

    private Remark inFolder() {
        if (deduplicated) {
            return folderFree.isEmpty()
                    ? Remark.neutral("backup.room.changes")
                    : Remark.neutral(
                            "backup.room.changes.free", new Phrase.Bytes(folderFree.getAsLong()));
        }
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
                : Remark.neutral(
                        partial.isEmpty() ? "backup.room.folder.fits" : "backup.room.folder.least",
                        needed,
                        free);
    }

    private Stream<Remark> onMembers() {
        var remarks = new ArrayList<Remark>();
        var refused = refused();
        if (!refused.isEmpty()) {
            remarks.add(
                    new Remark(
                            Tone.DANGER,
                            Phrase.of(
                                    "backup.room.member.refused",
                                    Phrase.firstOf(List.copyOf(refused.keySet()), NAMED, ", ")),
                            refused.values().iterator().next()));
        }
        var unknown = new ArrayList<String>();
        staged.forEach((member, labels) -> {
            var space = memberFree.get(member);
            if (!refused.keySet().containsAll(labels)
                    && (space == null
                            || space.inferred()
                            || !labels.stream().allMatch(this::isSized))) {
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
