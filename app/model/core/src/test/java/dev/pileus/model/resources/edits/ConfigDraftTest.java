package dev.pileus.model.resources.edits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.client.Refusals;
import dev.pileus.client.Versioned;
import dev.pileus.model.resources.edits.YamlDocument.MalformedException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfigDraftTest {
    private static final String MAC = "volatile.eth0.hwaddr";
    private static final Map<String, String> BEFORE =
            Map.of("user.a", "1", MAC, "10:11:12:13:14:15", "volatile.idmap", "[]");

    private final Map<String, String> stored = new HashMap<>(BEFORE);
    private Runnable beforeWrite = () -> {};
    private final YamlDocument<ConfigUpdate> document =
            new YamlDocument<>(
                    ConfigUpdate.class,
                    () -> new Versioned<>(new ConfigUpdate("", stored), stored.toString()),
                    this::write);
    private final ConfigDraft draft = ConfigDraft.EMPTY.reload(document);

    @Test
    void hidesVolatileKeysUntilTheyAreAskedFor() {
        assertThat(draft.text()).isEqualTo("description: ''\nconfig:\n  user.a: '1'\n");
        assertThat(draft.volatileCount()).isEqualTo(2);
        assertThat(draft.showingVolatile(true).text()).isEqualTo(document.load().value());
        assertThat(draft.showingVolatile(true).isChanged()).isFalse();
    }

    @Test
    void hiddenKeysSurviveEvenWithoutAConfigBlock() throws Exception {
        var applied = draft.withText("description: ''").apply(document);

        assertThat(stored).isEqualTo(Map.of(MAC, "10:11:12:13:14:15", "volatile.idmap", "[]"));
        assertThat(applied.isChanged()).isFalse();
    }

    @Test
    void aTypedVolatileKeyReplacesTheHiddenOne() throws Exception {
        draft.withText("config: {" + MAC + ": 10:00:00:00:00:01, user.b: 0640}").apply(document);

        assertThat(stored)
                .isEqualTo(
                        Map.of(MAC, "10:00:00:00:00:01", "volatile.idmap", "[]", "user.b", "0640"));
    }

    @Test
    void aShownVolatileKeyCanBeDeleted() throws Exception {
        draft.showingVolatile(true).withText("config: {user.a: 1}").apply(document);

        assertThat(stored).containsOnlyKeys("user.a");
    }

    @Test
    void theServersChangesToHiddenKeysAreKeptWithoutAConflict() throws Exception {
        stored.remove(MAC);
        beforeWrite = () -> stored.put("volatile.idmap", "[1]");

        assertThat(draft.withText("config: {user.a: 2}").apply(document).isConflict()).isFalse();
        assertThat(stored).isEqualTo(Map.of("user.a", "2", "volatile.idmap", "[1]"));
    }

    @Test
    void aChangeToAShownKeyIsAConflictUntilAppliedAgain() throws Exception {
        beforeWrite = () -> stored.put("user.a", "theirs");

        var conflict = draft.withText("config: {user.a: mine}").apply(document);

        assertThat(conflict.isConflict()).isTrue();
        assertThat(conflict.text()).contains("mine");
        assertThat(conflict.serverText()).contains("theirs").doesNotContain("volatile");
        assertThat(stored).containsEntry("user.a", "theirs");
        assertThat(conflict.apply(document).isConflict()).isFalse();
        assertThat(stored).containsEntry("user.a", "mine").containsKey(MAC);
    }

    @Test
    void neitherAnEmptyTextNorTheSwitchLosesAnything() {
        assertThatThrownBy(() -> draft.withText("").apply(document))
                .isInstanceOf(MalformedException.class);
        assertThat(stored).isEqualTo(BEFORE);
        assertThatIllegalStateException()
                .isThrownBy(() -> draft.withText("a").showingVolatile(true));
    }

    private void write(ConfigUpdate update, String etag) {
        beforeWrite.run();
        if (!etag.equals(stored.toString())) {
            throw Refusals.of(412, "ETag does not match");
        }
        stored.clear();
        stored.putAll(update.config());
    }
}
