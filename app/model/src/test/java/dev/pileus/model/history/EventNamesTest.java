package dev.pileus.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.internal.resource.SampleKind;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class EventNamesTest {
    @ParameterizedTest
    @CsvSource({
        "instance-shutdown,Instance shut down,インスタンスのシャットダウン",
        "storage-volume-snapshot-created,Volume snapshot created,ボリュームのスナップショットの作成",
        "instance-exec,Command run,コマンドの実行",
        "network-zone-created,Network zone created,Network zone created",
        "odd,Odd,Odd",
        "'','',''"
    })
    void namesAnAction(String action, String english, String japanese) {
        assertThat(text(action, Language.ENGLISH)).isEqualTo(english);
        assertThat(text(action, Language.JAPANESE)).isEqualTo(japanese);
    }

    @ParameterizedTest
    @EnumSource
    void hasATextForEveryWordThatItKnows(Language language) {
        var actions = new ArrayList<>(EventNames.WHOLE);
        EventNames.NOUNS.stream()
                .filter(SampleKind::hasTexts)
                .forEach(noun -> actions.add(noun + "-created"));
        EventNames.VERBS.forEach(verb -> actions.add("instance-" + verb));

        assertThat(actions).noneMatch(action -> text(action, language).contains("activity."));
    }

    @Test
    void shortensFingerprintsOnly() {
        assertThat(EventNames.shortened("fast/images/" + "0a".repeat(32)))
                .isEqualTo("fast/images/0a0a0a0a0a0a");
        assertThat(EventNames.shortened("a".repeat(63))).hasSize(63);
    }

    @Test
    void namesAResourceWithoutItsCollection() {
        assertThat(EventNames.name(HistorySubject.of("/1.0/network-acls/web", "default")))
                .isEqualTo("web");
    }

    private static String text(String action, Language language) {
        return new Messages(language, Clock.systemUTC()).text(EventNames.action(action));
    }
}
