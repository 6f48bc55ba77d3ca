package dev.pileus.model.cluster.work;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Profile;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.work.WorkClaim.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkRecordTest {
    private static final Instant NOON = Instant.parse("2027-01-08T12:00:00Z");
    private static final ConsoleProcess COLLEAGUE =
            new ConsoleProcess("admin@elsewhere", 7, "boot");

    /// A claim is written as `KIND member peer instance service`, with `-` for none.
    @ParameterizedTest
    @CsvSource({
        "EVACUATION m1 m3 a -,   EVACUATION m2 m3 b -,   false",
        "EVACUATION m1 m3 a web, EVACUATION m2 m3 b web, true",
        "EVACUATION m1 m2 a -,   EVACUATION m2 m3 b -,   true",
        "EVACUATION m1 - - -,    RESTORE m1 - - -,       true",
        "RESTORE m1 m2 a -,      REMOVAL m2 - - -,       true",
        "MOVE - m1 a -,          MOVE - m1 b -,          false",
        "MOVE - m1 a -,          MOVE - m2 a -,          true",
        "MOVE - m1 a -,          EVACUATION m1 - - -,    true",
        "JOIN m4 - - -,          REMOVAL m2 - - -,       true",
        "JOIN m4 - - -,          EVACUATION m1 m2 a -,   false",
        "BACKUP - - a -,         EVACUATION m1 m2 a -,   true",
        "BACKUP - - a -,         EVACUATION m1 m2 b -,   false",
        "BACKUP - - * -,         MOVE - m2 b -,          true",
        "BACKUP - - * -,         EVACUATION m1 - - -,    false",
        "BACKUP - - a -,         BACKUP - - a -,         false",
        "UNKNOWN - - - -,        MOVE - m2 b -,          true",
        "UNKNOWN - - - -,        BACKUP - - a -,         false",
    })
    void conflictsAreMutual(String one, String other, boolean conflict) {
        assertThat(claim(one).conflictsWith(claim(other))).isEqualTo(conflict);
        assertThat(claim(other).conflictsWith(claim(one))).isEqualTo(conflict);
    }

    @Test
    void aClaimOnVeryManyInstancesIsOneOnAll() {
        var keys = IntStream.range(0, 2000).mapToObj(n -> new InstanceKey("p", "c" + n)).toList();

        assertThat(WorkClaim.of(Kind.BACKUP).withInstances(keys, List.of()).instances())
                .containsExactly("*");
    }

    @Test
    void readsVersionOne() {
        var text =
                """
                {"id":"0000000a","claim":{"kind":"EVACUATION","members":["m1"],"peers":["m2"],
                "instances":["a"],"services":["web"]},"console":{"owner":"admin@elsewhere","pid":7,"system":"boot"},
                "reason":"new memory","since":"2027-01-08T12:00:00Z","until":"2027-01-08T12:00:00Z"}
                """;

        assertThat(WorkRecord.of(profile("pileus-work-0000000a", text)))
                .contains(record("EVACUATION m1 m2 a web", COLLEAGUE));
    }

    @Test
    void anUnreadableRecordHoldsWorkBackAndAnotherProfileDoesNot() {
        assertThat(WorkRecord.of(profile("pileus-work-0000000a", "{\"claim\":1}")).orElseThrow())
                .matches(work -> work.claim().kind() == Kind.UNKNOWN && !work.isVoid(NOON));
        assertThat(WorkRecord.of(profile("pileus-work-servers", "{}"))).isEmpty();
    }

    @Test
    void onlyABackupLapsesWithItsDeadline() {
        var later = NOON.plusSeconds(1);

        assertThat(record("BACKUP - - a -", COLLEAGUE).isVoid(NOON)).isFalse();
        assertThat(record("BACKUP - - a -", COLLEAGUE).isVoid(later)).isTrue();
        assertThat(record("EVACUATION m1 - - -", COLLEAGUE).isVoid(later)).isFalse();
    }

    @Test
    void theRecordOfAnEndedProcessOnThisComputerIsVoid() {
        var dead = new ConsoleProcess(ConsoleProcess.current().owner(), Integer.MAX_VALUE);

        assertThat(record("EVACUATION m1 - - -", dead).isVoid(NOON)).isTrue();
    }

    @Test
    void theRecordOfAnotherSystemWithThisNameIsNotVoid() {
        var clone =
                new ConsoleProcess(ConsoleProcess.current().owner(), Integer.MAX_VALUE, "other");

        assertThat(record("EVACUATION m1 - - -", clone).isVoid(NOON)).isFalse();
    }

    private static WorkRecord record(String claim, ConsoleProcess console) {
        return new WorkRecord("0000000a", claim(claim), console, "new memory", NOON, NOON);
    }

    private static Profile profile(String name, String text) {
        var fields =
                Map.of("name", name, "project", "default", "config", Map.of(WorkRecord.KEY, text));
        return Json.mapper().convertValue(fields, Profile.class);
    }

    private static WorkClaim claim(String text) {
        var words = text.split(" ", -1);
        return new WorkClaim(
                Kind.valueOf(words[0]),
                list(words[1]),
                list(words[2]),
                list(words[3]),
                list(words[4]));
    }

    private static List<String> list(String word) {
        return word.equals("-") ? List.of() : List.of(word);
    }
}
