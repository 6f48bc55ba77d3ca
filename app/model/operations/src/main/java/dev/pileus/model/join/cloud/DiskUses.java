package dev.pileus.model.join.cloud;

import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.HostReport.Disk;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Assigns the disks of one server to the local pool or to Ceph. Each edit returns the changed
/// `CloudChoices`.
public record DiskUses(CloudChoices choices, String server) {
    private static final long GIB = 1L << 30;

    /// The sizes that are offered for a loop file, in bytes.
    public static final List<Long> LOOP_SIZES =
            Stream.of(4, 8, 16, 32, 64, 128, 256, 512, 1024).map(size -> size * GIB).toList();

    private static final long USUAL_LOOP_SIZE = 32 * GIB;

    /// What a disk is used for.
    public enum Use {
        NONE,
        LOCAL,
        CEPH;

        public Phrase title() {
            return Phrase.of("cloud.use." + name().toLowerCase(Locale.ROOT));
        }
    }

    /// A disk and its assignment: unused, local pool or Ceph.
    ///
    /// @param wipe whether the user has agreed to erase its data
    /// @param offered the assignments that may be chosen; none for an unusable disk
    public record Row(Disk disk, Use use, boolean wipe, Set<Use> offered) {
        public Row {
            offered = Set.copyOf(offered);
        }

        public Phrase description() {
            return DiskTexts.description(disk);
        }

        /// Returns what the disk holds, or why it cannot be used.
        public Optional<Remark> reason() {
            var tone = disk.state() == Disk.State.HOLDS_DATA ? Tone.CAUTION : Tone.NEUTRAL;
            return disk.reason().map(why -> new Remark(tone, NoticeTexts.of(why)));
        }

        /// Returns whether the disk holds data and is assigned to a pool, so that the user must
        /// agree to erase it.
        public boolean needsConsent() {
            return use != Use.NONE && disk.state() == Disk.State.HOLDS_DATA;
        }
    }

    /// Returns every disk of the server.
    public List<Row> rows() {
        return choices.report(server).map(HostReport::disks).orElse(List.of()).stream()
                .map(this::row)
                .toList();
    }

    /// Returns the loop files that back Ceph OSDs on this server.
    public List<DiskChoice> loopFiles() {
        return member().osds().stream().filter(DiskChoice::isLoopFile).toList();
    }

    /// Returns whether a disk that holds data is assigned to a pool without the user's consent to
    /// erase it.
    public boolean lacksConsent() {
        return rows().stream().anyMatch(row -> row.needsConsent() && !row.wipe());
    }

    /// Describes the server's storage for the local pool and for Ceph in one line.
    public Phrase summary() {
        var parts = new ArrayList<Phrase>();
        if (!choices.spec().localDriver().isEmpty()) {
            var place =
                    member().local()
                            .filter(disk -> !disk.isLoopFile())
                            .map(disk -> Phrase.verbatim(disk.path()))
                            .orElse(
                                    Phrase.of(
                                            choices.localTakesDisk()
                                                    ? "cloud.disks.inLoopFile"
                                                    : "cloud.disks.inDirectory"));
            parts.add(Phrase.of("cloud.disks.summary.local", place));
        }
        if (choices.spec().ceph().isPresent()) {
            var size = member().osds().stream().mapToLong(DiskChoice::size).sum();
            parts.add(
                    member().osds().isEmpty()
                            ? Phrase.of("cloud.disks.summary.noCeph")
                            : Phrase.of(
                                    "cloud.disks.summary.ceph",
                                    member().osds().size(),
                                    new Phrase.Bytes(size)));
        }
        if (lacksConsent()) {
            parts.add(Phrase.of("cloud.disks.summary.consent"));
        }
        return new Phrase.Joined(" · ", parts);
    }

    /// Assigns a disk to the local pool, to Ceph or to nothing, if that is offered for it. The
    /// local pool has one disk, so its previous disk becomes unused. Never sets the consent to
    /// erase data, and clears it for a disk that becomes unused.
    public CloudChoices use(String path, Use use) {
        var found =
                rows().stream()
                        .filter(row ->
                                row.disk().path().equals(path)
                                        && row.offered().contains(use)
                                        && row.use() != use)
                        .findFirst();
        return found.map(row -> place(row.disk(), use, row.wipe())).orElse(choices);
    }

    /// Gives or withdraws the consent to erase a disk that holds data and is assigned to a pool.
    public CloudChoices wipe(String path, boolean wipe) {
        var found =
                rows().stream()
                        .filter(row -> row.disk().path().equals(path) && row.needsConsent())
                        .findFirst();
        return found.map(row -> place(row.disk(), row.use(), wipe)).orElse(choices);
    }

