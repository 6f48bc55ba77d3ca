package dev.pileus.model.history;

import static dev.pileus.model.history.RecordingBench.DEPLOY;
import static dev.pileus.model.history.RecordingBench.LAPTOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.client.Endpoint;
import dev.pileus.model.connections.ClusterRegistry;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.history.HistoryExport.Format;
import dev.pileus.model.history.HistorySubject.Kind;
import dev.pileus.model.resources.SampleKind;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Finding, searching, paging and exporting a history.
class HistoryReadingTest {
    @TempDir private Path folder;
    private RecordingBench bench;

    @BeforeEach
    void record() {
        bench = new RecordingBench(folder);
        bench.profile.put("limits.cpu", "1-2");
        bench.open();
        bench.event("profile-updated", "/1.0/profiles/default", DEPLOY);
        bench.profile.put("limits.cpu", "007");
        bench.show();
        bench.fail("Starting instance", "web", "No \"disk\",\nsorry");
        bench.show();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void searchesInBothLanguagesAndFilters() throws Exception {
        var none = Optional.<Instant>empty();
        assertThat(found("PROFILE 007")).containsExactly(Kind.PROFILE);
        assertThat(found("ﾌﾟﾛﾌｧｲﾙ　ci-deploy")).containsExactly(Kind.PROFILE);
        assertThat(found("起動に失敗")).containsExactly(Kind.INSTANCE);
        assertThat(found("%")).isEmpty();
        assertThat(found(new HistoryQuery("", none, none, Optional.empty(), "", true)))
                .containsExactly(Kind.INSTANCE);
        assertThat(found(new HistoryQuery("", none, none, Optional.empty(), "ci-deploy", false)))
                .containsExactly(Kind.PROFILE);
        assertThat(found(HistoryQuery.before(bench.now))).containsExactly(Kind.PROFILE);
        assertThat(bench.store.marks(bench.now.minusSeconds(60), bench.now, 1))
                .extracting(HistoryStore.Mark::tone)
                .containsExactly(Tone.DANGER);
    }

    @Test
    void pagesFollowNewEntriesAndMissNone() throws Exception {
        var pager = new HistoryPager();
        for (int round = 0; round < 6; round++) {
            for (int number = 0; number < round * 2; number++) {
                bench.event("instance-started", "/1.0/instances/i" + number, LAPTOP);
            }
            bench.run(Duration.ofSeconds(70));
            var all = bench.entries().reversed();
            for (int wanted : List.of(5, 10, 5)) {
                var pages = pager.read(bench.store, HistoryQuery.ALL, wanted);
                assertThat(pages.entries()).isEqualTo(all.stream().limit(wanted).toList());
                assertThat(pages.more()).isEqualTo(all.size() > wanted);
            }
        }
    }

    @Test
    void exportsVersionedJsonAndCsv() throws Exception {
        var json = Json.mapper().readTree(export(Format.JSON));
        assertThat(json.path("version").asInt()).isEqualTo(1);
        assertThat(json.at("/entries/1/changes").toString())
                .isEqualTo(
                        """
                        [{"key":"limits.cpu","before":"1-2","after":"007","hidden":false}]\
                        """);
        assertThat(export(Format.CSV))
                .startsWith("\ufefftime,id,type,")
                .contains(",\"No \"\"disk\"\",\nsorry\"\r\n")
                .endsWith(
                        """
                        2026-11-20T09:00:00.500Z,1,"event","profile-updated","note","profile",\
                        "default","default","","ci-deploy","tls","'10.0.0.9:4711",\
                        "Changed profile default: limits.cpu 1-2 → 007",\
                        "limits.cpu","'1-2","'007",""\r
                        """);
    }

    @Test
    void cellsStayTextInASpreadsheet() throws IOException {
        assertThat(
                        List.of(
                                "=1+1", " +1", "-a", "@x", "\t=1", "＝A1", "1e5", ".5", "$5", "TRUE",
                                "mar-1"))
                .allSatisfy(text -> assertThat(cell(text)).startsWith("\"'"));
        assertThat(cell("a;=1")).isEqualTo("\"a;'=1\"");
        assertThat(cell("web-01")).isEqualTo("\"web-01\"");
        assertThat(cell("a \"b\",\nc")).isEqualTo("\"a \"\"b\"\",\nc\"");
    }

    private static String cell(String text) throws IOException {
        var row = new StringBuilder();
        HistoryExport.writeCells(Stream.of(text), row);
        return row.toString().stripTrailing();
    }

    @Test
    void everyKnownActionHasASentenceInBothLanguages() {
        for (var language : Language.values()) {
            var messages = new Messages(language, Clock.systemUTC());
            EventNames.NOUNS.stream()
                    .filter(SampleKind::hasTexts)
                    .forEach(noun -> assertWorded(noun + "-created", messages));
            EventNames.VERBS.forEach(verb -> assertWorded("instance-" + verb, messages));
            EventNames.WHOLE.forEach(action -> assertWorded(action, messages));
        }
    }

    @Test
    void knowsAClusterAfterARenameAndAfterItsCertificateWasReplaced() {
        var histories = new HistoryFolder(folder);
        var address = List.of(Endpoint.parse("https://127.0.0.1:8443"));
        var saved =
                new SavedConnection("a", address, Optional.empty(), new IdentityChoice.Own(), "");
        bench.clients.putAll(Map.of("1".repeat(64), "node1", "2".repeat(64), "node2"));
        var store = histories.of(bench.image());
        var registry = new ClusterRegistry(folder);
        registry.register(saved, bench.image());
        assertThat(histories.of(registry.read().of(saved.renamed("b"), Route.ENVIRONMENT)).path())
                .isEqualTo(store.path());
        bench.fingerprint = "e".repeat(64);
        assertThat(histories.of(bench.image()).path()).isEqualTo(store.path());
        bench.clients.remove("1".repeat(64));
        assertThat(histories.of(bench.image()).path()).isNotEqualTo(store.path());
    }

    private void assertWorded(String action, Messages messages) {
        var entry =
                RecordedEntry.of(
                        bench.now,
                        Tone.NEUTRAL,
                        new RecordedEntry.Reported(action),
                        HistorySubject.member("x"));
        assertThat(messages.text(EntryTexts.title(entry))).doesNotContain("history.", "{");
    }

    private String export(Format format) throws Exception {
        var out = new StringWriter();
        new HistoryExport(bench.store, HistoryQuery.ALL, RecordingBench.ENGLISH)
                .write(format, 9, out);
        return out.toString();
    }

    private List<Kind> found(String words) throws HistoryFault {
        var none = Optional.<Instant>empty();
        return found(new HistoryQuery(words, none, none, Optional.empty(), "", false));
    }

    private List<Kind> found(HistoryQuery query) throws HistoryFault {
        return bench.store.find(query, 9).stream().map(entry -> entry.subject().kind()).toList();
    }
}
