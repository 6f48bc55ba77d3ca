package dev.pileus.domain.transfer;

import dev.pileus.api.ApiException;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.transfer.DifferencePulls.Origin;
import dev.pileus.domain.transfer.Differences.Fingerprint;
import dev.pileus.domain.transfer.VolumeDifferences.Outgoing;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// Remembers this member's latest pulls, so that a refresh is one more pass of the same transfer,
/// as in a running move. The source keeps its sender, whose index describes the copy. The receiver
/// keeps a receipt with the copy's fingerprint, which shows that the index is still true. Each is
/// used once, and is lost when the daemon exits. Thread-safe.
final class Resumptions {
    /// The status with which the source refuses to resume a pull.
    static final int GONE = 410;

    /// How long a sender is kept, whose index may take much room on the disk.
    private static final Executor AT_EXPIRY = CompletableFuture.delayedExecutor(1, TimeUnit.HOURS);

    private static final int MOST_SENDERS = 32;
    private static final int MOST_RECEIPTS = 256;

    private final SequencedMap<String, Outgoing> senders = new LinkedHashMap<>();
    private final SequencedMap<Receipt, String> receipts = new LinkedHashMap<>();

    /// Identifies a copy by its source and its files, since its name changes after the pull.
    private record Receipt(
            long member, VolumeName.Kind kind, long row, String pool, String fingerprint) {
        Receipt(Origin origin, PoolVolume copy, Fingerprint files) {
            this(origin.member(), origin.kind(), origin.row(), copy.pool(), files.exact());
        }
    }

    /// Takes over the sender of a completed pull.
    void keepOrClose(String pull, Outgoing sender) {
        if (sender.suspend()) {
            keep(pull, sender);
            AT_EXPIRY.execute(() -> drop(pull));
        } else {
            sender.close();
        }
    }

    private synchronized void keep(String pull, Outgoing sender) {
        senders.put(pull, sender);
        if (senders.size() > MOST_SENDERS) {
            senders.pollFirstEntry().getValue().close();
        }
    }

    private synchronized void drop(String pull) {
        Optional.ofNullable(senders.remove(pull)).ifPresent(Outgoing::close);
    }

    /// Removes and returns the sender of an earlier pull.
    ///
    /// @throws ApiException [#GONE] if it is no longer kept
    synchronized Outgoing takeSender(String pull) {
        var sender = senders.remove(pull);
        if (sender == null) {
            throw new ApiException(GONE, "The earlier copy cannot be resumed");
        }
        return sender;
    }

    /// Records the files that a pull has left in a copy, unless they have no fingerprint.
    synchronized void putReceipt(
            Origin origin, PoolVolume copy, Optional<Fingerprint> files, String pull) {
        files.ifPresent(known -> receipts.put(new Receipt(origin, copy, known), pull));
        if (receipts.size() > MOST_RECEIPTS) {
            receipts.pollFirstEntry();
        }
    }

    /// Removes and returns the ID of the pull from this source that has left exactly these files.
    synchronized Optional<String> takeReceipt(
            Origin origin, PoolVolume copy, Optional<Fingerprint> files) {
        return files.map(known -> receipts.remove(new Receipt(origin, copy, known)));
    }
}
