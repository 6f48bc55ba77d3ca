package dev.pileus.model.repair.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.live.PortProbe;
import dev.pileus.model.repair.AnsweringMembers;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.trust.Fingerprint;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProxySilenceTest {
    private static final PortProbe ANSWER =
            new PortProbe(
                    PortProbe.Result.ANSWERS_THROUGH_PROXY,
                    Optional.of(new Fingerprint("a".repeat(64))));
    private static final PortProbe SILENCE =
            new PortProbe(PortProbe.Result.PROXY_SILENT, Optional.empty());

    @Test
    void membersAreUnknownIfTheTunnelHangsAfterTheFirstAnswer() {
        var hangs = new AtomicBoolean();
        assertThat(probed(_ -> hangs.getAndSet(true) ? SILENCE : ANSWER)).containsExactly("m1");
    }

    @Test
    void membersAreSilentIfTheTunnelStillWorks() {
        assertThat(probed(member -> member.name().equals("m1") ? ANSWER : SILENCE)).hasSize(3);
    }

    private static Set<String> probed(Function<DatabaseMember, PortProbe> probe) {
        var members =
                Stream.of("m1", "m2", "m3")
                        .map(name -> new DatabaseMember(name, name, "voter", Optional.empty()))
                        .toList();
        return AnsweringMembers.probeEach(members, 1, probe).probed();
    }
}
