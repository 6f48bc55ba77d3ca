package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Product;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.readback.FakeTimer;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.change.readback.ResultReport.Verdict;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.definitions.DefinitionPlan;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.DiskReview;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.definitions.warnings.WarningChange;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.instances.InstanceEdit;
import dev.pileus.model.resources.KindReview;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.model.resources.edits.ConfigSave;
import dev.pileus.model.resources.edits.ConfigWrite;
import dev.pileus.model.resources.edits.ResourceDeletion;
import dev.pileus.model.settings.SettingChange;
import dev.pileus.model.settings.SettingsPlan;
import dev.pileus.model.settings.access.ClientRevocation;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Runs plans on a server that accepts every request, and stores nothing or something else.
class StoredResultsTest implements PlannedChange.Progress {
    private static final StockCommands COMMANDS = new StockCommands(Product.INCUS, "");
    private static final InstanceKey WEB = new InstanceKey("default", "web");

    private Script script;
    private ServerClient client;

    @BeforeEach
    void start() throws Exception {
        script = Script.start();
        client = script.client();
    }

    @AfterEach
    void close() {
        client.close();
        script.close();
    }

    @Test
    void aSettingThatIsNotStoredDiffersWithBothValues() {
        script.answers("/1.0", server("'cluster.max_voters':'5'"));

        assertThat(said(Verdict.DIFFERS, setting("cluster.max_voters", "5", "7")))
                .contains("cluster.max_voters is 5 (planned: 7).", "plan the change again");
        assertThat(said(Verdict.DIFFERS, setting("cluster.max_standby", "", "0")))
                .contains("cluster.max_standby is not set (planned: 0).");
    }

    @Test
    void aDifferenceShowsNoSecret() {
        var old = "http://ann:first@proxy.invalid";
        script.answers("/1.0", server("'core.proxy_http':'" + old + "'"));

        assertThat(
                        said(
                                Verdict.DIFFERS,
                                setting("core.proxy_http", old, "http://ann:second@proxy.invalid")))
                .contains("core.proxy_http is (hidden) (planned: (hidden))")
                .doesNotContain("first", "second");
    }

    @Test
    void anAddressThatCutsTheConsoleOffIsNotConfirmed() {
        script.answers("GET /1.0", server(""))
                .answers("PATCH /1.0", "{}")
                .refuses("GET /1.0", 503, "closed");

        assertThat(said(Verdict.NOT_CONFIRMED, setting("core.https_address", "", ":9443")))
                .contains("Connect again, at the new address");
    }

    @Test
    void anAnswerWithoutKeysDoesNotConfirmThatAKeyIsUnset() {
        script.answers("GET /1.0", server("'core.trust_ca_certificates':'true'"))
                .answers("PATCH /1.0", "{}")
                .answers("GET /1.0", json("{'auth':'untrusted'}"));

        assertThat(said(Verdict.NOT_CONFIRMED, setting("core.trust_ca_certificates", "true", "")))
                .contains("may have cut this console off");
    }

    @Test
    void aDocumentIsComparedOnlyWhereItWasEdited() {
        var path = "/1.0/profiles/front";
        script.answers("PUT " + path, "{}")
                .answers(
                        "GET " + path,
                        json("{'config':{'user.a':'1','user.b':'1','environment.KEY':'old'}}"))
                .answers(
                        "GET " + path,
                        json("{'config':{'user.a':'other','user.b':'1','environment.KEY':'old'}}"));
        var update =
                new ProfileUpdate(
                        "",
                        Map.of("user.a", "1", "environment.KEY", "new"),
                        Map.of("eth0", Map.of("type", "none")));
        var change = new ConfigChange.OfProfile(new Entity.Profile("default", "front"), update, "");

        assertThat(
                        said(
                                Verdict.DIFFERS,
                                new ConfigSave("front", new ConfigWrite(change), List.of())))
                .contains(
                        "devices.eth0.type is not set (planned: none); environment.KEY is (hidden) (planned: (hidden)); user.b is 1 (planned: not set).")
                .doesNotContain("user.a");
    }

    @Test
    void aDefaultThatTheServerFillsInAgainIsOnlyNoted() {
        script.answers("/1.0/networks/ovn0", json("{'config':{'bridge.mtu':'1442'}}"));
        var change =
                new ConfigChange.OfNetwork(
                        new Entity.Network("default", "ovn0"), new ConfigUpdate("", Map.of()), "");

        assertThat(
                        said(
                                Verdict.AS_PLANNED,
                                new ConfigSave("ovn0", new ConfigWrite(change), List.of())))
                .contains("bridge.mtu is 1442 (planned: not set)");
    }

