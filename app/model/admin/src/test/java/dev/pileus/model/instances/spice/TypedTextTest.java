package dev.pileus.model.instances.spice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedTextTest {
    @ParameterizedTest
    @EnumSource
    void everyLayoutTypesAllOfAscii(GuestLayout layout) {
        assertThat(IntStream.rangeClosed(' ', '~').mapToObj(layout::strokes))
                .noneMatch(List::isEmpty)
                .doesNotHaveDuplicates();
    }

    @Test
    void waitsTwiceAsLongAfterAShiftedKey() {
        var keys = (TypedText.Keys) TypedText.of("[{", GuestLayout.US);

        assertThat(keys.strokes()).map(key -> key.pause().toMillis()).containsExactly(40L, 80L);
    }

    @Test
    void usesAltGraphAndDeadKeys() {
        assertThat(TypedText.of("z@^È", GuestLayout.GERMAN))
                .isEqualTo(
                        new TypedText.Keys(
                                List.of(
                                        Keystroke.of(0x15),
                                        Keystroke.of(0x10, ScanCodes.ALT_GRAPH),
                                        Keystroke.of(0x29),
                                        Keystroke.of(ScanCodes.SPACE),
                                        Keystroke.of(0x0d, ScanCodes.SHIFT),
                                        Keystroke.of(0x12, ScanCodes.SHIFT))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"日", "😀", "\u001b", "\r", "\u00a0", "\u0301", "ñ", "ś"})
    void refusesAWholeTextForOneCharacter(String character) {
        assertThat(TypedText.of("ls\n" + character, GuestLayout.GERMAN))
                .isInstanceOf(TypedText.Refused.class)
                .asString()
                .contains("U+%04X".formatted(character.codePointAt(0)));
    }

    @Test
    void refusesALongText() {
        var longest = "a".repeat(TypedText.MAX_LENGTH);

        assertThat(TypedText.of(longest, GuestLayout.US)).isInstanceOf(TypedText.Keys.class);
        assertThat(TypedText.of(longest + "a", GuestLayout.US))
                .isInstanceOf(TypedText.Refused.class);
    }
}
