package dev.pileus.model.internal.backup.proof;

import dev.pileus.api.Json;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.internal.backup.store.BackupStore;
import dev.pileus.model.internal.exports.ArchiveTransfer;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.files.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// The stored results of the tests of one store of backups: for each instance the last one, and the
/// last that proved it. Methods block, and throw a [FailedException] for a damaged or newer file,
/// which is never overwritten.
///
/// @param shared the file in the workspace; other computers read that of a folder too
/// @param local the console's own file, which a read-only folder does not hinder
public record ProofResults(Path shared, Path local) {
    static final String DIRECTORY = "backup-tests";

    private static final int VERSION = 1;
    private static final Logger LOG = LoggerFactory.getLogger(ProofResults.class);

    private record Content(int version, List<ProofResult> results) {
        Content {
            results = List.copyOf(results);
        }
    }

    /// Returns the results of a store.
    ///
    /// @param configuration the console's configuration directory
    public static ProofResults of(Path configuration, BackupStore store) {
        var id = UUID.nameUUIDFromBytes(store.location().getBytes(StandardCharsets.UTF_8));
        return new ProofResults(
                store.workspace().normalize().resolve(".pileus-tests.json"),
                configuration.resolve(DIRECTORY).resolve(id + ".json"));
    }

    /// Returns all results, the newest first.
    public List<ProofResult> read() {
        return Stream.of(shared, local)
                .flatMap(file -> read(file).stream())
                .distinct()
                .sorted(Comparator.comparing(ProofResult::testedAt).reversed())
                .toList();
    }

    /// Stores a result as the newest, even if a wrong clock has dated another one later.
    void add(ProofResult result) {
        var all = read();
        var kept = new ArrayList<>(all);
        kept.removeIf(one -> one.instance().equals(result.instance()));
        kept.add(result);
        all.stream()
                .filter(one -> one.instance().equals(result.instance()))
                .filter(one -> one.verdict().isProven() && !result.verdict().isProven())
                .filter(one -> one.testedAt().isBefore(result.testedAt()))
                .findFirst()
                .ifPresent(kept::add);
        var text = Json.mapper().valueToTree(new Content(VERSION, kept)).toPrettyString() + "\n";
        try {
            AtomicFile.write(local, text);
        } catch (IOException e) {
            throw failed(local, e);
        }
        try {
            AtomicFile.writeBeside(shared, text, "rw-------");
        } catch (IOException readOnly) {
            LOG.info("Storing test results only in {}: {}", local, readOnly.toString());
        }
    }

    private static List<ProofResult> read(Path file) {
        if (!Files.isReadable(file)) {
            return List.of();
        }
        try {
            var tree = Json.mapper().readTree(Files.readAllBytes(file));
            int version = tree.path("version").asInt(0);
            if (version == VERSION) {
                return Json.mapper().treeToValue(tree, Content.class).results();
            }
            throw new FailedException(
                    Phrase.of(
                            version > VERSION ? "proof.file.newer" : "proof.file.damaged",
                            file.toString()));
        } catch (JacksonException e) {
            throw new FailedException(Phrase.of("proof.file.damaged", file.toString()));
        } catch (IOException e) {
            throw failed(file, e);
        }
    }

    static FailedException failed(Path file, IOException failure) {
        return new FailedException(
                Phrase.of("proof.file.failed", file.toString(), ArchiveTransfer.reason(failure)));
    }
}
