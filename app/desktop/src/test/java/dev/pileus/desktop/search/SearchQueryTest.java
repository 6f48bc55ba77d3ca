package dev.pileus.desktop.search;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SearchQueryTest {
    @Test
    void findsAllWordsInAnyOrder() {
        assertThat(SearchQuery.parse("node3 evac").distance("Evacuate… node3")).isPresent();
        assertThat(SearchQuery.parse("node3 evac").distance("Evacuate… node4")).isEmpty();
    }

    @Test
    void putsWholeBeforeBeginningsBeforeTheRest() {
        assertThat(SearchQuery.parse("node1").distance("node1")).hasValue(0);
        assertThat(SearchQuery.parse("node1").distance("node10")).hasValue(1);
        assertThat(SearchQuery.parse("node1").distance("old node1")).hasValue(2);
        assertThat(SearchQuery.parse("ode1").distance("node1")).hasValue(3);
    }

    @Test
    void putsAWholeTitleOfSeveralWordsBeforeALongerOne() {
        assertThat(SearchQuery.parse("new network").distance("New network")).hasValue(0);
        assertThat(SearchQuery.parse("new network").distance("New network ACL")).hasValue(3);
    }

    @Test
    void takesAwayWhatANameSays() {
        assertThat(SearchQuery.parse("evac node3").without("node3"))
                .isEqualTo(SearchQuery.parse("evac"));
    }

    @Test
    void takesTheWideSpaceOfJapaneseKeyboards() {
        assertThat(SearchQuery.parse("退避　node3").words()).containsExactly("退避", "node3");
    }
}
