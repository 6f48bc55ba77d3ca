package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// The database cannot be written, as after an error of its disk.
final class DiskReadOnlyCause implements OutageCause {

    @Override
    public String code() {
        return "DISK_READ_ONLY";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        return member.state()
                .flatMap(HostState::readOnly)
                .map(path -> found(member, Phrase.of("diagnosis.evidence.readOnly", path), path));
    }
}
