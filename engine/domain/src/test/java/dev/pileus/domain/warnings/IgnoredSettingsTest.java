package dev.pileus.domain.warnings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.pileus.api.Warning;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.Clock;
import dev.pileus.domain.Schema;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.config.ConfigService;
import dev.pileus.domain.config.ConfigValues;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IgnoredSettingsTest {
    @TempDir Path folder;
    private final List<LocalDatabase> locals = new ArrayList<>();
    private LocalDatabase global;
    private WarningsService warnings;

    @BeforeEach
    void open() {
        global = TestDatabase.cluster(folder, "m1", "m2");
        warnings =
                new WarningsService(global, new Clock(), UUID::randomUUID, TestDatabase.silence());
    }

    @AfterEach
    void close() {
        global.close();
        locals.forEach(LocalDatabase::close);
    }

    @Test
    void warnsOnceUntilTheKeyIsUnsetThroughAnyMember() {
        var first = member(1);
        first.patch(Map.of("core.https_allowed_origin", "*"));
        first.patch(Map.of("user.other", "1"));
        assertThat(warnings.list())
                .extracting(
                        Warning::status, Warning::location, Warning::count, Warning::lastMessage)
                .containsExactly(
                        tuple(
                                "new",
                                "",
                                1,
                                "\"core.https_allowed_origin\" is set but has no effect:"
                                        + " the server sends no CORS headers."));

        member(2).patch(Map.of("core.https_allowed_origin", ""));
        assertThat(warnings.list()).map(Warning::status).containsExactly("resolved");
    }

    @Test
    void warnsForEachMemberAboutItsOwnKeys() {
        var first = member(1);
        first.patch(Map.of("core.bgp_routerid", "192.0.2.1"));
        member(2).patch(Map.of("core.bgp_routerid", "192.0.2.2"));
        first.patch(Map.of("core.bgp_routerid", ""));
        assertThat(warnings.list())
                .extracting(Warning::location, Warning::status)
                .containsExactlyInAnyOrder(tuple("m1", "resolved"), tuple("m2", "new"));
    }

    @Test
    void staysSilentAboutDefaultsAndKeysThatWork() {
        member(1).patch(Map.of("instances.nic.host_name", "random", "core.shutdown_timeout", "1"));
        assertThat(warnings.list()).isEmpty();
    }

    private ConfigService member(long id) {
        var local = LocalDatabase.open(folder.resolve("local" + id + ".db"), Schema.local());
        locals.add(local);
        var here = TestDatabase.member(id, "m" + id);
        var cluster = new ConfigValues(global);
        var own = new ConfigValues(local);
        var config =
                new ConfigService(
                        cluster,
                        own,
                        here,
                        _ -> {},
                        text -> text,
                        List.of(),
                        TestDatabase.silence());
        config.afterChange(new IgnoredSettings(warnings, cluster, own, here)::reconcile);
        return config;
    }
}
