package dev.pileus.runtime.transfer;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.InstanceVolume;
import dev.pileus.domain.transfer.Differences;
import dev.pileus.domain.transfer.Differences.Pass;
import dev.pileus.domain.transfer.Differences.Sender;
import dev.pileus.runtime.posix.BtrfsDirectory;
import dev.pileus.runtime.posix.EntryStatus;
import dev.pileus.runtime.posix.PathHandle;
import dev.pileus.runtime.transfer.DifferenceApplier.Target;
import dev.pileus.runtime.transfer.TransferThread.Walk;
import dev.pileus.runtime.transfer.TreeComparison.Trust;
import dev.pileus.runtime.transfer.TreeIndex.IndexReader;
import dev.pileus.runtime.transfer.TreeIndex.IndexWriter;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Computes and applies the differences between directory trees on this host's file systems.
public final class TreeDifferences implements Differences {
    private static final Logger LOG = LoggerFactory.getLogger(TreeDifferences.class);

    /// The bytes of an index that are kept in memory; enough for about 60,000 files.
    private static final long MEMORY = 6L << 20;

    private static final long SUSPENDED_MEMORY = 512L << 10;

    private final Path scratch;
    private final InstantSource time;
    private final long memory;

    /// Creates an instance that keeps small tree indexes in memory and spills large ones to disk.
    ///
    /// @param scratch an existing directory for the indexes of large trees
    /// @param time the clock that the file systems use
    public TreeDifferences(Path scratch, InstantSource time) {
        this(scratch, time, MEMORY);
    }

    TreeDifferences(Path scratch, InstantSource time, long memory) {
        this.scratch = scratch;
        this.time = time;
        this.memory = memory;
    }

    @Override
    public Sender toEmpty() {
        return new IndexedSender(null);
    }

    @Override
    public Sender to(InputStream description) throws IOException {
        var index = new SpillBuffer(scratch, memory);
        try {
            description.transferTo(index);
            return new IndexedSender(index);
        } catch (IOException e) {
            index.close();
            throw e;
        }
    }

    @Override
    public InputStream describe(Path folder) {
        return new ProducedStream(index -> {
            try (var root = PathHandle.at(folder)) {
                compare(root, null, OutputStream.nullOutputStream(), index, Trust.NONE);
            }
        });
    }

    /// Copies a tree whose entries may change meanwhile into an existing directory, durably.
    public static void copy(Path from, Path to) throws InterruptedException {
        try (var difference =
                new ProducedStream(output -> {
                    try (var root = PathHandle.at(from)) {
                        compare(root, null, output, null, Trust.NONE);
                    }
                })) {
            apply(to, difference, Target.PLAIN);
        }
    }

    /// Runs one pass.
    ///
    /// @param index receives the next index; null if no pass follows
    private static void compare(
            PathHandle root,
            @Nullable IndexReader base,
            OutputStream difference,
            @Nullable OutputStream index,
            Trust trust)
            throws IOException {
        try (var comparison =
                new TreeComparison(
                        base,
                        new DifferenceWriter(difference),
                        new IndexWriter(index == null ? OutputStream.nullOutputStream() : index),
                        trust,
                        index == null)) {
            comparison.run(root);
        }
    }

    @Override
    public void apply(Path folder, InputStream difference) throws InterruptedException {
        apply(folder, difference, Target.PLAIN);
    }

    @Override
    public void applyToLinks(Path folder, InputStream difference) throws InterruptedException {
        apply(folder, difference, Target.LINKS);
    }

    @Override
    public boolean link(Path from, Path to) throws InterruptedException {
        return attempt(
                from,
                () -> {
                    try (var source = PathHandle.at(from);
                            var target = PathHandle.at(to)) {
                        link(source, target, new SortedListing(), 0);
                    }
                });
    }

    private static void link(PathHandle from, PathHandle to, SortedListing listing, int depth)
            throws IOException {
        Wire.checkDepth(depth);
        listing.each(
                from,
                name -> {
                    if (from.status(name).filter(TreeDifferences::isDirectory).isEmpty()) {
                        to.makeLink(name, from, name);
                        return;
                    }
                    to.makeDirectory(name);
                    try (var source = from.child(name);
                            var target = to.child(name)) {
                        link(source, target, listing, depth + 1);
                    }
                });
        EntryMetadata.of(from, from.status()).applyTo(to);
    }

    private static boolean isDirectory(EntryStatus status) {
        return status.type() == EntryStatus.DIRECTORY;
    }

