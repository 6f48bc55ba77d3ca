package dev.pileus.cloud.ceph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Json;
import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.os.Programs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Answers commands from a table, and records them. It starts as a healthy cluster in which `a`,
/// `b` and `c` have all control daemons and the OSDs 0, 1 and 2. Other commands succeed silently.
final class FakeCeph implements Programs {
    static final String FSID = "0a0a0a0a-1111-2222-3333-444444444444";
    static final String KEY = "AQBzZWNyZXQrLw==";
    static final long GIB = 1L << 30;

    final List<String> commands = new ArrayList<>();
    final List<OsdMap.Osd> osds = new ArrayList<>();
    final Map<String, Integer> pools = new TreeMap<>(Map.of(CephAdmin.RBD_POOL, 3));
    private final LinkedHashMap<String, Function<String, Result>> answers = new LinkedHashMap<>();

    FakeCeph() {
        osds.addAll(List.of(osd(0, "a", true), osd(1, "b", true), osd(2, "c", true)));
        monitors(List.of("a", "b", "c"), List.of("a", "b", "c"));
        answer("osd dump", this::dump);
        answer("osd tree", this::tree);
        answer("osd df", this::usage);
        answer(
                "mgr dump",
                () ->
                        "{\"available\":true,\"active_name\":\"a\",\"standbys\":[{\"name\":\"b\"},{\"name\":\"c\"}]}");
        answer("fs dump", () -> "{\"standbys\":[{\"name\":\"a\"}],\"filesystems\":[]}");
        answer("config-key dump", () -> "{}");
        answer("ceph-authtool", () -> KEY);
        fail("systemctl is-failed", 1, "");
        data("active+clean", GIB);
    }

    static OsdMap.Osd osd(int id, String host, boolean up) {
        return new OsdMap.Osd(
                id,
                new UUID(0, id).toString(),
                host,
                0.5,
                "192.0.2.%d:6801/7".formatted(id),
                up,
                true,
                true,
                false);
    }

    static List<String> keys(List<Notice> notices) {
        return notices.stream().map(Notice::key).toList();
    }

    static void assertRefused(Runnable call, String key) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        CloudException.class,
                        e -> {
                            assertThat(e.notice().key()).isEqualTo(key);
                            assertThat(e.notice().text()).doesNotStartWith(key);
                        });
    }

    /// Sets the output of the commands that begin with these words.
    void answer(String start, Supplier<String> output) {
        answers.putFirst(start, command -> new Result(command, 0, output.get(), ""));
    }

    void fail(String start, int status, String errors) {
        answers.putFirst(start, command -> new Result(command, status, "", errors));
    }

    void hang(String start) {
        answers.putFirst(
                start,
                command -> {
                    throw new CloudException(
                            Notice.error("os.late", command, 28),
                            CloudException.Kind.TIMED_OUT,
                            null);
                });
    }

    void monitors(List<String> all, List<String> quorum) {
        var monitors =
                IntStream.range(0, all.size())
                        .mapToObj(i ->
                                Map.of(
                                        "name",
                                        all.get(i),
                                        "public_addrs",
                                        Map.of(
                                                "addrvec",
                                                List.of(Map.of("addr", "192.0.2." + i + ":3300")))))
                        .toList();
        answer(
                "quorum_status",
                () ->
                        json(
                                Map.of(
                                        "quorum_names",
                                        quorum,
                                        "monmap",
                                        Map.of("fsid", FSID, "mons", monitors))));
    }

    /// Puts 8 placement groups into a state, with that many bytes in one copy.
    void data(String state, long bytes) {
        answer(
                "status",
                () ->
                        """
                        {"health": {"status": "HEALTH_OK", "checks": {}},
                         "pgmap": {"pgs_by_state": [{"state_name": "%s", "count": 8}],
                                   "data_bytes": %d, "bytes_used": 1, "bytes_total": 2}}
                        """
                                .formatted(state, bytes));
    }

    /// Returns the recorded commands other than Ceph's queries.
    List<String> changes() {
        return commands.stream()
                .filter(command -> !command.matches(".*(--format json|-to-stop .*|-to-destroy .*)"))
                .toList();
    }

    @Override
    public boolean has(String program) {
        return true;
    }

    @Override
    public Result run(List<String> words, String input, Duration limit) {
        var command = String.join(" ", words).replaceFirst("^ceph --conf \\S+ ", "");
        commands.add(command);
        return answers.entrySet().stream()
                .filter(answer -> command.startsWith(answer.getKey()))
                .findFirst()
                .map(answer -> answer.getValue().apply(command))
                .orElseGet(() -> new Result(command, 0, "", ""));
    }

    private String dump() {
        return json(
                Map.of(
                        "osds",
                                osds.stream()
                                        .map(osd ->
                                                Map.of(
                                                        "osd",
                                                        osd.id(),
                                                        "uuid",
                                                        osd.uuid(),
                                                        "public_addr",
                                                        osd.address(),
                                                        "up",
                                                        osd.up() ? 1 : 0,
                                                        "in",
                                                        osd.in() ? 1 : 0,
                                                        "up_from",
                                                        osd.everUp() ? 5 : 0))
                                        .toList(),
                        "pools",
                                pools.entrySet().stream()
                                        .map(pool ->
                                                Map.of(
                                                        "pool_name",
                                                        pool.getKey(),
                                                        "size",
                                                        pool.getValue()))
                                        .toList()));
    }

    private String tree() {
        var nodes = new ArrayList<Object>();
        for (var osd : osds) {
            nodes.add(Map.of("type", "host", "name", osd.host(), "children", List.of(osd.id())));
            nodes.add(
                    Map.of(
                            "type",
                            "osd",
                            "name",
                            "osd",
                            "id",
                            osd.id(),
                            "crush_weight",
                            osd.weight()));
        }
        return json(Map.of("nodes", nodes));
    }

    /// Gives each OSD 10 GiB and 6 placement groups.
    private String usage() {
        return json(
                Map.of(
                        "nodes",
                        osds.stream()
                                .map(osd -> Map.of("id", osd.id(), "kb", 10 << 20, "pgs", 6))
                                .toList()));
    }

    private static String json(Object value) {
        return Json.mapper().writeValueAsString(value);
    }
}
