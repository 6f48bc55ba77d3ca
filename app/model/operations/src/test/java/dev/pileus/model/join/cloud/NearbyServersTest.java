package dev.pileus.model.join.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.SurveyedServer;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class NearbyServersTest {
    private static final Clock CLOCK = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, CLOCK);

    private final FakeLan lan = new FakeLan(CLOCK);

    @Test
    void choosesEveryServerThatPassesItsChecks() {
        List.of("srv-10", "srv-2", "srv-1").forEach(lan::join);
        var servers = found();
        assertThat(chosen(servers)).containsExactly("srv-1", "srv-2", "srv-10");
        var row = servers.rows().getFirst();
        assertThat(ENGLISH.text(row.hardware())).isEqualTo("32 CPUs, 128 GiB");
        assertThat(ENGLISH.text(row.freeDisks())).isEqualTo("1 × 960 GiB SSD, 1 × 1.9 TiB SSD");
        assertThat(servers.remarks()).extracting(Remark::tone).containsExactly(Tone.OK);
    }

    @Test
    void doesNotCallTwoServersSafe() {
        List.of("a", "b", "c").forEach(lan::join);
        assertThat(found().choose("192.0.2.13", false).remarks())
                .extracting(Remark::tone)
                .containsExactly(Tone.CAUTION);
    }

    @Test
    void leavesOutAServerOfAnotherVersionAndBlocksIfItIsTicked() {
        lan.join("a");
        lan.join("b");
        lan.join("c", server -> server.run("6.0"));
        var servers = found();
        assertThat(chosen(servers)).containsExactly("a", "b");
        assertThat(ENGLISH.text(servers.rows().getLast().reasons().getFirst().headline()))
                .contains("6.0", "7.0");
        var ticked = servers.choose("192.0.2.13", true);
        assertThat(chosen(ticked)).containsExactly("a", "b", "c");
        assertThat(ticked.ready()).isEmpty();
        assertThat(ticked.remarks()).extracting(Remark::tone).containsExactly(Tone.DANGER);
    }

    @Test
    void leavesOutOnlyTheServerThatReachesNoOther() {
        lan.join("a", FakeServer::firewall);
        List.of("b", "c", "d").forEach(lan::join);
        var servers = found();
        assertThat(chosen(servers)).containsExactly("b", "c", "d");
        assertThat(servers.rows().getFirst().checks().tone()).isEqualTo(Tone.DANGER);
        assertThat(servers.rows().getFirst().reasons()).isNotEmpty();
    }

    @Test
    void listsAServerWithAnotherPassphraseWithItsReason() {
        var reason = Notice.error("session.refused.passphrase", "stranger");
        lan.refuse("stranger", reason);
        var row = found().choose("192.0.2.11", true).rows().getFirst();
        assertThat(row.selectable()).isFalse();
        assertThat(row.chosen()).isFalse();
        assertThat(row.reasons()).containsExactly(NoticeTexts.remark(reason));
    }

    @Test
    void dropsAServerWhoseConnectionIsGone() {
        lan.join("a");
        lan.join("b");
        var servers = found().withCandidates(lan.candidates().subList(0, 1));
        assertThat(servers.ready().orElseThrow().servers())
                .extracting(SurveyedServer::name)
                .containsExactly("a");
    }

    @Test
    void saysWhyADiskIsNotOffered() {
        lan.join("a", server -> server.partition("/dev/sdc"));
        var servers = found();
        assertThat(ENGLISH.text(servers.rows().getFirst().checks().headline()))
                .isEqualTo("1 disk holds data");
        assertThat(ENGLISH.text(servers.remarks().getLast().sentences()))
                .contains("1 disk is not offered.", "a, /dev/sdc", "partition")
                .doesNotContain("/dev/sda");
    }

    @Test
    void offersToGoOnWithAnUnfinishedSetup() {
        var server = lan.join("a");
        server.begin(CloudChoices.proposed(lan.survey(), "earlier").withLocalDriver("dir").spec());
        var servers = found();
        assertThat(servers.unfinished()).containsExactly("a");
        var spec = CloudChoices.proposed(servers.ready().orElseThrow(), "later").spec();
        assertThat(List.of(spec.id(), spec.localDriver())).containsExactly("earlier", "dir");
    }

    private NearbyServers found() {
        return NearbyServers.none().withCandidates(lan.candidates()).withSurvey(lan.survey());
    }

    private static List<String> chosen(NearbyServers servers) {
        return servers.rows().stream().filter(ServerRow::chosen).map(ServerRow::name).toList();
    }
}
