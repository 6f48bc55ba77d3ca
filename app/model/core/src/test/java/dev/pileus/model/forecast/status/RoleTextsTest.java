package dev.pileus.model.forecast.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleTextsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    database database-leader   | leader
                    database-leader            | leader
                    database                   | voter
                    event-hub database-voter   | voter, event-hub
                    database-standby           | stand-by
                    database-client            | spare, database-client
                    ''                         | spare
                    """)
    void usesTheWordsOfTheMap(String roles, String text) {
        var english = new Messages(Language.ENGLISH, Clock.systemUTC());

        assertThat(RoleTexts.of(List.of(roles.split(" ", -1))).in(english)).isEqualTo(text);
    }
}
