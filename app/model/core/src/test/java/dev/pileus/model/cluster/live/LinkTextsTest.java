package dev.pileus.model.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.text.Phrase;
import org.junit.jupiter.api.Test;

class LinkTextsTest {
    @Test
    void infersNoLostLeaderFromOneTimeout() {
        assertThat(ofRequest("Get \"https://m2:8443/leader\": context deadline exceeded"))
                .isEqualTo(Phrase.of("activity.lost.timeout"));
        assertThat(ofRequest("Failed to begin transaction: database is locked"))
                .isEqualTo(Phrase.verbatim("Failed to begin transaction: database is locked"));
        assertThat(ofRequest("Failed to get leader address: context deadline exceeded"))
                .isEqualTo(Phrase.of("activity.lost.noLeader"));
    }

    @Test
    void explainsTheWordsOfGoForAStoppingDaemon() {
        assertThat(
                        LinkTexts.cause(
                                Trouble.refused(
                                        500, "context canceled · GET /1.0/cluster/members")))
                .isEqualTo(Phrase.of("activity.lost.cancelled"));
    }

    private static Phrase ofRequest(String words) {
        return LinkTexts.ofRequest(Trouble.refused(500, words));
    }
}