    /// Adds a loop file for Ceph: the largest offered size up to 32 GiB that takes at most half of
    /// the remaining free space, or else the smallest size.
    public CloudChoices addLoopFile() {
        var taken =
                Stream.concat(member().local().stream(), loopFiles().stream())
                        .map(DiskChoice::identity)
                        .toList();
        long left =
                choices.report(server).map(HostReport::freeSpace).orElse(0L)
                        - loopFiles().stream().mapToLong(DiskChoice::size).sum();
        long size =
                LOOP_SIZES.stream()
                        .filter(one -> one <= Math.min(USUAL_LOOP_SIZE, left / 2))
                        .max(Long::compare)
                        .orElse(LOOP_SIZES.getFirst());
        var file =
                IntStream.iterate(1, number -> number + 1)
                        .mapToObj(number -> DiskChoice.loopFile(number, size))
                        .filter(one -> !taken.contains(one.identity()))
                        .findFirst()
                        .orElseThrow();
        return withOsds(Stream.concat(member().osds().stream(), Stream.of(file)));
    }

    /// Sets the size of a loop file, in bytes.
    public CloudChoices resize(String loopFile, long size) {
        return withOsds(
                member().osds().stream()
                        .map(one ->
                                one.identity().equals(loopFile)
                                        ? new DiskChoice("", loopFile, size, false)
                                        : one));
    }

    public CloudChoices remove(String loopFile) {
        return withOsds(member().osds().stream().filter(one -> !one.identity().equals(loopFile)));
    }

    /// Returns whether Ceph is enabled and some server has neither a disk nor a loop file for an
    /// OSD.
    public static boolean lacksCephDisks(CloudChoices choices) {
        return choices.spec().ceph().isPresent()
                && choices.spec().members().stream().anyMatch(one -> one.osds().isEmpty());
    }

    /// Adds a loop file for Ceph on each server that has neither a disk nor a loop file for an OSD.
    public static CloudChoices addMissingLoopFiles(CloudChoices choices) {
        var changed = choices;
        for (var member : choices.spec().members()) {
            if (member.osds().isEmpty()) {
                changed = new DiskUses(changed, member.name()).addLoopFile();
            }
        }
        return changed;
    }

    private CloudSpec.Member member() {
        return choices.member(server);
    }

    private Row row(Disk disk) {
        var local = member().local().filter(one -> names(one, disk));
        var choice =
                local.or(
                        () -> member().osds().stream().filter(one -> names(one, disk)).findFirst());
        var use = choice.isEmpty() ? Use.NONE : local.isPresent() ? Use.LOCAL : Use.CEPH;
        var reason = disk.reason().or(() -> choices.survey().sharing(server, disk));
        return new Row(
                disk.withReason(reason),
                use,
                choice.filter(DiskChoice::wipe).isPresent(),
                offered(disk, use));
    }

    private Set<Use> offered(Disk disk, Use present) {
        if (disk.state() == Disk.State.UNUSABLE) {
            return present == Use.NONE ? Set.of() : Set.of(Use.NONE, present);
        }
        // Keeps a claimed disk's assignment fixed: it may already hold the pool or the OSD of the
        // unfinished build.
        if (disk.state() == Disk.State.CLAIMED && present != Use.NONE) {
            return Set.of(present);
        }
        var offered = EnumSet.of(Use.NONE, present);
        if (choices.localTakesDisk()) {
            offered.add(Use.LOCAL);
        }
        if (choices.spec().ceph().isPresent()) {
            offered.add(Use.CEPH);
        }
        return offered;
    }

    private CloudChoices place(Disk disk, Use use, boolean wipe) {
        var choice = DiskChoice.of(disk, wipe);
        var local =
                use == Use.LOCAL
                        ? Optional.of(choice)
                        : member().local().filter(one -> !names(one, disk));
        var osds =
                Stream.concat(
                                member().osds().stream().filter(one -> !names(one, disk)),
                                use == Use.CEPH ? Stream.of(choice) : Stream.empty())
                        .toList();
        return choices.with(server, one -> one.withDisks(local, osds));
    }

    private CloudChoices withOsds(Stream<DiskChoice> osds) {
        var list = osds.toList();
        return choices.with(server, one -> one.withDisks(one.local(), list));
    }

    /// Returns whether a `DiskChoice` refers to this disk. A disk claimed by an unfinished build is
    /// matched by identity, since its path may have changed with a reboot.
    static boolean names(DiskChoice choice, Disk disk) {
        return disk.state() == Disk.State.CLAIMED
                ? choice.identity().equals(disk.identity())
                : choice.path().equals(disk.path()) || disk.links().contains(choice.path());
    }
}
