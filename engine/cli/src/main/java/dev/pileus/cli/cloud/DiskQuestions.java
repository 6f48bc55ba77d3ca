package dev.pileus.cli.cloud;

import dev.pileus.cli.base.Dialogue;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.HostReport.Disk;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.preseed.LoopFiles;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Asks which disks of one server to use for Ceph and for the local pool. Erasing a disk that holds
/// data needs a separate confirmation.
final class DiskQuestions {
    private static final String NONE = "none";

    private final Dialogue dialogue;
    private final HostReport host;
    private int loopFiles;

    DiskQuestions(Dialogue dialogue, HostReport host) {
        this.dialogue = dialogue;
        this.host = host;
    }

    /// Asks for the member's disks, and returns its specification with the chosen ones.
    ///
    /// @param ceph whether to ask for OSDs
    /// @param local whether the local pool can have a disk
    CloudSpec.Member ask(CloudSpec.Member proposed, boolean ceph, boolean local) {
        var osds =
                ceph
                        ? ask(
                                "Disks of %s for Ceph (paths, loop,SIZE,COUNT or none)",
                                proposed.osds(), List.of(), Integer.MAX_VALUE)
                        : List.<DiskChoice>of();
        var left =
                host.disks().stream()
                        .anyMatch(disk -> disk.state() != Disk.State.UNUSABLE && !has(osds, disk));
        if (!local || !left) {
            return proposed.withDisks(Optional.empty(), osds);
        }
        var usual =
                proposed.local().stream()
                        .filter(one ->
                                host.disk(one.path()).filter(disk -> has(osds, disk)).isEmpty())
                        .toList();
        var chosen = ask("Disk of %s for the local pool (none: the system disk)", usual, osds, 1);
        return proposed.withDisks(chosen.stream().findFirst(), osds);
    }

    private List<DiskChoice> ask(
            String question, List<DiskChoice> usual, List<DiskChoice> taken, int most) {
        while (true) {
            var answer =
                    dialogue.ask(
                            question.formatted(host.name()),
                            text(usual),
                            text -> complaint(words(text), taken, most));
            // Numbers loop files from the same start in every attempt, after those already chosen.
            // The numbers must be stable, since a repeated set-up identifies a loop file by its
            // number.
            loopFiles = (int) taken.stream().filter(DiskChoice::isLoopFile).count();
            var chosen = words(answer).stream().flatMap(word -> choices(word).stream()).toList();
            if (chosen.stream().filter(DiskChoice::wipe).allMatch(this::confirmWipe)) {
                return chosen;
            }
        }
    }

    private static String text(List<DiskChoice> disks) {
        return disks.isEmpty()
                ? NONE
                : disks.stream()
                        .map(one ->
                                one.isLoopFile()
                                        ? new LoopFiles(one.size(), 1).toString()
                                        : one.path())
                        .collect(Collectors.joining(" "));
    }

    /// Splits the user's list of disks at spaces, and at a comma before a path; `none` gives an
    /// empty list.
    private static List<String> words(String answer) {
        return answer.equalsIgnoreCase(NONE)
                ? List.of()
                : List.of(answer.split(",?\\s+|,(?=/)", -1));
    }

    private Optional<String> complaint(List<String> words, List<DiskChoice> taken, int most) {
        var seen = new HashSet<Disk>();
        int count = 0;
        for (var word : words) {
            var files = LoopFiles.parse(word);
            count += files.map(LoopFiles::count).orElse(1);
            if (files.isPresent()) {
                continue;
            }
            var disk = disk(word).orElse(null);
            if (disk == null) {
                return Optional.of(
                        "%s has no disk %s. Give a path from its list, or loop files such as loop,4G,1"
                                .formatted(host.name(), word));
            }
            if (disk.state() == Disk.State.UNUSABLE) {
                return Optional.of(word + " cannot be used: " + reason(disk));
            }
            if (!seen.add(disk) || has(taken, disk)) {
                return Optional.of(word + " is already chosen");
            }
        }
        return count > most ? Optional.of("Give only one") : Optional.empty();
    }

    private List<DiskChoice> choices(String word) {
        var choices = new ArrayList<DiskChoice>();
        LoopFiles.parse(word)
                .ifPresent(files -> {
                    for (int file = 0; file < files.count(); file++) {
                        loopFiles++;
                        choices.add(DiskChoice.loopFile(loopFiles, files.size()));
                    }
                });
        disk(word)
                .map(disk -> DiskChoice.of(disk, disk.state() == Disk.State.HOLDS_DATA))
                .ifPresent(choices::add);
        return choices;
    }

    private boolean confirmWipe(DiskChoice choice) {
        return dialogue.confirm(
                "%s on %s holds data: %s\nErase it?"
                        .formatted(
                                choice.path(),
                                host.name(),
                                host.disk(choice.path()).map(DiskQuestions::reason).orElse("")));
    }

    private Optional<Disk> disk(String word) {
        return host.disk(word).or(() -> host.disk("/dev/" + word));
    }

    private static boolean has(List<DiskChoice> choices, Disk disk) {
        return choices.stream().anyMatch(choice -> choice.path().equals(disk.path()));
    }

    private static String reason(Disk disk) {
        return disk.reason().map(Notice::text).orElse("");
    }
}
