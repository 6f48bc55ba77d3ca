package dev.pileus.domain.peers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.members.MembersReader;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeersTest {
    @TempDir Path folder;

    @Test
    void leavesOutWhoRefusesOrIsAwayAndAsksInTheNameOfTheCaller() {
        try (var database = TestDatabase.cluster(folder, "m1", "m2", "m3", "m4")) {
            var members = new LocalPeers(database, Set.of("m4"));
            var peers = members.seenBy(TestDatabase.member(1, "m1"));
            members.handlers("m2")
                    .on(
                            Who.class,
                            (who, stream) ->
                                    new Told(Caller.current().map(Caller::username).orElse("")));
            members.handlers("m3")
                    .on(
                            Who.class,
                            (who, stream) -> {
                                throw new ApiException(500, "Not now");
                            });
            var others = database.read(MembersReader::all).subList(1, 4);
            var told = Caller.local("ann").call(() -> peers.askAll(others, new Who()));
            assertThat(told).isEqualTo(Map.of(2L, new Told("ann")));
        }
    }

    @JsonTypeName("PeersTest.Who")
    record Who() implements Message<Told> {
        @Override
        public Class<Told> answer() {
            return Told.class;
        }
    }

    record Told(String name) {}
}
