package dev.pileus.domain.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.transfer.SnapshotSelection.SnapshotIdentity;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotSelectionTest {
    /// A snapshot is written as its name and the second of its creation.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a1 b2 c3 | ''    | true  | a1 b2 c3 | ''
                    a1 b2 c3 | b2    | false | a1 c3    | ''
                    a1 b2 c3 | b2    | true  | c3       | ''
                    a1 b2    | a1 x9 | true  | b2       | x9
                    a1 b2    | a5 b2 | true  | a1       | a5
                    ''       | a1    | false | ''       | a1
                    """)
    void selectsByNameAndCreationTime(
            String source, String target, boolean excludeOlder, String missing, String surplus) {
        var selection =
                SnapshotSelection.of(
                        list(source),
                        list(target),
                        one ->
                                new SnapshotIdentity(
                                        one.substring(0, 1),
                                        Instant.ofEpochSecond(Long.parseLong(one.substring(1)))),
                        excludeOlder);

        assertThat(selection).isEqualTo(new SnapshotSelection<>(list(missing), list(surplus)));
    }

    private static List<String> list(String words) {
        return words.isEmpty() ? List.of() : List.of(words.split(" "));
    }
}
