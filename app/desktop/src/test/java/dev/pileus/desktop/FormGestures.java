package dev.pileus.desktop;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Subject;
import java.util.function.UnaryOperator;
import org.fxmisc.richtext.CodeArea;

/// Uses the form of a resource.
record FormGestures(LiveConsole window) {
    void open(Subject subject, String section) {
        window.act("form.edit", subject);
        window.click("#form-section-" + section);
    }

    String yaml() {
        return FxThread.ask(() -> ((CodeArea) window.node("#form-yaml")).getText());
    }

    void editYaml(UnaryOperator<String> edit) {
        var edited = edit.apply(yaml());
        Desktop.act(() -> ((CodeArea) window.node("#form-yaml")).replaceText(edited));
    }

    void review() {
        window.dismissNotices();
        window.click("#form-save");
    }

    /// Runs the plan that is shown, and waits until it has succeeded.
    void confirm() {
        window.click("#plan-run");
        window.awaitNotice("Changed the configuration");
        window.awaitSaid("No changes.");
    }

    void save() {
        review();
        confirm();
        window.dismissNotices();
    }
}
