package dev.pileus.model.change;

import dev.pileus.api.StorageVolume;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// Copies and moves custom volumes within a step of a plan. Deletes an original or a copy only
/// after the server has listed the other one with all snapshots.
public final class VolumeSteps {
    private VolumeSteps() {}

    /// Copies a volume and waits for the copy. Servers cannot cancel a copy, so if the user has
    /// cancelled meanwhile, the finished copy is deleted.
    ///
    /// @param copy the name and member of the new volume, which must not exist yet
    /// @throws FailedException if the copy fails or the user has cancelled
    public static void copy(
            StepContext context,
            String pool,
            StorageVolume volume,
            String targetPool,
            StorageVolume copy,
            Duration limit) {
        var server = context.server();
        var accepted =
                server.volumes().copy(pool, volume, targetPool, copy.name(), copy.location());
        context.finish(accepted, limit);
        if (context.isStopped()) {
            try {
                deleteCopy(server, new Stored(pool, volume), new Stored(targetPool, copy));
            } catch (ClientException | FailedException failure) {
                throw new FailedException(
                        Phrase.of("plan.copyLeft", copy.name()), ErrorTexts.of(failure));
            }
            throw new FailedException(Phrase.of("plan.stopped"));
        }
    }

    /// Moves a volume to another member by copying it and deleting the original. If the server
    /// refuses the deletion at once, as for a volume that has come into use, the copy is deleted.
    /// After any other failure the copy stays, since the original may be partly deleted.
    ///
    /// @throws ClientException if a request is refused and only the original remains
    /// @throws FailedException if the server stores backups of the volume, which would be deleted
    ///   with it, if the copy fails or is cancelled, or if both volumes remain
    public static void move(
            StepContext context, String pool, StorageVolume volume, String target, Duration limit) {
        var server = context.server();
        var original = new Stored(pool, volume);
        var copy = new Stored(pool, volume.on(target));
        if (hasBackups(server, pool, volume)) {
            throw new FailedException(Phrase.of("members.move.refused.BACKUPS", volume.name()));
        }
        copy(context, pool, volume, pool, copy.volume(), limit);
        try {
            verify(server, copy, original, "plan.copyIncomplete");
        } catch (ClientException | FailedException failure) {
            throw new FailedException(
                    Phrase.of("plan.unverified", volume.name(), target), ErrorTexts.of(failure));
        }
        try {
            server.volumes().delete(pool, volume);
        } catch (ClientException failure) {
            if (failure.isBadRequest() && isTakenBack(server, original, copy, failure)) {
                throw failure;
            }
            throw new FailedException(
                    Phrase.of("plan.twice", volume.name(), target), ErrorTexts.of(failure));
        }
    }

    /// Returns whether the server stores backups of a volume. One that stores none lacks the list.
    public static boolean hasBackups(ServerApi server, String pool, StorageVolume volume) {
        var source = ExportSource.volume(volume.project(), pool, volume.location(), volume.name());
        var calls = server.collections().at(volume.location());
        return !Reads.ifFound(
                        () -> calls.list(source.path("backups"), volume.project(), JsonNode.class))
                .orElse(List.of())
                .isEmpty();
    }

    private static boolean isTakenBack(
            ServerApi server, Stored original, Stored copy, ClientException refusal) {
        try {
            deleteCopy(server, original, copy);
            return true;
        } catch (ClientException | FailedException kept) {
            refusal.addSuppressed(kept);
            return false;
        }
    }

    private static void deleteCopy(ServerApi server, Stored original, Stored copy) {
        verify(server, original, copy, "plan.originalIncomplete");
        server.volumes().delete(copy.pool(), copy.volume());
    }

    /// Checks that `kept` exists and has every snapshot of `redundant`.
    ///
    /// @throws FailedException with the message of `key` otherwise
    private static void verify(ServerApi server, Stored kept, Stored redundant, String key) {
        if (!kept.isListed(server)
                || !kept.snapshots(server).containsAll(redundant.snapshots(server))) {
            throw new FailedException(Phrase.of(key));
        }
    }

    private record Stored(String pool, StorageVolume volume) {
        boolean isListed(ServerApi server) {
            return server.volumes().list(volume.project(), pool).stream()
                    .filter(listed -> listed.name().equals(volume.name()))
                    .anyMatch(listed -> listed.location().equals(volume.location()));
        }

        Set<String> snapshots(ServerApi server) {
            return Set.copyOf(server.volumes().snapshots(pool, volume));
        }
    }
}