    @Override
    public Optional<Fingerprint> fingerprint(Path folder) throws InterruptedException {
        var result = new AtomicReference<@Nullable Fingerprint>();
        attempt(
                folder,
                () -> {
                    try (var root = PathHandle.at(folder)) {
                        result.set(TreeFingerprint.of(root));
                    }
                });
        return Optional.ofNullable(result.get());
    }

    /// Runs a walk that only saves work, and returns whether it has succeeded.
    private static boolean attempt(Path folder, Walk walk) throws InterruptedException {
        try {
            new TransferThread(walk).await();
            return true;
        } catch (IOException e) {
            LOG.debug("A refresh of {} reads all its files: {}", folder, e.getMessage());
            return false;
        }
    }

    @Override
    public void applyToInstance(Path folder, InputStream difference) throws InterruptedException {
        apply(folder, difference, Target.INSTANCE);
        if (!Files.isDirectory(new InstanceVolume(folder).rootfs(), LinkOption.NOFOLLOW_LINKS)) {
            throw new ApiException(400, "The copy has no root file system");
        }
    }

    private static void apply(Path folder, InputStream difference, Target target)
            throws InterruptedException {
        try {
            new TransferThread(() -> DifferenceApplier.apply(folder, difference, target)).await();
        } catch (IOException e) {
            var why =
                    e instanceof EOFException || e.getMessage() == null
                            ? "it ended early"
                            : e.getMessage();
            throw new ApiException(500, "The copy is not complete: " + why);
        }
    }

    /// A subvolume just before it is cloned. Its ID changes when a snapshot is restored, whose
    /// files may have the same versions and other contents.
    private record Original(long subvolume, QuietFiles quiet) {}

    /// Sends each pass as a difference from the index of the previous pass. Each pass has its own
    /// thread, but passes never overlap.
    private final class IndexedSender implements Sender {
        private volatile @Nullable SpillBuffer received;
        private volatile boolean ready = true;
        private boolean afterLivePass;
        private boolean resumed;
        private @Nullable Original expected;

        /// The ID of the subvolume whose clone the last pass has read; 0 if it read no clone.
        private long lastSubvolume;

        IndexedSender(@Nullable SpillBuffer received) {
            this.received = received;
        }

        @Override
        public InputStream next(Path folder, Pass pass) throws IOException {
            if (!ready) {
                throw new IllegalStateException("What the receiver has is not known");
            }
            ready = false;
            var original = expected;
            var subvolume = original == null ? 0 : original.subvolume();
            var sameTree = afterLivePass && pass != Pass.SNAPSHOT && subvolume == lastSubvolume;
            var trust = new Trust(sameTree, _ -> false, resumed);
            afterLivePass = pass == Pass.LIVE;
            lastSubvolume = subvolume;
            expected = null;
            resumed = false;
            var root = PathHandle.at(folder);
            return new ProducedStream(difference -> {
                try (root) {
                    send(root, pass, trust, original, difference);
                }
            });
        }

        /// Runs a pass. Each clone has a device of its own, so only the versions on the device of
        /// its root are recorded, and are read as those of the next clone.
        private void send(
                PathHandle root,
                Pass pass,
                Trust trust,
                @Nullable Original original,
                OutputStream difference)
                throws IOException {
            var device = root.status().version().device();
            var quiet = trust.quiet();
            if (pass == Pass.LIVE) {
                quiet =
                        original == null
                                ? new QuietFiles(time.instant())
                                : original.quiet().and(file -> file.device() == device);
            }
            LongUnaryOperator devices = recorded -> original == null ? recorded : device;
            try (var base = received) {
                var next = new SpillBuffer(scratch, memory);
                received = next;
                compare(
                        root,
                        base == null ? null : new IndexReader(base.read(), devices),
                        difference,
                        pass == Pass.LAST ? null : next,
                        new Trust(trust.versions(), quiet, trust.resumed()));
            } catch (EOFException e) {
                throw new IOException("the description of the target ended early", e);
            }
            ready = pass != Pass.LAST;
        }

        @Override
        public void expectClone(Path subvolume) throws IOException {
            try (var directory = BtrfsDirectory.at(subvolume)) {
                expected = new Original(directory.subvolume(), new QuietFiles(time.instant()));
            }
        }

        @Override
        public void suspend() throws IOException {
            resumed = true;
            try (var index = Objects.requireNonNull(received)) {
                var spilled = new SpillBuffer(scratch, Math.min(memory, SUSPENDED_MEMORY));
                received = spilled;
                index.read().transferTo(spilled);
            }
        }

        @Override
        public void close() {
            var index = received;
            if (index != null) {
                index.close();
            }
        }
    }
}
