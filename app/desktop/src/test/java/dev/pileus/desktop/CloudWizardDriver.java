package dev.pileus.desktop;

import static org.awaitility.Awaitility.await;

import dev.pileus.cloud.CloudSpec;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.join.cloud.DiskUses.Use;
import java.time.Duration;
import java.util.Locale;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.ToggleButton;

/// Uses the wizard that builds a cluster from servers nearby, and counts the clicks and typed texts
/// that it takes. A choice that is already made costs nothing.
final class CloudWizardDriver {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final LiveConsole window;
    private int inputs;

    private CloudWizardDriver(LiveConsole window, String action) {
        this.window = window;
        inputs++;
        window.run(action);
    }

    /// Opens the wizard for a new cluster.
    static CloudWizardDriver build(LiveConsole window) {
        return new CloudWizardDriver(window, "cloud.build");
    }

    /// Opens the wizard that adds servers to the open cluster.
    static CloudWizardDriver add(LiveConsole window) {
        return new CloudWizardDriver(window, "member.nearby");
    }

    /// Returns the inputs in the console so far, with the one that opened the wizard.
    int inputs() {
        return inputs;
    }

    /// Waits until the search has started, and returns its passphrase.
    String passphrase() {
        window.awaitShown("the passphrase", () -> !text("#cloud-passphrase").isEmpty());
        return text("#cloud-passphrase");
    }

    void addByAddress(String address) {
        if (!window.shows("#cloud-address")) {
            press("#cloud-by-address");
        }
        type("#cloud-address", address);
        press("#cloud-add");
    }

    /// Waits until the servers are listed, have passed their checks and are chosen.
    void awaitServers(String... names) {
        for (var name : names) {
            window.awaitShown(name + " is chosen", () -> isSelected("#cloud-server-" + name));
        }
        window.awaitClickable("#wizard-next");
    }

    void chooseServer(String name, boolean chosen) {
        select("#cloud-server-" + name, chosen);
    }

    /// Presses the default button: Continue, Go on with the set-up, Build or Try again.
    void next() {
        press("#wizard-next");
    }

    /// Turns Ceph on or off, on the page Disks.
    void ceph(boolean on) {
        select("#cloud-ceph", on);
    }

    /// Chooses the driver of the local pool, on the page Disks.
    void localDriver(String driver) {
        inputs++;
        window.choose("#cloud-driver", driver);
    }

    /// Gives a disk a use, on the page Disks.
    void use(String server, String disk, Use use) {
        select("#cloud-use-" + id(server, disk) + "-" + use.name().toLowerCase(Locale.ROOT), true);
    }

    /// Agrees to erase a disk that holds data and has a use, on the page Disks.
    void erase(String server, String disk) {
        select("#cloud-erase-" + id(server, disk), true);
    }

    /// Adds a loop file on each server without a disk for Ceph, on the page Disks.
    void addLoopFiles() {
        press("#cloud-loop-all");
    }

    void failureDomain(String server, String domain) {
        type("#cloud-domain-" + server, domain);
    }

    /// Chooses the kind of network, on the page Network.
    void network(CloudSpec.Network.Kind kind) {
        select("#cloud-kind-" + kind.name().toLowerCase(Locale.ROOT), true);
    }

    /// Continues from any earlier page to the page Review.
    void toReview() {
        while (!window.shows("#cloud-review")) {
            next();
        }
    }

    /// Continues to the page Review, ticks what must be ticked, and starts the build.
    void confirm() {
        toReview();
        for (var box : new String[] {"#cloud-confirm", "#wizard-agreement"}) {
            if (window.shows(box)) {
                select(box, true);
            }
        }
        next();
    }

    /// Waits until the wizard has closed.
    ///
    /// @throws AssertionError with the wizard's words, if the build fails
    void awaitEnd(Duration limit) {
        await("the end of the build")
                .atMost(limit)
                .until(() -> !window.shows("#wizard") || window.shows("#wizard-error"));
        if (window.shows("#wizard-error")) {
            window.photograph("cloud-failed");
            throw new AssertionError(failure());
        }
    }

    /// Waits until the build has failed, and returns what the wizard says.
    String awaitFailure() {
        await("a failure").atMost(LIMIT).until(() -> window.shows("#wizard-error"));
        return failure();
    }

    /// Presses a button, also one that is scrolled out of sight.
    void press(String selector) {
        window.awaitShown(selector + " can be pressed", () -> FxThread.ask(() -> fire(selector)));
        inputs++;
        Desktop.settle();
    }

    boolean isSelected(String selector) {
        return FxThread.ask(() ->
                switch (window.scene().lookup(selector)) {
                    case CheckBox box -> box.isSelected();
                    case ToggleButton button -> button.isSelected();
                    case null, default -> false;
                });
    }

    private boolean fire(String selector) {
        if (window.shows(selector)
                && window.node(selector) instanceof ButtonBase button
                && !button.isDisabled()) {
            button.fire();
            return true;
        }
        return false;
    }

    private void select(String selector, boolean wanted) {
        window.awaitShown(selector, () -> window.shows(selector));
        if (isSelected(selector) != wanted) {
            press(selector);
        }
    }

    private void type(String selector, String text) {
        inputs++;
        window.type(selector, text);
    }

    private String failure() {
        return String.join("\n", window.texts("#wizard-error", ".label"));
    }

    private String text(String selector) {
        return FxThread.ask(() ->
                window.scene().lookup(selector) instanceof Labeled label ? label.getText() : "");
    }

    private static String id(String server, String disk) {
        return server + "-" + disk.replace("/dev/", "").replace('/', '-');
    }
}
