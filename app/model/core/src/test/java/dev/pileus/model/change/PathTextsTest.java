package dev.pileus.model.change;

import static dev.pileus.model.change.PlanCase.ENGLISH;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathTextsTest {
    @ParameterizedTest
    @CsvSource({
        "/mnt/東京,ANSI_X3.4-1968,false,LC_ALL=C.UTF-8",
        "D:/??,Cp1252,true,Use Unicode UTF-8",
        "D:/??,UTF-8,true,not a valid path: the reason",
        "D:/東京|,Cp1252,true,not a valid path: the reason"
    })
    void blamesTheLocaleOnlyWhereItCanBeTheCause(
            String path, String encoding, boolean windows, String expected) {
        assertThat(ENGLISH.text(PathTexts.of(path, "the reason", encoding, windows)))
                .contains(path, expected);
    }
}
