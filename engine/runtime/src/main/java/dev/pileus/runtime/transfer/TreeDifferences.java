package dev.pileus.runtime.transfer;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.InstanceVolume;
import dev.pileus.domain.transfer.Differences;
import dev.pileus.domain.transfer.Differences.Pass;
import dev.pileus.domain.transfer.Differences.Sender;
import dev.pileus.runtime.posix.PathHandle;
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
import org.jspecify.annotations.Nullable;

/// Computes and applies the differences between directory trees on this host's file systems.
public final class TreeDifferences implements Differences {
    /// The bytes of an index that are kept in memory; enough for about 60,000 files.
    private static final long MEMORY = 6L << 20;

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
            apply(to, difference, true);
        }
    }

    /// Runs one pass.
    ///
    /// @param index receives the next index; null if no pass follows
    private static void compare(
            PathHandle root,
            @Nullable SpillBuffer base,
            OutputStream difference,
            @Nullable OutputStream index,
            Trust trust)
            throws IOException {
        try (var comparison =
                new TreeComparison(
                        base == null ? null : new IndexReader(base.read()),
                        new DifferenceWriter(difference),
                        new IndexWriter(index == null ? OutputStream.nullOutputStream() : index),
                        trust,
                        index == null)) {
            comparison.run(root);
        } catch (EOFException e) {
            throw new IOException("the description of the target ended early", e);
        }
    }

    @Override
    public void apply(Path folder, InputStream difference) throws InterruptedException {
        apply(folder, difference, true);
    }

    @Override
    public void applyToInstance(Path folder, InputStream difference) throws InterruptedException {
        apply(folder, difference, false);
        if (!Files.isDirectory(new InstanceVolume(folder).rootfs(), LinkOption.NOFOLLOW_LINKS)) {
            throw new ApiException(400, "The copy has no root file system");
        }
    }

    private static void apply(Path folder, InputStream difference, boolean withRoot)
            throws InterruptedException {
        try {
            new TransferThread(() -> DifferenceApplier.apply(folder, difference, withRoot)).await();
        } catch (IOException e) {
            var why =
                    e instanceof EOFException || e.getMessage() == null
                            ? "it ended early"
                            : e.getMessage();
            throw new ApiException(500, "The copy is not complete: " + why);
        }
    }

    /// Sends each pass as a difference from the index of the previous pass. Each pass has its own
    /// thread, but passes never overlap.
    private final class IndexedSender implements Sender {
        private volatile @Nullable SpillBuffer received;
        private volatile boolean ready = true;
        private boolean afterLivePass;

        IndexedSender(@Nullable SpillBuffer received) {
            this.received = received;
        }

        @Override
        public InputStream next(Path folder, Pass pass) throws IOException {
            if (!ready) {
                throw new IllegalStateException("What the receiver has is not known");
            }
            ready = false;
            var sameTree = afterLivePass && pass != Pass.SNAPSHOT;
            afterLivePass = pass == Pass.LIVE;
            var root = PathHandle.at(folder);
            return new ProducedStream(difference -> {
                try (root) {
                    send(root, pass, sameTree, difference);
                }
            });
        }

        private void send(PathHandle root, Pass pass, boolean sameTree, OutputStream difference)
                throws IOException {
            var trust =
                    new Trust(
                            sameTree,
                            pass == Pass.LIVE ? new QuietFiles(time.instant()) : _ -> false);
            try (var base = received) {
                var next = new SpillBuffer(scratch, memory);
                received = next;
                compare(root, base, difference, pass == Pass.LAST ? null : next, trust);
            }
            ready = pass != Pass.LAST;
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
