package dev.pileus.model.members;

import static dev.pileus.model.members.StoredSession.COMMANDS;

import dev.pileus.api.MemberUpdate;
import dev.pileus.api.Product;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.model.settings.SettingCatalog;
import dev.pileus.model.settings.SettingChange;
import dev.pileus.model.settings.SettingsPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The settings of the server, its members and their groups, for [StoredResultsIT].
record StoredSettingsCases(StoredSession session, LiveRequests console, ServerApi server) {

    StoredSettingsCases(StoredSession session) {
        this(session, session.console(), session.console().client);
    }

    void settings() {
        var catalog =
                SettingCatalog.of(
                        server.server().configKeys(console.image().server()),
                        console.image().capabilities());
        var awkward =
                """
                user.note=on images.auto_update_cached=no images.auto_update_cached=1
                core.https_allowed_credentials=yes core.https_allowed_credentials=off
                cluster.max_standby=0 cluster.max_standby=2 core.bgp_asn=0 core.syslog_socket=no
                core.trust_password=hunter2 core.trust_password= candid.expiry=3600
                acme.agree_tos=True acme.agree_tos= acme.challenge=HTTP-01 acme.http.port=:80
                loki.loglevel=info loki.types=lifecycle,logging logging.one.logging.level=info
                logging.one.target.retry=3 logging.one.target.facility=daemon
                logging.one.types=lifecycle,logging oidc.scopes=SCOPES
                core.auth_secret_expiry=1m oidc.session.expiry=1w core.remote_token_expiry=15d
                core.remote_token_expiry=
                network.hwaddr_pattern=10:66:6a:xx:xx:xx user.note=
                """
                        .replace(
                                "SCOPES",
                                console.image().server().product() == Product.LXD
                                        ? "openid~email"
                                        : "openid,~offline_access");
        for (var setting : awkward.split("\\s+", 0)) {
            var parts = setting.split("=", 2);
            catalog.find(parts[0])
                    .ifPresent(key ->
                            set(key.local() ? "m1" : "", parts[0], parts[1].replace('~', ' ')));
        }
    }

    private void set(String member, String key, String value) {
        var before = server.server().get(member).value().config().getOrDefault(key, "");
        session.run(
                new SettingsPlan(
                        List.of(new SettingChange(member, key, before, value)),
                        List.of(),
                        List.of(),
                        List.of(),
                        false,
                        COMMANDS));
    }

    void members() {
        session.run(console.plan(new GroupRequest.Create("gpu", " fast ", List.of("m1"))));
        console.awaitImage(image -> image.group("gpu").isPresent());
        session.run(
                console.plan(
                        new GroupRequest.Edit(
                                "gpu", "big", Optional.of(""), List.of(), List.of())));
        console.awaitImage(image -> image.group("big").isPresent());
        editMember(old ->
                new MemberUpdate(
                        old.roles(),
                        "rack 1",
                        "ラック ",
                        Map.of("user.a", "b, c"),
                        List.of("default")));
        editMember(old ->
                new MemberUpdate(old.roles(), "default", "", Map.of(), List.of("big", "default")));
        session.run(console.plan(new GroupRequest.Delete("big")));
        var present = server.members().get("m1");
        session.save(
                new ConfigChange.OfMember(
                        new Entity.Member("m1"),
                        present.value().writable().withFailureDomain("b"),
                        present.etag()));
    }

    private void editMember(UnaryOperator<MemberUpdate> edit) {
        var before = server.members().get("m1").value().writable();
        session.run(
                new MemberEdit(
                        List.of(new MemberEdit.Change("m1", before, edit.apply(before))),
                        COMMANDS,
                        false,
                        List.of(),
                        List.of()));
    }
}
