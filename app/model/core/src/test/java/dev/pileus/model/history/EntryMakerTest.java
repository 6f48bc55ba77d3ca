package dev.pileus.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Observations;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EntryMakerTest {
    @Test
    void tellsAnEndedTokenFromACancelledOperation() {
        var token =
                Json.mapper().convertValue(Map.of("id", "4f1c", "class", "token"), Operation.class);
        var maker = new EntryMaker();
        var base = ClusterImage.nothing();
        maker.learnNames(
                new ClusterImage(
                        base.takenAt(),
                        base.link(),
                        base.server(),
                        base.cluster(),
                        base.members(),
                        List.of(),
                        List.of(),
                        List.of(token),
                        List.of(),
                        List.of(),
                        List.of(),
                        base.definitions(),
                        Set.of(),
                        Observations.NONE));
        maker.learnNames(base);

        assertThat(
                        Stream.of("4f1c", "77aa")
                                .map(id ->
                                        maker.recorded(
                                                "operation-cancelled",
                                                HistorySubject.keyed("/1.0/operations/" + id, ""))))
                .containsExactly(EventNames.TOKEN_ENDED, "operation-cancelled");
    }
}
