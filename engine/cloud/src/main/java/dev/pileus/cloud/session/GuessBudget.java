package dev.pileus.cloud.session;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Limits how many guesses of the passphrase all peers, and the peers at one address, can test. A
/// try is charged before its outcome can be known, and refunded only if the passphrase was right;
/// neither parallel nor abandoned tries get past the limits. Thread-safe.
final class GuessBudget {
    private static final int PER_ADDRESS = 10;
    private static final int OF_JOINER = 50;

    /// The initiator's total limit of passphrase tries; higher than a joining server's, since each
    /// server of another set-up on the LAN costs one try.
    private static final int OF_INITIATOR = 200;

    private final int total;
    private final int perAddress;
    private final List<InetAddress> charged = new ArrayList<>();
    private int failed;

    GuessBudget(int total, int perAddress) {
        this.total = total;
        this.perAddress = perAddress;
    }

    static GuessBudget ofJoiner() {
        return new GuessBudget(OF_JOINER, PER_ADDRESS);
    }

    static GuessBudget ofInitiator() {
        return new GuessBudget(OF_INITIATOR, PER_ADDRESS);
    }

    synchronized boolean allows(InetAddress peer) {
        return charged.size() < total && Collections.frequency(charged, peer) < perAddress;
    }

    /// Counts one passphrase try against the peer's limit and the total limit; empty if either is
    /// reached.
    synchronized Optional<Try> charge(InetAddress peer) {
        if (!allows(peer)) {
            return Optional.empty();
        }
        charged.add(peer);
        return Optional.of(new Try(peer));
    }

    /// Returns whether the failed tries have reached the total limit, so that no try will be
    /// allowed again.
    synchronized boolean isExhausted() {
        return failed >= total;
    }

    private synchronized void settle(InetAddress peer, boolean succeeded) {
        if (succeeded) {
            charged.remove(peer);
        } else {
            failed++;
        }
    }

    /// One passphrase try. It counts as failed when it is closed without [#succeed].
    final class Try implements AutoCloseable {
        private final InetAddress peer;
        private boolean succeeded;

        private Try(InetAddress peer) {
            this.peer = peer;
        }

        void succeed() {
            succeeded = true;
        }

        @Override
        public void close() {
            settle(peer, succeeded);
        }
    }
}