    @Test
    void aDeletedObjectThatRemainsDiffers() {
        script.answers("/1.0/networks/eth1", json("{'name':'eth1','managed':true}"));
        var plan =
                new ResourceDeletion(
                        Map.of(new Entity.Network("default", "eth1"), 0),
                        COMMANDS,
                        KindReview.NONE,
                        List.of());
        assertThat(said(Verdict.DIFFERS, plan)).contains("eth1 still exists.");

        script.forgets("/1.0/networks/eth1")
                .answers("/1.0/networks/eth1", json("{'name':'eth1','managed':false}"));
        assertThat(said(Verdict.AS_PLANNED, plan)).contains("eth1 no longer exists.");
    }

    @Test
    void aSnapshotThatIsNotListedDiffersAndAnUnreadOneIsNotConfirmed() {
        var path = "/1.0/instances/web/snapshots";
        var plan =
                new InstanceEdit(
                        InstanceEdit.Kind.SNAPSHOT,
                        List.of(WEB),
                        "s1",
                        List.of(),
                        COMMANDS,
                        Optional.empty());
        script.answers("POST " + path, "{}").answers("GET " + path, "[]");
        assertThat(said(Verdict.DIFFERS, plan)).contains("web/s1 does not exist.");

        script.forgets("GET " + path).refuses("GET " + path, 500, "database is locked");
        assertThat(said(Verdict.NOT_CONFIRMED, plan)).contains("database is locked");
    }

    @Test
    void aVolumeThatAProfileStillAttachesDiffers() {
        script.answers(
                "/1.0/instances/web",
                json(
                        "{'name':'web','expanded_devices':{'d':{'type':'disk','pool':'fast','source':'data'}}}"));
        var volume = VolumeChange.fresh("default", "data", "", "filesystem");

        assertThat(
                        said(
                                Verdict.DIFFERS,
                                new VolumeChange(
                                        VolumeChange.Kind.DETACH,
                                        "fast",
                                        volume,
                                        "default/web",
                                        "",
                                        COMMANDS,
                                        Optional.empty())))
                .contains("The disk data of web still exists.");
    }

    @Test
    void aPoolThatIsPendingOnOneMemberDiffers() {
        var path = "GET /1.0/storage-pools/fast";
        script.answers("POST /1.0/storage-pools", "{}")
                .answers(path, json("{'status':'Created'}"))
                .answers(path + "@m1", json("{'status':'Created'}"))
                .answers(path + "@m2", json("{'status':'Pending'}"));
        var wanted = DefinitionRequest.begun(DefinitionRequest.Kind.POOL, "", "fast", "dir");
        var presence = new DefinitionRequest.Presence("Pending", List.of("m1", "m2"));

        assertThat(
                        said(
                                Verdict.DIFFERS,
                                new DefinitionPlan(
                                        wanted,
                                        presence,
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        COMMANDS,
                                        DiskReview.NONE)))
                .contains(
                        "fast · m2 has other values than planned: status is Pending (planned: Created).");
    }

    @Test
    void aWarningThatIsStillNewDiffers() {
        script.answers("/1.0/warnings/w1", "{}")
                .answers("/1.0/warnings", json("[{'uuid':'w1','status':'new'}]"));
        var plan =
                new WarningChange(
                        WarningChange.Kind.ACKNOWLEDGE,
                        List.of(new WarningChange.Target("w1", "Offline", "m1", false)),
                        COMMANDS);

        assertThat(said(Verdict.DIFFERS, plan))
                .contains("The unacknowledged warning w1 still exists.");
    }

    @Test
    void aRefusalConfirmsOnlyTheRevocationOfTheConsoleItself() {
        var fingerprint = "ab".repeat(32);
        var path = " /1.0/certificates/" + fingerprint;
        script.answers("DELETE" + path, "{}").refuses("GET" + path, 403, "not authorized");

        assertThat(
                        said(
                                Verdict.AS_PLANNED,
                                new ClientRevocation(
                                        fingerprint, "me", true, List.of(), List.of(), COMMANDS)))
                .contains("now refuses this console");
        assertThat(
                        said(
                                Verdict.NOT_CONFIRMED,
                                new ClientRevocation(
                                        fingerprint, "ann", false, List.of(), List.of(), COMMANDS)))
                .contains("not authorized");
    }

    private static SettingsPlan setting(String key, String before, String after) {
        return new SettingsPlan(
                List.of(new SettingChange("", key, before, after)),
                List.of(),
                List.of(),
                List.of(),
                false,
                COMMANDS);
    }

    private static String server(String keys) {
        return json("{'auth':'trusted','config':{" + keys + "}}");
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    /// Runs a plan that must end with a verdict, and returns its remarks.
    private String said(Verdict verdict, PlannedChange plan) {
        var outcome = new FakeTimer().runner(client).run(plan, Consent.to(plan), this);
        var said = LiveRequests.said(outcome.remarks());
        assertThat(outcome.report().map(ResultReport::verdict)).as(said).contains(verdict);
        assertThat(outcome.isDone()).isEqualTo(verdict == Verdict.AS_PLANNED);
        return said;
    }

    @Override
    public void tell(Phrase what, double share) {
        // not shown
    }

    @Override
    public void tell(Object row, PlanSheet.State state) {
        // not shown
    }
}
