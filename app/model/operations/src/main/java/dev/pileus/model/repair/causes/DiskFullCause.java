package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.regex.Pattern;

/// The file system of the database has no room now. A log line is not needed, since a full disk may
/// not take one.
final class DiskFullCause implements OutageCause {
    /// The least room in bytes; Incus and LXD reserve three segments of 8 MiB for their log.
    private static final long NEEDED = 24L << 20;

    /// The last is how SQLite reports that it could not enlarge its shared file at the start.
    static final Pattern LOGGED =
            Pattern.compile(
                    "(?i)no space left|not enough space|disk is full|quota exceeded|SQLITE_IOERR_SHMSIZE");

    @Override
    public String code() {
        return "DISK_FULL";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var state = member.state().orElse(null);
        if (state == null) {
            return Optional.empty();
        }
        return state.space()
                .filter(space -> space.bytes() < NEEDED || !space.hasInodes())
                .map(space ->
                        Phrase.of(
                                space.hasInodes()
                                        ? "diagnosis.evidence.space"
                                        : "diagnosis.evidence.inodes",
                                state.directory(),
                                new Phrase.Bytes(space.bytes())))
                .map(evidence ->
                        found(member, evidence, state.directory())
                                .and(
                                        state.log()
                                                .newest(LOGGED)
                                                .map(line -> EvidenceTexts.logged(member, line))));
    }
}
