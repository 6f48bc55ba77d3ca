package dev.pileus.desktop.base;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.actions.Action;
import dev.pileus.model.text.Phrase;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

class WorkstationTest {
    @ParameterizedTest
    @CsvSource({"Mac OS X,MAC", "Windows 11,WINDOWS", "Linux,LINUX"})
    void recognizesTheSystem(String name, Workstation system) {
        assertThat(Workstation.named(name)).isEqualTo(system);
    }

    @ParameterizedTest
    @CsvSource({
        "Ctrl K,Cmd K",
        "Ctrl+click,Cmd+click",
        "、Ctrl と +,、Cmd と +",
        "Ctrl+Shift+C,Cmd+C",
        "Ctrl+C ends it,Ctrl+C ends it",
        "F2、Del、+,F2、Cmd+Backspace、+",
        "Delete,Delete",
        "`Ctrl` `Del`,`Ctrl` `Del`"
    })
    void renamesKeysOnlyOnAMac(String written, String shown) {
        assertThat(Workstation.MAC.renameKeys(written)).isEqualTo(shown);
        assertThat(Workstation.WINDOWS.renameKeys(written)).isEqualTo(written);
    }

    @ParameterizedTest
    @CsvSource({
        "MAC,BACK_SPACE,true,true",
        "MAC,BACK_SPACE,false,false",
        "MAC,DELETE,false,true",
        "WINDOWS,BACK_SPACE,true,false",
        "LINUX,DELETE,false,true"
    })
    void deletesWithCommandBackspaceOnlyOnAMac(
            Workstation system, KeyCode code, boolean meta, boolean deletes) {
        var key = new KeyEvent(KeyEvent.KEY_PRESSED, "", "", code, false, false, false, meta);

        assertThat(system.matches(KeyCombination.valueOf("Delete"), key)).isEqualTo(deletes);
    }

    /// [KeyCombination#equals] compares only the modifiers.
    @Test
    void doesNotTakeATypedCharacterForDelete() {
        var plus =
                Action.of("add", Phrase.verbatim(""), MaterialDesignP.PLUS, _ -> true, _ -> {})
                        .onCharacter("+")
                        .keys()
                        .orElseThrow();
        var key =
                new KeyEvent(
                        KeyEvent.KEY_PRESSED, "+", "+", KeyCode.EQUALS, true, false, false, false);

        assertThat(Workstation.LINUX.matches(plus, key)).isTrue();
    }
}
