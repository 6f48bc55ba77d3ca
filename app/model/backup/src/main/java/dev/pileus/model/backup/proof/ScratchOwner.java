package dev.pileus.model.backup.proof;

import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.worth.ProofResults;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.connections.ClusterIdentity;
import dev.pileus.model.files.WriterLock;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/// The console that owns scratch projects in one cluster. It runs one test at a time there, so
/// under [#lock] each project with its ID is the leftover of an earlier run.
///
/// @param configuration the console's configuration directory
/// @param cluster the name under which the cluster's files lie there
record ScratchOwner(Path configuration, String cluster, String id) {
    /// Reads the console's ID, or creates it.
    static ScratchOwner of(Path configuration, ClusterIdentity identity) {
        var folder = configuration.resolve(ProofResults.DIRECTORY);
        var cluster = identity.name(name -> folder.resolve(name + ".owner"));
        var file = folder.resolve(cluster + ".owner");
        try {
            if (Files.notExists(file)) {
                DurableFiles.writePrivate(file, UUID.randomUUID().toString());
            }
            return new ScratchOwner(configuration, cluster, LimitedInput.smallText(file).strip());
        } catch (IOException e) {
            throw ProofResults.failed(file, e);
        }
    }

    ScratchProject newProject() {
        return new ScratchProject(
                ScratchProject.PREFIX + UUID.randomUUID().toString().substring(0, 8), id);
    }

    /// Takes the lock, or fails at once.
    BackupStore.Lock lock() {
        var file = configuration.resolve(ProofResults.DIRECTORY).resolve(cluster + ".lock");
        var lock = new WriterLock(file);
        try {
            if (!lock.acquire()) {
                throw new FailedException(Phrase.of("proof.busy"));
            }
            return lock::close;
        } catch (IOException e) {
            throw ProofResults.failed(file, e);
        }
    }
}
