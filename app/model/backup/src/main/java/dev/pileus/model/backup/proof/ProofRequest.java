package dev.pileus.model.backup.proof;

import dev.pileus.model.backup.store.BackupScope;
import java.time.Duration;

/// What the user asks of a backup test.
///
/// @param command for `sh -c` in each instance; empty for the instance's own [#COMMAND_KEY]
/// @param limit for the command, and again for the agent of a virtual machine
/// @param pool for all disks; empty for their own, or else the target's usual one
/// @param member empty for each instance's own, or else the connected one
/// @param privileged whether privileged containers stay so
public record ProofRequest(
        BackupScope scope,
        String command,
        Duration limit,
        String pool,
        String member,
        boolean privileged) {
    public static final String COMMAND_KEY = "user.pileus.backup.test";
    public static final Duration LIMIT = Duration.ofMinutes(5);
    public static final ProofRequest EVERYTHING =
            new ProofRequest(BackupScope.EVERYTHING, "", LIMIT, "", "", false);
}
