package dev.pileus.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SettingsDraftTest {

    private static final String KEY = ServerKeys.MAX_VOTERS;

    private final SettingsDraft edited = SettingsDraft.EMPTY.with("", KEY, "", "5");

    @Test
    void theDefaultIsNoEditOfAnUnsetKey() {
        assertThat(edited.with("", KEY, "", "3")).isEqualTo(SettingsDraft.EMPTY);
    }

    @Test
    void furtherTypingDoesNotHideAChangeOnTheServer() {
        var edit = edited.with("", KEY, "7", "9").changes().getFirst();

        assertThat(edit.conflictsWith(Map.of(KEY, "7"))).isTrue();
    }

    @Test
    void aRebasedEditOverwritesTheStoredValue() {
        assertThat(edited.rebased(edited.changes().getFirst(), "7").changes())
                .containsExactly(new SettingChange("", KEY, "7", "5"));
    }

    @Test
    void anEditEndsOnlyWhenItsOwnMemberShowsIt() {
        assertThat(edited.settled("m2", Map.of(KEY, "5"))).isEqualTo(edited);
        assertThat(edited.settled("", Map.of(KEY, "5"))).isEqualTo(SettingsDraft.EMPTY);
    }
}
