package dev.pileus.tooling;

import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.Entity;
import java.util.List;
import java.util.Map;

/// A picture and the interactions that lead to it.
///
/// @param name of the picture; empty for a step that only prepares the next one
/// @param selected what the inspector shows, and what the action is for
/// @param tab the inspector tab to select; empty for the first
/// @param action the id of the action that opens a dialog or window; empty for none
/// @param typed the text to enter, by the id of the field
/// @param presses ids of buttons, of fields in which Enter is pressed, or of tables whose first row
///   is selected, one after the other; a member's card is held over the Maintenance tray
record TourShot(
        String name,
        View.Place view,
        Entity selected,
        String tab,
        String action,
        Map<String, String> typed,
        List<String> presses) {
    /// The command that hides a terminal's cursor, which blinks and changes with the focus.
    private static final String HIDDEN_CURSOR = "printf '\\033[?25l'; ";

    private static final Entity POOL = new Entity.StoragePool("default");
    static final Entity NETWORK = new Entity.Network("default", "tourbr0");
    private static final Entity MEMBER = new Entity.Member("m2");
    private static final Entity INSTANCE = new Entity.Instance("default", "web-1");

    static final List<TourShot> ALL =
            List.of(
                    new TourShot("connect", View.Place.MAP)
                            .doing("connect.add")
                            .pressing("#connect-way-token"),
                    new TourShot("purpose", View.Place.MAP).doing("connect.mark"),
                    new TourShot("", View.Place.MAP)
                            .doing("connect.mark")
                            .pressing("#mark-production", "#wizard-next"),
                    new TourShot("production", View.Place.MAP)
                            .of(INSTANCE)
                            .doing("instance.restart"),
                    new TourShot("", View.Place.MAP)
                            .doing("connect.mark")
                            .pressing("#mark-unknown", "#wizard-next"),
                    new TourShot("map", View.Place.MAP),
                    new TourShot("member", View.Place.MAP).of(MEMBER),
                    new TourShot("drag", View.Place.MAP).of(MEMBER).pressing("#card-m2"),
                    new TourShot("balance", View.Place.MAP).doing("cluster.balance"),
                    new TourShot("", View.Place.MAP).pressing("#balance-discard"),
                    new TourShot("evacuate", View.Place.MAP).of(MEMBER).doing("member.evacuate"),
                    new TourShot("remove-member", View.Place.MAP)
                            .of(new Entity.Member("m3"))
                            .doing("member.remove"),
                    new TourShot("storage", View.Place.STORAGE).of(POOL).on("usage"),
                    new TourShot("storage-new", View.Place.STORAGE)
                            .doing("pool.create")
                            .typing(
                                    Map.of(
                                            "#definition-name",
                                            "fast",
                                            "#definition-type",
                                            "dir",
                                            "#source-m1",
                                            "/srv/fast",
                                            "#source-m2",
                                            "/mnt/nvme/fast"))
                            .pressing("#wizard-next"),
                    new TourShot("volume-new", View.Place.STORAGE)
                            .of(POOL)
                            .on("volumes")
                            .typing(Map.of("#volume-name", "data"))
                            .pressing("#do-volume-create"),
                    new TourShot("volumes", View.Place.STORAGE)
                            .of(POOL)
                            .on("volumes")
                            .pressing("#select-volume-backups", "#select-volume-uploads"),
                    new TourShot("leases", View.Place.NETWORKS).of(NETWORK).on("addresses"),
                    new TourShot("network-new", View.Place.NETWORKS)
                            .doing("network.create")
                            .typing(
                                    Map.of(
                                            "#definition-name",
                                            "br0",
                                            "#definition-key-ipv4-address",
                                            "10.77.20.1/24")),
                    new TourShot("network-members", View.Place.NETWORKS)
                            .doing("network.create")
                            .typing(Map.of("#definition-name", "br0"))
                            .pressing("#wizard-next"),
                    new TourShot("instances", View.Place.INSTANCES).of(INSTANCE),
                    new TourShot("instance-new", View.Place.INSTANCES)
                            .doing("instance.create")
                            .typing(Map.of("#instance-name", "web-01", "#instance-image", "demo")),
                    new TourShot("instance-stop", View.Place.INSTANCES)
                            .of(INSTANCE)
                            .doing("instance.stop"),
                    new TourShot("instance-terminal", View.Place.INSTANCES)
                            .of(INSTANCE)
                            .doing("instance.terminal")
                            .typing(
                                    Map.of(
                                            "#terminal-canvas",
                                            HIDDEN_CURSOR
                                                    + "clear\nhostname\nls /\ncat /etc/passwd\n")),
                    new TourShot("instance-files", View.Place.INSTANCES)
                            .of(INSTANCE)
                            .doing("instance.files")
                            .typing(Map.of("#files-path", "/etc"))
                            .pressing("#files-path"),
                    new TourShot("images", View.Place.IMAGES).pressing("#table-images"),
                    new TourShot("image-import", View.Place.IMAGES)
                            .doing("image.import")
                            .typing(Map.of("#image-name", "debian/12", "#image-alias", "debian")),
                    new TourShot("projects", View.Place.PROJECTS).of(new Entity.Project("shop")),
                    new TourShot("profiles", View.Place.PROFILES)
                            .of(new Entity.Profile("default", "default")),
                    new TourShot("health", View.Place.HEALTH),
                    new TourShot("rolling", View.Place.MAP).doing("rolling.start"),
                    new TourShot("settings", View.Place.SETTINGS),
                    new TourShot("certificate", View.Place.CERTIFICATES)
                            .doing("cluster.certificate"),
                    new TourShot("repair", View.Place.MAP)
                            .doing("cluster.repair")
                            .typing(Map.of("#repair-directory", FixedAnswers.STATE)));

    TourShot(String name, View.Place view) {
        this(name, view, new Entity.Console(), "", "", Map.of(), List.of());
    }

    TourShot of(Entity thing) {
        return new TourShot(name, view, thing, tab, action, typed, presses);
    }

    TourShot on(String page) {
        return new TourShot(name, view, selected, page, action, typed, presses);
    }

    TourShot doing(String something) {
        return new TourShot(name, view, selected, tab, something, typed, presses);
    }

    TourShot typing(Map<String, String> texts) {
        return new TourShot(name, view, selected, tab, action, texts, presses);
    }

    TourShot pressing(String... buttons) {
        return new TourShot(name, view, selected, tab, action, typed, List.of(buttons));
    }
}
