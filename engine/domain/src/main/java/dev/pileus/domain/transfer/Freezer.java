package dev.pileus.domain.transfer;

/// Keeps the writers of a volume from running while its files are read.
@FunctionalInterface
public interface Freezer {

    /// The freezer that lets the files change.
    Freezer NONE = Reading::run;

    void whileFrozen(Reading reading) throws InterruptedException;

    /// Work that reads a volume's current files.
    @FunctionalInterface
    interface Reading {
        void run() throws InterruptedException;
    }
}
